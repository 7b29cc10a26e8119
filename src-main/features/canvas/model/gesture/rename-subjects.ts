import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { halfWildcard, isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { tokenOf } from '#basics/subject/tokens.ts';
import { consumerFilters, type Design } from '#features/design/model/document.ts';
import { addPlaceholder } from '#features/design/model/edit/branches.ts';
import { followRename } from '#features/design/model/edit/follow.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { renameSubjects, type RenamedToken } from '#features/design/model/edit/rename-subjects.ts';
import { joined } from '#features/design/model/lint/fixes.ts';
import { checkMappings } from '#features/design/model/lint/flow-rules.ts';
import { SubjectRoutes } from '#features/design/model/system/routes.ts';
import { systemOf, type Store, type Subject } from '#features/design/model/system/system.ts';
import { checkPlannedSubject, placeholderNames, toPattern } from '#features/design/model/tokens.ts';
import { isInBranch } from '#features/design/model/tree/token-tree.ts';
import { chosenSubjects } from '#features/design/model/wiring/assets.ts';
import { boxesOf, type SubjectsBox } from '#features/design/model/wiring/boxes.ts';
import {
  applied,
  refuse,
  serverRefuses,
  settle,
  type Draft,
  type Refused,
} from '#features/design/model/wiring/make-offer.ts';
import type { Canvas } from '#features/design/model/wiring/offer.ts';
import { branchOf, domainTokens, streamPatternsOf, withFilters } from '#features/design/model/wiring/patterns.ts';
import { findChangedRecipient } from '../recipients.ts';
import { followOnMap } from '../references.ts';
import { checkAssets } from './check-assets.ts';
import { destinationOf } from './map-subject.ts';

type Renames = ReadonlyMap<Subject, string>;

/**
 * Renames one subject, or renames a domain in all of the domain's subjects. The rename is refused unless every stream,
 * consumer and subscriber still gets the same messages. The exception is a subject that is new or has no recipient: its
 * lines may change with its name.
 */
export function renameSubjectsBox(canvas: Canvas, box: SubjectsBox, name: string, isNew: boolean): Draft | Refused {
  const renames = new Map(
    box.subjects.map((subject) => [subject, box.is === 'subject' ? name : inDomain(subject, name)]),
  );
  const refused = checkNames(canvas, renames);
  if (refused) return refused;
  const tokens = new Map([...renames].map(([subject, next]) => [subject.name, aligned(subject.name, next)]));
  let named = applied(canvas.design, renameSubjects(canvas.design, tokens, ''));
  for (const placeholder of new Set([...renames.values()].flatMap(placeholderNames)))
    named = applied(named, { steps: addPlaceholder(named, `{${placeholder}}`) });
  const attempt = (design: Design): Draft | Refused => {
    const draft = draftOf(design, box, name, renames);
    return checkConfigs(canvas, design) ?? (isNew ? null : checkRecipients(canvas, draft, tokens)) ?? draft;
  };
  const bySubjects = attempt(withSameLines(canvas, withDrawnMappings(canvas, named, renames), renames, isNew));
  const [from, to] = commonBranch(renames) ?? [];
  if (!('refusal' in bySubjects) || box.is === 'subject' || from === undefined || to === undefined) return bySubjects;
  // Renaming the subjects one by one was refused, so try renaming every pattern in the branch. That also covers the
  // unplanned subjects that mappings and transforms create in the domain.
  const { subjects, placeholders } = named;
  const byBranch = attempt({
    ...applied(canvas.design, { steps: followRename(canvas.design, from, to) }),
    subjects,
    placeholders,
  });
  return 'refusal' in byBranch ? bySubjects : byBranch;
}

/** The old and the new path of the branch that contains all renamed subjects; `null` if they share no branch. */
function commonBranch(renames: Renames): [from: string, to: string] | null {
  const [first] = renames;
  const from = first && branchOf(first[0]);
  if (!first || !from) return null;
  const to = first[1].slice(0, first[1].length - (first[0].name.length - from.length));
  const isCommon = [...renames].every(
    ([{ name }, next]) => isInBranch(name, from) && next === to + name.slice(from.length),
  );
  return isCommon ? [from, to] : null;
}

function checkConfigs(canvas: Canvas, design: Design): Refused | null {
  const isRefused = ({ rule }: { rule: string }): boolean => rule === 'mapping-refused';
  const broken = checkMappings(design).filter(isRefused);
  if (broken.length > checkMappings(canvas.design).filter(isRefused).length)
    return refuse(`A mapping cannot follow. ${broken.at(-1)?.text}`, 'Remove the mapping first.');
  return checkAssets(canvas.design, design);
}

function checkRecipients(canvas: Canvas, draft: Draft, tokens: ReadonlyMap<string, RenamedToken[]>): Refused | null {
  const changed = findChangedRecipient(canvas.design, settle(canvas, draft), tokens);
  if (changed === null) return null;
  const { subject, recipient, isLost, through, environment } = changed;
  const isUnread = canvas.system.routes.every(
    (route) => !tokens.has(route.subject.name) || (route.stores.length === 0 && route.reader === null),
  );
  if (!isLost && isUnread && tokens.has(subject)) return null;
  const where = environment === null ? 'With this name' : `With this name, in the environment ${environment}`;
  return refuse(
    `${where}, ${recipient} would ${isLost ? 'no longer' : 'also'} get ${subject}${through === null ? '' : ` through ${through}`}.`,
    through === null
      ? 'Choose another name, or change the lines first.'
      : `Choose another name, or change ${through} first.`,
  );
}

function draftOf(design: Design, box: SubjectsBox, name: string, renames: Renames): Draft {
  const renamedSubjects = new Map([...renames].map(([subject, next]) => [subject.name, next]));
  const [first = name] = renames.values();
  const domain = systemOf(design).subjects.find((subject) => subject.name === first)?.domain ?? name;
  const elements = new Map<string, string>(
    [...renamedSubjects].map(([from, to]) => [`subject ${from}`, `subject ${to}`]),
  );
  if (box.is === 'domain') elements.set(`domain ${box.name}`, `domain ${domain}`);
  return {
    design: followOnMap(design, (element) => elements.get(element) ?? element),
    renamedSubjects,
    element: box.is === 'subject' ? `subject ${name}` : `domain ${domain}`,
  };
}

/** Returns the subject's name with its domain replaced by `domain`. */
export function inDomain(subject: Subject, domain: string): string {
  const positions = domainTokens(subject);
  if (positions.length === 0) return domain + subject.name.slice(subject.domain.length);
  const words = domain.split('.');
  return subject.name
    .split('.')
    .flatMap((token, at) => {
      const word = positions.indexOf(at);
      return word < 0 ? [token] : words.slice(word, word === positions.length - 1 ? undefined : word + 1);
    })
    .join('.');
}

function checkNames({ system }: Canvas, renames: Renames): Refused | null {
  const taken = new Map(
    system.subjects.filter((subject) => !renames.has(subject)).map(({ name }) => [toPattern(name), name]),
  );
  for (const name of renames.values()) {
    const [problem] = checkPlannedSubject(name);
    if (problem !== undefined) return serverRefuses(problem);
    const partial =
      halfWildcard(name) ??
      toPattern(name)
        .split('.')
        .find((token) => /[{}]/.test(token));
    if (partial !== undefined) return refuse(`A wildcard or placeholder must be a whole token, and ${partial} is not.`);
    const other = taken.get(toPattern(name));
    if (other !== undefined) return refuse(`The subject ${other} already exists.`);
    taken.set(toPattern(name), name);
  }
  return null;
}

/** For each token of the new name, finds the corresponding token of the old name. */
function aligned(before: string, after: string): RenamedToken[] {
  const [old, next] = [before.split('.'), after.split('.')];
  const unused = new Set(old.keys());
  const take = (at: number | undefined): number | null => (at !== undefined && unused.delete(at) ? at : null);
  const same = next.map((text) => take([...unused].find((at) => old[at] === text)));
  return next.map((text, at) => ({
    text,
    from: same[at] ?? take([...unused].find((other) => tokenOf(old[other] ?? '').is === tokenOf(text).is)),
  }));
}

/** The name of a subject before and after the rename, as it is published or as a stream stores it. */
interface Move {
  subject: Subject;
  from: string;
  to: string;
}

/**
 * After a rename, rewrites stream subjects and consumer filters, so that they match the same planned subjects as
 * before.
 */
function withSameLines(canvas: Canvas, design: Design, renames: Renames, isNew: boolean): Design {
  const boxes = boxesOf(canvas);
  const storesOf = (pattern: string): Store[] => [...boxes.stores.colliding(pattern)];
  const follow = (patterns: readonly string[], moves: readonly Move[], isFilter: boolean): readonly string[] => {
    const staying = moves.filter(({ from, to }) => from === to);
    const others = (pattern: string): boolean =>
      [...boxes.subjects.colliding(pattern)].some((subject) => !renames.has(subject)) ||
      staying.some(({ from }) => subjectsCollide(toPattern(from), pattern));
    const next = patterns.flatMap((pattern) => {
      const met = moves.filter(({ from, to }) => from !== to && subjectsCollide(toPattern(from), pattern));
      if (met.length === 0) return [pattern];
      const isShared = others(pattern);
      const followed = met.flatMap(({ subject, from, to }) => {
        const part = partOf(from, to, pattern);
        const exact = isFilter ? [toPattern(part)] : streamPatternsOf(design, part);
        if (
          pattern !== toPattern(from) &&
          exact.every((item) => isSubset(item, pattern)) &&
          (isShared || pattern.endsWith('>'))
        )
          return [pattern];
        const first = boxes.storeOf(subject);
        const isFree = (item: string): boolean => storesOf(item).every((other) => other === first);
        // If the pattern also matches subjects that are not renamed, keep it and add the new name beside it. Add
        // nothing if another stream captures the new name, or if the subject is new and has no publisher or subscriber.
        const { publishers = [], subscribers = [] } = subject.planned;
        if (isShared) return (!isNew || publishers.length + subscribers.length > 0) && exact.every(isFree) ? exact : [];
        const wide = wildcardFor(pattern, from, toPattern(part));
        return wide !== null && !others(wide) && isFree(wide) ? [wide] : exact;
      });
      return isShared ? [pattern, ...followed] : followed;
    });
    return [...new Set(next)].join(' ') === patterns.join(' ') ? patterns : joined([], next);
  };
  const { stores } = canvas.system;
  const streams = design.streams.map((stream, at) => {
    const store = stores[at];
    if (!store) return stream;
    const before = chosenSubjects(canvas.design, store.config);
    const moves = [...renames].flatMap(([subject, to]) =>
      boxes.storedIn(store).has(subject) ? { subject, from: subject.name, to } : [],
    );
    const subjects = follow(before, moves, false);
    const next =
      subjects === before && !store.config.subjects?.length ? stream : { ...stream, subjects: [...subjects] };
    return JSON.stringify(next) === JSON.stringify(store.config) ? store.config : next;
  });
  // Filters match the names under which a stream stores the subjects, after its mappings and transforms.
  const routes = new SubjectRoutes(
    { ...design, streams },
    streams.map((config) => ({ name: config.name, config })),
  );
  const storedMoves = (store: Store): Move[] =>
    [...boxes.storedIn(store)].map(([subject, from]) => {
      const name = renames.get(subject) ?? subject.name;
      const chain = routes.chainsOf(name).find((item) => item.stores.at(-1)?.name === store.name);
      return { subject, from, to: chain?.storedAs ?? (from === subject.name ? name : from) };
    });
  const movesIn = new Map(stores.map((store) => [store.name, store.consumers.length > 0 ? storedMoves(store) : []]));
  const consumers = canvas.design.consumers.map((consumer, at) => {
    const { filter_subject, filter_subjects } = consumer;
    const next = withFilters(
      withPatch(design.consumers[at] ?? consumer, { filter_subject, filter_subjects }),
      follow(consumerFilters(consumer), movesIn.get(consumer.stream) ?? [], true),
    );
    return JSON.stringify(next) === JSON.stringify(consumer) ? consumer : next;
  });
  return { ...design, streams, consumers };
}

/**
 * Returns the new name, with a placeholder filled in wherever `pattern` has a literal token at that placeholder's
 * position in the old name. For example, the pattern `orders.eu.>` sets `{region}` to `eu`.
 */
function partOf(before: string, after: string, pattern: string): string {
  const old = before.split('.');
  const met = subjectIntersection(toPattern(before), pattern)?.split('.') ?? [];
  return aligned(before, after)
    .map(({ text, from }) => {
      if (from === null || toPattern(old[from] ?? '') !== '*') return text;
      return met[from] === undefined || met[from] === '*' ? text : met[from];
    })
    .join('.');
}

/**
 * Adapts a `>` pattern to a subject that is renamed from `before` to `after`. For example, `orders.>` becomes `sales.>`
 * if `orders.paid` becomes `sales.paid`. The result has as many tokens as `pattern`, or fewer if `after` is shorter.
 * Returns `null` if `pattern` does not end with `.>`, if it is the old subject itself, or if the result would start
 * with a wildcard.
 */
function wildcardFor(pattern: string, before: string, after: string): string | null {
  if (!pattern.endsWith('.>') || pattern === toPattern(before)) return null;
  const tokens = after.split('.');
  const prefix = tokens.slice(0, Math.min(pattern.split('.').length, tokens.length) - 1);
  return prefix.length === 0 || prefix[0] === '*' ? null : [...prefix, '>'].join('.');
}

/**
 * After a rename, rebuilds each mapping that leads from exactly one planned subject to another, using their new names.
 */
function withDrawnMappings(canvas: Canvas, design: Design, renames: Renames): Design {
  const mappings = design.mappings.map((mapping, at) => {
    const before = canvas.design.mappings[at];
    const [target, second] = before?.to ?? [];
    const line = canvas.system.mappings.find(
      ({ from, to }) =>
        before?.subject === toPattern(from.name) && target?.subject === destinationOf(from.name, to.name),
    );
    if (!before || !line || second) return mapping;
    if (!renames.has(line.from) && !renames.has(line.to)) return before;
    const [from, to] = [renames.get(line.from) ?? line.from.name, renames.get(line.to) ?? line.to.name];
    return {
      ...before,
      subject: toPattern(from),
      to: [{ ...target, subject: destinationOf(from, to) ?? toPattern(to) }],
    };
  });
  return { ...design, mappings };
}
