import type { Design } from '../document.ts';
import { withoutOverlap } from '../match/without-overlap.ts';
import { replaceItems, type EditStep } from './change.ts';

/**
 * A function that maps an old subject pattern to its replacements. A field that holds a single subject changes only if
 * there is exactly one replacement.
 */
export type Rewrite = (pattern: string) => readonly string[];

type Fields = Record<string, unknown>;
type Update = (value: unknown) => unknown;

/**
 * Matches the JetStream API subjects that end with one of the stream's own subjects: consumer create and direct get.
 */
const API_WITH_SUBJECT = /^(\$JS\.API\.(?:CONSUMER\.CREATE\.[^.]+\.[^.]+|DIRECT\.GET\.[^.]+)\.)(.+)$/;

/**
 * Rewrites every field that holds a subject in the streams, consumers, mappings, roles and accounts, including the
 * overrides for environments. All renames use this function, so that no rename misses a field.
 *
 * @param rewriteAllowed rewrites what a role is allowed
 */
export function rewriteSubjectFields(design: Design, rewrite: Rewrite, rewriteAllowed = rewrite): EditStep[] {
  const single: Update = (pattern) => {
    const [only, other] = isSubject(pattern) ? rewrite(pattern) : [];
    return only === undefined || other !== undefined ? pattern : only;
  };
  const disjoint = (patterns: readonly string[]): string[] => {
    const next = [...new Set(patterns.flatMap(rewrite))];
    return next.every((pattern) => patterns.includes(pattern)) ? [...patterns] : withoutOverlap(next);
  };
  const list: Update = (patterns) =>
    Array.isArray(patterns) && patterns.every(isSubject) ? disjoint(patterns) : patterns;
  const transform = fields({ src: single, dest: single });
  // For an external mirror or source, rewrite only the transform destinations. Its filters name subjects of another
  // account or JetStream domain.
  const origin: Update = (value) =>
    isFields(value) && value['external'] != null
      ? fields({ subject_transforms: each(fields({ dest: single })) })(value)
      : fields({ filter_subject: single, subject_transforms: each(transform) })(value);
  const stream = fields({
    subjects: list,
    subject_transform: transform,
    republish: transform,
    mirror: origin,
    sources: each(origin),
  });
  const consumer: Update = (value) => {
    const next = fields({ filter_subject: single, filter_subjects: list, deliver_subject: single })(value);
    if (!isFields(value) || !isFields(next) || !isSubject(value['filter_subject'])) return next;
    const filters = disjoint([value['filter_subject']]);
    if (filters.length === 1) return { ...next, filter_subject: filters[0] };
    const { filter_subject: _single, ...rest } = next;
    return { ...rest, filter_subjects: filters };
  };
  const entries =
    (by: Rewrite): Update =>
    (all) =>
      Array.isArray(all) ? [...new Set(all.flatMap((entry) => rewritePermission(String(entry), by)))] : all;
  const permissions = fields({ allow: entries(rewriteAllowed), deny: entries(rewrite) });
  const shared = fields({ subject: single });
  const account = fields({
    exports: each(fields({ stream: single, service: single })),
    imports: each(fields({ stream: shared, service: shared, to: single })),
  });
  const accounts = each(account)(design.accounts) as Design['accounts'];
  return [
    ...replaceItems('streams', changedItems(design.streams, inAllEnvironments(stream))),
    ...replaceItems('consumers', changedItems(design.consumers, inAllEnvironments(consumer))),
    ...replaceItems(
      'mappings',
      changedItems(design.mappings, fields({ subject: single, to: each(fields({ subject: single })) })),
    ),
    ...replaceItems('roles', changedItems(design.roles, fields({ publish: permissions, subscribe: permissions }))),
    ...(isSame(accounts, design.accounts) ? [] : [{ field: 'accounts', value: accounts } as const]),
  ];
}

/** Applies `update` to each item, and returns the results that differ from the original, by index. */
export function changedItems<T>(items: readonly T[], update: (item: T) => unknown): Map<number, T> {
  return new Map(
    items.flatMap((item, at) => {
      const next = update(item) as T;
      return isSame(next, item) ? [] : [[at, next] as const];
    }),
  );
}

/** Wraps `update`, which changes a stream or consumer, so that it also changes the overrides for each environment. */
export function inAllEnvironments(update: Update): Update {
  const environments: Update = (all) =>
    isFields(all) ? Object.fromEntries(Object.entries(all).map(([name, values]) => [name, update(values)])) : all;
  return (item) => fields({ environments })(update(item));
}

/** Returns a function that applies each of `updates` to the field of that name, if the object has the field. */
export function fields(updates: Record<string, Update>): Update {
  return (value) => {
    if (!isFields(value)) return value;
    const present = Object.entries(updates).filter(([field]) => value[field] !== undefined);
    return { ...value, ...Object.fromEntries(present.map(([field, update]) => [field, update(value[field])])) };
  };
}

/** Returns a function that applies `update` to each item of a list. */
export function each(update: Update): Update {
  return (items) => (Array.isArray(items) ? items.map(update) : items);
}

/** Rewrites the subject of a permission entry. An entry of the form "subject queue" keeps its queue group. */
function rewritePermission(entry: string, rewrite: Rewrite): string[] {
  const [pattern = '', ...queue] = entry.split(' ');
  const [, api, subject] = API_WITH_SUBJECT.exec(pattern) ?? [];
  const inner = api === undefined || subject === undefined ? [pattern] : rewrite(subject).map((next) => api + next);
  return inner.flatMap(rewrite).map((next) => [next, ...queue].join(' '));
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isSubject(value: unknown): value is string {
  return typeof value === 'string' && value !== '';
}

function isSame(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
