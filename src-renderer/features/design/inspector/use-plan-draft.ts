import { useState, type KeyboardEvent } from 'react';
import { checkSubject } from '#basics/subject/subject.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import {
  openProblems,
  problemId,
  type Config,
  type FieldRowDraft,
  type FormProblem,
} from '#renderer/features/config/index.ts';
import { useTypedText } from '#renderer/ui/typed-text.ts';
import type { AnyField } from './ConfigValue.tsx';
import { planPatch, shownConfig, type Planned } from './plan-patch.ts';

export interface PlanDraftSource<Item extends Config> extends Planned {
  fields: readonly AnyField[];
  item: Item;
  check: (item: Item) => readonly FormProblem[];
  /** Applies changed fields to the item in the design. A field whose value is `undefined` is removed. */
  onPatch: (patch: Config) => void;
}

const NONE: ReadonlySet<string> = new Set();

/**
 * Connects the form rows of the stream and consumer wizards to an item of the design. Choosing an option edits the
 * design at once. Typed text is validated at once, but edits the design only when the user leaves the field or presses
 * Enter. Otherwise, while the design plays, every half-typed limit would be applied to the servers.
 *
 * @returns the draft for the rows, and the handlers for the element around them
 */
export function usePlanDraft<Item extends Config>({ fields, kind, item, live, check, onPatch }: PlanDraftSource<Item>) {
  const [typed, setTyped] = useState<Config>({});
  const [unreadable, setUnreadable] = useState<Readonly<Record<string, string>>>({});
  const [kept, setKept] = useState(NONE);
  const config = withPatch(shownConfig({ kind, item, live }) as Item, typed as Partial<Item>);
  const checked = check(config).map((problem) => ({ ...problem, field: fieldOf(problem.field) }));

  const apply = (patch: Config) => {
    setTyped((now) => without(now, patch));
    const edits = planPatch(fields, { kind, item, live }, patch);
    if (Object.keys(edits).length > 0) onPatch(edits);
  };
  const applyTyped = () => {
    const isReadable = ({ name, unit }: AnyField) =>
      !Object.keys(unreadable).some((path) => fieldOf(path) === name) &&
      (!unit.startsWith('subject') ||
        [typed[name] || []].flat().every((text) => checkSubject(String(text)).length === 0));
    const ready = fields.filter((field) => field.name in typed && isReadable(field));
    if (ready.length > 0) apply(Object.fromEntries(ready.map(({ name }) => [name, typed[name]])));
  };
  const [firstTyped] = Object.keys(typed);
  useTypedText(firstTyped === undefined ? null : `The field ${firstTyped}`, applyTyped);
  const draft: FieldRowDraft = {
    config,
    mode: 'create',
    isCompact: true,
    changed: NONE,
    touched: new Set(fields.map((field) => field.name)),
    problems: openProblems({ unreadable, kept }, checked),
    set(name, value) {
      if (document.activeElement?.matches('textarea, input:not([type=checkbox])'))
        setTyped((now) => ({ ...now, [name]: value }));
      else apply({ [name]: value });
    },
    setUnreadable: (path, text) =>
      setUnreadable(({ [path]: _old, ...rest }) => (text === null ? rest : { ...rest, [path]: text })),
    touch: () => undefined,
    onWay(problem, patch) {
      if (Object.keys(patch).length === 0) setKept(new Set([...kept, problemId(problem)]));
      setUnreadable((now) => without(now, patch));
      apply(patch);
    },
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === 'Enter' && event.target instanceof HTMLInputElement) applyTyped();
    else if (event.key === 'Escape' && Object.keys(typed).length > 0) {
      event.stopPropagation();
      setUnreadable((now) => without(now, typed));
      setTyped({});
    }
  };
  return { draft, handlers: { onBlur: applyTyped, onKeyDown } };
}

function fieldOf(path: string): string {
  return path.split('.')[0] ?? path;
}

function without<T>(byPath: Readonly<Record<string, T>>, patch: Config): Record<string, T> {
  return Object.fromEntries(Object.entries(byPath).filter(([path]) => !(fieldOf(path) in patch)));
}
