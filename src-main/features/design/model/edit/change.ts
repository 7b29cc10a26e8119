import type { Design, DesignField, DesignList, ItemOf } from '../document.ts';

/**
 * Edits of a design. A change is a list of steps. Applying it also returns the change that undoes it. Every action of
 * the user is one change, so undo and redo work for everything, and lint knows what has changed.
 *
 *     design ──(change)──> design'        apply(design, change) = { design', inverse }
 *     design <──(inverse)── design'       apply(design', inverse).design equals design
 */
export type EditStep =
  | { [L in DesignList]: { list: L; at: number; remove: number; insert: readonly ItemOf<L>[] } }[DesignList]
  | { [F in DesignField]: { field: F; value: Design[F] | undefined } }[DesignField];

export interface Change {
  /** The title for the menu, such as "Rename orders to sales". */
  title: string;
  steps: readonly EditStep[];
}

/** Applies a change, and returns the new design with the change that undoes it. Unchanged parts keep their identity. */
export function applyChange(design: Design, change: Change): { design: Design; inverse: Change } {
  let next = design;
  const undo: EditStep[] = [];
  for (const step of change.steps) {
    if ('list' in step) {
      const list: readonly unknown[] = next[step.list];
      const at = Math.max(0, Math.min(step.at, list.length));
      const removed = list.slice(at, at + step.remove);
      undo.push({ list: step.list, at, remove: step.insert.length, insert: removed } as EditStep);
      next = { ...next, [step.list]: [...list.slice(0, at), ...step.insert, ...list.slice(at + removed.length)] };
    } else {
      undo.push({ field: step.field, value: next[step.field] } as EditStep);
      const { [step.field]: _before, ...rest } = next;
      next = (step.value === undefined ? rest : { ...next, [step.field]: step.value }) as Design;
    }
  }
  return { design: next, inverse: { title: change.title, steps: undo.toReversed() } };
}

/**
 * Steps that replace the items at the given indexes; `null` removes them. Neighbouring items share one step. Every
 * index refers to the original list.
 */
export function replaceItems<L extends DesignList>(
  list: L,
  replacements: ReadonlyMap<number, readonly ItemOf<L>[] | ItemOf<L> | null>,
): EditStep[] {
  const steps: { list: L; at: number; remove: number; insert: ItemOf<L>[] }[] = [];
  // Go from the highest index down, so that the remaining indexes stay valid.
  for (const [at, value] of [...replacements].toSorted(([a], [b]) => b - a)) {
    const items = value === null ? [] : Array.isArray(value) ? (value as ItemOf<L>[]) : [value as ItemOf<L>];
    const last = steps.at(-1);
    if (last !== undefined && last.at === at + 1) {
      last.at = at;
      last.remove += 1;
      last.insert.unshift(...items);
    } else steps.push({ list, at, remove: 1, insert: items });
  }
  return steps as unknown as EditStep[];
}

/**
 * The smallest change between two versions of a design, for example after an edit of the text. It replaces only the
 * items that differ.
 */
export function changeBetween(before: Design, after: Design, title: string): Change {
  const steps: EditStep[] = [];
  for (const [key, value] of Object.entries(after)) {
    const old = before[key];
    if (old === value || sameJson(old, value)) continue;
    if (Array.isArray(value) && Array.isArray(old) && isList(key)) steps.push(spliceBetween(key, old, value));
    else steps.push({ field: key, value } as unknown as EditStep);
  }
  for (const key of Object.keys(before)) {
    if (!(key in after)) steps.push({ field: key, value: undefined } as unknown as EditStep);
  }
  return { title, steps };
}

const LISTS = new Set<string>([
  'placeholders',
  'subjects',
  'schemas',
  'streams',
  'consumers',
  'mappings',
  'roles',
  'notes',
] satisfies DesignList[]);

function isList(key: string): key is DesignList {
  return LISTS.has(key);
}

function spliceBetween(list: DesignList, before: readonly unknown[], after: readonly unknown[]): EditStep {
  let start = 0;
  while (start < before.length && start < after.length && sameJson(before[start], after[start])) start += 1;
  let end = 0;
  const max = Math.min(before.length, after.length) - start;
  while (end < max && sameJson(before[before.length - 1 - end], after[after.length - 1 - end])) end += 1;
  const insert = after.slice(start, after.length - end);
  return { list, at: start, remove: before.length - end - start, insert } as EditStep;
}

function sameJson(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}
