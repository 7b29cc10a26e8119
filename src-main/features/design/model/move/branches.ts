import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design } from '../document.ts';
import { addPlaceholder } from '../edit/add-placeholder.ts';
import { join, lastOf, parentOf } from '../edit/branches.ts';
import { isInBranch } from '../tree/token-tree.ts';
import { applied } from '../wiring/make-offer.ts';
import { aligned, type RenamedToken } from './follow-subjects.ts';
import { moveSubjects, type Move } from './move-subjects.ts';

/* The edits that give the subjects of whole branches other names. */

/** Renames the last token of the path: `orders` -> `sales`. A text with dots becomes several tokens. */
export function renameToken(design: Design, path: string, to: string): Move {
  const target = join(parentOf(path), to);
  return moveTo(design, path, target, `Rename ${path} to ${target}`);
}

/** Moves the branch to another parent; an empty parent means the top level. */
export function moveBranch(design: Design, path: string, parent: string): Move {
  const target = join(parent, lastOf(path));
  if (isInBranch(parent, path)) return { title: `Move ${path}`, steps: [], sideEffects: [] };
  return moveTo(design, path, target, `Move ${path} to ${target}`);
}

/** Inserts a token before the path's last token: `orders.created` with `{region}` -> `orders.{region}.created`. */
export function insertToken(design: Design, path: string, token: string): Move {
  return moveTo(
    design,
    path,
    join(join(parentOf(path), token), lastOf(path)),
    `Insert ${token} before ${lastOf(path)}`,
  );
}

/** Removes one level from the subjects below `path`: `orders.eu.paid` becomes `orders.paid`, and `orders.eu` stays. */
export function removeToken(design: Design, path: string): Move {
  const renames = renamesOf(design, [[path, parentOf(path)]]);
  renames.delete(path);
  return moveSubjects(design, renames, `Take ${lastOf(path)} out`);
}

/** Moves some children of a branch to a new branch: `orders.{paid,refunded}` -> `payments.{paid,refunded}`. */
export function splitBranch(design: Design, path: string, children: readonly string[], token: string): Move {
  const target = join(parentOf(path), token);
  const renames = renamesOf(
    design,
    children.map((child) => [join(path, child), join(target, child)]),
  );
  return moveSubjects(design, renames, `Split ${children.join(', ')} off ${path}`);
}

/**
 * Merges several branches of the same level. For example, `orders.eu` and `orders.us` become `orders.{region}`. If the
 * new token is a placeholder that does not exist yet, the old tokens become its values.
 */
export function mergeBranches(design: Design, paths: readonly string[], token: string): Move {
  const target = join(parentOf(paths[0] ?? ''), token);
  const valuesOf = (word: string) => design.placeholders.find(({ name }) => `{${name}}` === word)?.values ?? [word];
  const words = paths.map(lastOf).flatMap(valuesOf);
  const areValues = tokenOf(token).is === 'placeholder' && words.every((word) => tokenOf(word).is === 'literal');
  const defining = addPlaceholder(design, token, areValues ? words : []);
  const renames = renamesOf(
    design,
    paths.flatMap((path) => (path === target ? [] : [[path, target] as const])),
  );
  const move = moveSubjects(applied(design, { steps: defining }), renames, `Merge ${paths.join(', ')} into ${target}`, {
    isSameOnWire: areValues,
  });
  return { ...move, steps: [...defining, ...move.steps] };
}

/** Renames a placeholder in all its subjects. */
export function renamePlaceholder(design: Design, from: string, to: string): Move {
  const renamed = (subject: string) =>
    subject.split('.').map((text, at) => ({ text: text === `{${from}}` ? `{${to}}` : text, from: at }));
  const using = design.subjects.filter(({ subject }) => subject.split('.').includes(`{${from}}`));
  const title = `Rename {${from}} to {${to}}`;
  if (using.length > 0)
    return moveSubjects(design, new Map(using.map(({ subject }) => [subject, renamed(subject)])), title, {
      isSameOnWire: true,
    });
  const at = design.placeholders.findIndex(({ name }) => name === from);
  const insert = design.placeholders.slice(at, at + 1).map((placeholder) => ({ ...placeholder, name: to }));
  return { title, steps: [{ list: 'placeholders', at, remove: 1, insert }], sideEffects: [] };
}

function moveTo(design: Design, path: string, target: string, title: string): Move {
  return moveSubjects(design, renamesOf(design, [[path, target]]), title, { branch: [path, target] });
}

/** The new tokens of the subjects in each branch that goes from one path to another. */
function renamesOf(
  { subjects }: Design,
  branches: readonly (readonly [from: string, to: string])[],
): Map<string, RenamedToken[]> {
  const renames = new Map<string, RenamedToken[]>();
  for (const [from, to] of branches) {
    const head = to === '' ? [] : aligned(from, to);
    const depth = from.split('.').length;
    for (const { subject } of subjects) {
      if (!isInBranch(subject, from)) continue;
      renames.set(subject, [
        ...head,
        ...subject
          .split('.')
          .map((text, at) => ({ text, from: at }))
          .slice(depth),
      ]);
    }
  }
  return renames;
}
