import type { Design } from '#features/design/model/document.ts';
import { applyChange, type Change } from '#features/design/model/edit/change.ts';

/** A design with the history of its changes. */
export interface History {
  design: Design;
  /** The inverse of each change, the newest last. */
  past: readonly Undone[];
  /** The changes for redo, the next one last. */
  future: readonly Undone[];
  /** Counts all changes, including undo and redo. Used to tell whether a text is up to date. */
  revision: number;
}

interface Undone {
  change: Change;
  /** Consecutive changes with the same key, such as the keystrokes in one field, are undone as one step. */
  mergeKey: string | null;
}

/** The maximum number of undo steps: enough for a day of work. Each contains only the replaced parts. */
const MAX_KEPT = 1_000;

export function startHistory(design: Design): History {
  return { design, past: [], future: [], revision: 0 };
}

/** Applies a change and clears the redo list. Ignores a change without steps. */
export function doChange(history: History, change: Change, mergeKey: string | null = null): History {
  if (change.steps.length === 0) return history;
  const { design, inverse } = applyChange(history.design, change);
  const last = history.past.at(-1);
  const isMerged = mergeKey !== null && last?.mergeKey === mergeKey && history.future.length === 0;
  const undone: Undone = isMerged
    ? { change: { title: change.title, steps: [...inverse.steps, ...last.change.steps] }, mergeKey }
    : { change: { ...inverse, title: change.title }, mergeKey };
  const past = isMerged ? history.past.slice(0, -1) : history.past;
  return { design, past: [...past, undone].slice(-MAX_KEPT), future: [], revision: history.revision + 1 };
}

export function undo(history: History): History {
  const last = history.past.at(-1);
  if (!last) return history;
  const { design, inverse } = applyChange(history.design, last.change);
  return {
    design,
    past: history.past.slice(0, -1),
    future: [...history.future, { ...last, change: { ...inverse, title: last.change.title } }],
    revision: history.revision + 1,
  };
}

export function redo(history: History): History {
  const next = history.future.at(-1);
  if (!next) return history;
  const { design, inverse } = applyChange(history.design, next.change);
  return {
    design,
    past: [...history.past, { ...next, change: { ...inverse, title: next.change.title } }],
    future: history.future.slice(0, -1),
    revision: history.revision + 1,
  };
}

/** Returns the titles of the changes that undo and redo would affect, such as "Rename orders to sales". */
export function nextTitles(history: History): { undo: string | null; redo: string | null } {
  return {
    undo: history.past.at(-1)?.change.title ?? null,
    redo: history.future.at(-1)?.change.title ?? null,
  };
}
