import { subjectsCollide } from '#basics/subject/subject.ts';
import { streamSubjects } from '#features/design/model/document.ts';
import { addItem } from '#features/design/model/edit/items.ts';
import { streamNameFor } from '#features/design/model/lint/fixes.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { useView } from '#renderer/state/view.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { useDesign, type Chosen } from './design-state.ts';

/** Adds a stream for the selected branch, or for the first branch that no stream stores, and opens it. */
export function addStream(): void {
  const { history, chosen } = useDesign.getState();
  if (!history) return;
  const { design } = history;
  const path = chosen?.kind === 'branch' ? chosen.path : firstUncaptured(design);
  const isSubject = design.subjects.some((subject) => subject.subject === path);
  const subject = path === '' ? 'new.>' : isSubject ? toPattern(path) : `${toPattern(path)}.>`;
  const name = freeName(
    streamNameFor(subject),
    design.streams.map((stream) => stream.name),
  );
  did(addItem(design, 'streams', { name, subjects: [subject], num_replicas: 3 }), { kind: 'stream', name });
}

export function addRole(): void {
  const { history } = useDesign.getState();
  if (!history) return;
  const name = freeName(
    'role',
    history.design.roles.map((role) => role.name),
  );
  did(addItem(history.design, 'roles', { name, publish: { allow: [] }, subscribe: { allow: [] } }), {
    kind: 'role',
    name,
  });
}

export function addMapping(): void {
  const { history, chosen } = useDesign.getState();
  if (!history) return;
  const subject = chosen?.kind === 'branch' ? toPattern(chosen.path) : 'from.*';
  let wildcard = 0;
  const to = subject
    .split('.')
    .map((token) => (token === '*' ? `{{wildcard(${(wildcard += 1)})}}` : token))
    .join('.');
  did(addItem(history.design, 'mappings', { subject, to: [{ subject: `mapped.${to}` }] }), {
    kind: 'mapping',
    at: history.design.mappings.length,
  });
}

export function addPlaceholder(): void {
  const { history } = useDesign.getState();
  if (!history) return;
  const name = freeName(
    'name',
    history.design.placeholders.map((placeholder) => placeholder.name),
  );
  did(addItem(history.design, 'placeholders', { name, type: 'string' }), { kind: 'placeholder', name });
}

/** Adds a payload schema that subjects can refer to. */
export function addSchema(): void {
  const { history } = useDesign.getState();
  if (!history) return;
  openSchema(
    freeName(
      'Payload',
      history.design.schemas.map((schema) => schema.name),
    ),
  );
}

/** Opens a payload schema by its name, and creates it if it does not exist. */
export function openSchema(name: string): void {
  const { history, choose } = useDesign.getState();
  if (!history) return;
  const chosen: Chosen = { kind: 'schema', name };
  if (history.design.schemas.some((schema) => schema.name === name)) {
    choose(chosen);
    useView.getState().showInspector(true);
  } else did(addItem(history.design, 'schemas', { name, schema: { type: 'object' } }), chosen);
}

function did(change: Parameters<ReturnType<typeof useDesign.getState>['change']>[0], chosen: Chosen): void {
  const state = useDesign.getState();
  state.change(change);
  state.choose(chosen);
  useView.getState().showInspector(true);
  announce(change.title);
}

function firstUncaptured(design: NonNullable<ReturnType<typeof useDesign.getState>['history']>['design']): string {
  const taken = design.streams.flatMap(streamSubjects);
  const free = design.subjects.find((subject) => !taken.some((by) => subjectsCollide(by, toPattern(subject.subject))));
  return free?.subject.split('.')[0] ?? '';
}

function freeName(wanted: string, taken: readonly string[]): string {
  if (!taken.includes(wanted)) return wanted;
  for (let i = 2; ; i++) if (!taken.includes(`${wanted}_${i}`)) return `${wanted}_${i}`;
}
