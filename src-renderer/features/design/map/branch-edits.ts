import type { Design, PlannedSubject } from '#features/design/model/document.ts';
import {
  duplicateBranch,
  join,
  lastOf,
  parentOf,
  removeBranch,
  spreadPlaceholder,
} from '#features/design/model/edit/branches.ts';
import type { Change } from '#features/design/model/edit/change.ts';
import { addSubjects, removeSubjects } from '#features/design/model/edit/items.ts';
import {
  insertToken,
  mergeBranches,
  moveBranch,
  removeToken,
  renameToken,
  splitBranch,
} from '#features/design/model/move/branches.ts';
import type { Move } from '#features/design/model/move/move-subjects.ts';
import { checkPlannedSubject } from '#features/design/model/tokens.ts';
import { isInBranch, type TokenNode } from '#features/design/model/tree/token-tree.ts';
import { useDesign } from '../document/design-state.ts';
import { makeMove } from '../document/moves.ts';

/*
 * Applies a change to the design, selects the branch at the path `choose`, and announces the change to screen readers.
 * Returns `null` on success, or an error message if the change has no effect.
 */

function doing(change: Change | Move, choose: string | null): string | null {
  if (change.steps.length === 0) return 'This changes nothing.';
  makeMove({ sideEffects: [], ...change }, () => {
    if (choose !== null) useDesign.getState().choose({ kind: 'branch', path: choose });
  });
  return null;
}

function withDesign(run: (design: Design) => string | null): string | null {
  const { history } = useDesign.getState();
  return history ? run(history.design) : 'No design is open.';
}

/** Returns the problem with a token, or with several tokens joined by dots, as a sentence; `null` if it is valid. */
export function tokenProblem(text: string): string | null {
  return checkPlannedSubject(text)[0] ?? null;
}

/** Renames the last token of a branch. A new text with dots becomes several tokens. */
export function renameBranch(path: string, to: string): string | null {
  const wrong = tokenProblem(to);
  if (wrong !== null) return wrong;
  if (to === lastOf(path)) return null;
  return withDesign((design) => doing(renameToken(design, path, to), join(parentOf(path), to)));
}

export function moveUnder(path: string, parent: string): string | null {
  if (parent === path || parent.startsWith(`${path}.`)) return `You cannot move ${path} into itself.`;
  if (parent === parentOf(path)) return `${lastOf(path)} is already there.`;
  return withDesign((design) => doing(moveBranch(design, path, parent), join(parent, lastOf(path))));
}

/** Copies a branch with its children under another branch. */
export function copyUnder(path: string, parent: string): string | null {
  return withDesign((design) => {
    const target = join(parent, lastOf(path));
    if (target === path) return duplicate(path);
    const copies = design.subjects
      .filter(({ subject }) => subject === path || subject.startsWith(`${path}.`))
      .map((subject): PlannedSubject => ({ ...subject, subject: target + subject.subject.slice(path.length) }));
    return doing({ ...addSubjects(design, copies), title: `Copy ${path} to ${target}` }, target);
  });
}

export function duplicate(path: string): string | null {
  return withDesign((design) => {
    const token = freeToken(design, path);
    return doing(duplicateBranch(design, path, token), join(parentOf(path), token));
  });
}

/** Removes branches, and then selects the branch at the path `next`. */
export function removeBranches(paths: readonly string[], next: string | null): string | null {
  return withDesign((design) => {
    const tops = paths.filter((path) => !paths.some((other) => path.startsWith(`${other}.`)));
    if (tops.length === 1) return doing(removeBranch(design, tops[0]!), next);
    const gone = design.subjects.flatMap(({ subject }, at) =>
      tops.some((path) => isInBranch(subject, path)) ? at : [],
    );
    return doing({ ...removeSubjects(design, gone), title: `Remove ${tops.length} branches` }, next);
  });
}

export function insertBefore(path: string, token: string): string | null {
  const wrong = tokenProblem(token);
  if (wrong !== null) return wrong;
  return withDesign((design) =>
    doing(insertToken(design, path, token), join(join(parentOf(path), token), lastOf(path))),
  );
}

export function takeOut(path: string): string | null {
  return withDesign((design) => doing(removeToken(design, path), parentOf(path) || null));
}

export function splitOff(path: string, children: readonly string[], token: string): string | null {
  const wrong = tokenProblem(token);
  if (wrong !== null) return wrong;
  if (children.length === 0) return 'Select what to move to the new branch.';
  return withDesign((design) => doing(splitBranch(design, path, children, token), join(parentOf(path), token)));
}

export function spread(path: string): string | null {
  return withDesign((design) => {
    const change = spreadPlaceholder(design, path);
    if (change.steps.length === 0) return `${lastOf(path)} has no list of values. First set its type to enum.`;
    return doing(change, parentOf(path) || null);
  });
}

export function merge(paths: readonly string[], token: string): string | null {
  const wrong = tokenProblem(token);
  if (wrong !== null) return wrong;
  if (paths.length < 2) return 'Select two or more branches with the same parent.';
  const parent = parentOf(paths[0]!);
  if (paths.some((path) => parentOf(path) !== parent)) return 'You can only merge branches with the same parent.';
  return withDesign((design) => doing(mergeBranches(design, paths, token), join(parent, token)));
}

/**
 * Adds several subjects to the design, all with the properties in `fields`. Returns `null` on success, or else an error
 * message.
 */
export function addSubject(subjects: readonly string[], fields: Omit<PlannedSubject, 'subject'>): string | null {
  for (const subject of subjects) {
    const wrong = tokenProblem(subject);
    if (wrong !== null) return subjects.length > 1 ? `${subject}: ${wrong}` : wrong;
  }
  return withDesign((design) => {
    const taken = new Set(design.subjects.map((subject) => subject.subject));
    const fresh = subjects.filter((subject) => !taken.has(subject));
    if (fresh.length === 0) return `The design already has ${subjects[0]}.`;
    const change = addSubjects(
      design,
      fresh.map((subject): PlannedSubject => ({ ...fields, subject })),
    );
    return doing(change, fresh.at(-1) ?? null);
  });
}

/** Returns the siblings of a branch, with which it could be merged. */
export function besides(node: TokenNode, roots: readonly TokenNode[]): readonly TokenNode[] {
  return (node.parent?.children ?? roots).filter((other) => other !== node);
}

/** Returns the first unused variant of a token: `created` -> `created-2`, `{region}` -> `{region2}`. */
function freeToken(design: Design, path: string): string {
  const parent = parentOf(path);
  const token = lastOf(path);
  const taken = new Set(design.subjects.map((subject) => subject.subject));
  for (let i = 2; ; i++) {
    const next = token.endsWith('}') ? `${token.slice(0, -1)}${i}}` : `${token}-${i}`;
    const target = join(parent, next);
    if (!taken.has(target) && ![...taken].some((subject) => subject.startsWith(`${target}.`))) return next;
  }
}
