import type { Design, DesignField, DesignList, ItemOf, PlannedConsumer, PlannedSubject } from '../document.ts';
import { replaceSubjects } from '../flow/edit-handlers.ts';
import { consumerPath } from '../system/consumer-readers.ts';
import { placeholderNames } from '../tokens.ts';
import { addPlaceholder } from './add-placeholder.ts';
import { replaceItems, type Change, type EditStep } from './change.ts';
import { followUses } from './service-uses.ts';

/**
 * Adds subjects as one block. The block goes next to the existing subject that shares the most leading tokens with the
 * first new subject. Skips subjects that the design already has, and creates missing placeholders.
 */
export function addSubjects(design: Design, subjects: readonly PlannedSubject[]): Change {
  const taken = new Set(design.subjects.map((subject) => subject.subject));
  const fresh = subjects.filter((subject) => !taken.has(subject.subject) && taken.add(subject.subject));
  const steps: EditStep[] = [];
  if (fresh.length > 0) {
    const at = fresh.length > 1_000 ? design.subjects.length : insertionIndex(design, fresh[0]?.subject ?? '');
    steps.push({ list: 'subjects', at, remove: 0, insert: fresh });
  }
  const named = new Set(fresh.flatMap((item) => placeholderNames(item.subject)));
  for (const name of named) steps.push(...addPlaceholder(design, `{${name}}`));
  const title = fresh.length === 1 ? `Add ${fresh[0]?.subject ?? ''}` : `Add ${fresh.length} subjects`;
  return { title, steps };
}

/** Sets the same fields in several subjects; `undefined` removes a field. */
export function updateSubjects(design: Design, indexes: readonly number[], patch: Partial<PlannedSubject>): Change {
  const next = new Map<number, PlannedSubject>();
  for (const at of indexes) {
    const item = design.subjects[at];
    if (item !== undefined) next.set(at, withPatch(item, patch));
  }
  const fields = Object.keys(patch).join(', ');
  const what = indexes.length === 1 ? (design.subjects[indexes[0] ?? 0]?.subject ?? '') : `${indexes.length} subjects`;
  return { title: `Change ${fields} of ${what}`, steps: replaceItems('subjects', next) };
}

/** Adds an item at the end of its list. */
export function addItem<L extends Exclude<DesignList, 'subjects'>>(design: Design, list: L, item: ItemOf<L>): Change {
  const step = { list, at: design[list].length, remove: 0, insert: [item] };
  return { title: `Add ${titleOf(list, item)}`, steps: [step as unknown as EditStep] };
}

export function updateItem<L extends DesignList>(
  design: Design,
  list: L,
  at: number,
  patch: Partial<ItemOf<L>>,
): Change {
  const item = design[list][at] as ItemOf<L> | undefined;
  if (item === undefined) return { title: 'Change nothing', steps: [] };
  const next = withPatch(item, patch);
  const step = { list, at, remove: 1, insert: [next] };
  return { title: `Change ${titleOf(list, item)}`, steps: [step as unknown as EditStep] };
}

/**
 * Removes an item. Removing a stream also removes its consumers, and the services' references to the stream and its
 * consumers.
 */
export function removeItem(design: Design, list: DesignList, at: number): Change {
  const item = design[list][at];
  if (item === undefined) return { title: 'Remove nothing', steps: [] };
  const steps = replaceItems(list, new Map([[at, null]]));
  if (list === 'streams') {
    const gone = new Map<number, null>();
    const name = (item as { name: string }).name;
    for (const [index, consumer] of design.consumers.entries()) if (consumer.stream === name) gone.set(index, null);
    steps.push(...replaceItems('consumers', gone));
    steps.push(...followUses(design, (use) => (use === name || use.startsWith(`${name}/`) ? null : use)));
  } else if (list === 'consumers') {
    steps.push(...followUses(design, (use) => (use === consumerPath(item as PlannedConsumer) ? null : use)));
  }
  return { title: `Remove ${titleOf(list, item)}`, steps };
}

/** Removes several subjects by index. */
export function removeSubjects(design: Design, indexes: readonly number[]): Change {
  const what = indexes.length === 1 ? (design.subjects[indexes[0] ?? 0]?.subject ?? '') : `${indexes.length} subjects`;
  return { title: `Remove ${what}`, steps: replaceSubjects(design, new Map(indexes.map((at) => [at, []]))) };
}

export function setField<F extends DesignField>(field: F, value: Design[F] | undefined): Change {
  return { title: `Change ${field}`, steps: [{ field, value } as EditStep] };
}

/** The index for a new subject: after the last subject that shares the most leading tokens with it. */
function insertionIndex(design: Design, subject: string): number {
  const tokens = subject.split('.');
  let best = 0;
  let position = design.subjects.length;
  for (const [at, one] of design.subjects.entries()) {
    const others = one.subject.split('.');
    let shared = 0;
    while (shared < tokens.length && tokens[shared] === others[shared]) shared += 1;
    if (shared > 0 && shared >= best) {
      best = shared;
      position = at + 1;
    }
  }
  return position;
}

/** Returns a copy of `item` with the fields of `patch`. A field that is `undefined` in `patch` is removed. */
export function withPatch<T extends object>(item: T, patch: Partial<T>): T {
  const next: Record<string, unknown> = { ...item, ...patch };
  for (const key of Object.keys(patch)) if (next[key] === undefined) delete next[key];
  return next as T;
}

const WORDS: Record<DesignList, string> = {
  placeholders: 'placeholder',
  subjects: 'subject',
  schemas: 'schema',
  streams: 'stream',
  consumers: 'consumer',
  mappings: 'mapping of',
  roles: 'role',
  notes: 'note on',
};

function titleOf(list: DesignList, item: object): string {
  const { name, subject, durable_name, on } = item as Record<string, unknown>;
  return `${WORDS[list]} ${String(durable_name ?? name ?? subject ?? on ?? '')}`.trim();
}
