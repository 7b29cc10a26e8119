import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design, Placeholder, PlannedSubject } from '../document.ts';
import { followSubjects, replaceSubjects } from '../flow/edit-handlers.ts';
import { isInBranch } from '../tree/token-tree.ts';
import { replaceItems, type Change, type EditStep } from './change.ts';
import { followRename } from './follow.ts';

/*
 * Edits of whole branches. The path of a branch has all its tokens, joined by dots: `orders.{region}`. If an edit would
 * create the same subject twice, the two subjects are merged, and the first keeps its fields.
 */

/**
 * Renames the last token of the path: `orders` -> `sales`. With `follow`, also updates streams, filters and
 * permissions.
 */
export function renameToken(design: Design, path: string, to: string, follow = true): Change {
  const target = join(parentOf(path), to);
  const steps = moveSubjects(design, (subject) =>
    isInBranch(subject, path) ? target + subject.slice(path.length) : subject,
  );
  if (follow) steps.push(...followRename(design, path, target));
  return { title: `Rename ${path} to ${target}`, steps: [...steps, ...addPlaceholder(design, to)] };
}

/** Moves the branch to another parent; an empty parent means the top level. */
export function moveBranch(design: Design, path: string, parent: string, follow = true): Change {
  const target = join(parent, lastOf(path));
  if (isInBranch(parent, path)) return { title: `Move ${path}`, steps: [] };
  const steps = moveSubjects(design, (subject) =>
    isInBranch(subject, path) ? target + subject.slice(path.length) : subject,
  );
  if (follow) steps.push(...followRename(design, path, target));
  return { title: `Move ${path} to ${target}`, steps };
}

/** Copies the branch, with another last token. */
export function duplicateBranch(design: Design, path: string, token: string): Change {
  const target = join(parentOf(path), token);
  const taken = new Set(design.subjects.map((subject) => subject.subject));
  const copies: PlannedSubject[] = [];
  let after = design.subjects.length;
  for (const [at, item] of design.subjects.entries()) {
    if (!isInBranch(item.subject, path)) continue;
    const subject = target + item.subject.slice(path.length);
    if (!taken.has(subject)) copies.push({ ...item, subject });
    after = at + 1;
  }
  const steps: EditStep[] = [{ list: 'subjects', at: after, remove: 0, insert: copies }];
  return { title: `Duplicate ${path} as ${target}`, steps: [...steps, ...addPlaceholder(design, token)] };
}

export function removeBranch(design: Design, path: string): Change {
  const gone = design.subjects.flatMap(({ subject }, at) => (isInBranch(subject, path) ? at : []));
  return { title: `Remove ${path}`, steps: replaceSubjects(design, new Map(gone.map((at) => [at, []]))) };
}

/** Moves some children of a branch to a new branch: `orders.{paid,refunded}` -> `payments.{paid,refunded}`. */
export function splitBranch(design: Design, path: string, children: readonly string[], token: string): Change {
  const target = join(parentOf(path), token);
  const moved = children.map((child) => join(path, child));
  const steps = moveSubjects(design, (subject) =>
    moved.some((item) => isInBranch(subject, item)) ? target + subject.slice(path.length) : subject,
  );
  for (const item of moved) steps.push(...followRename(design, item, target + item.slice(path.length)));
  return { title: `Split ${children.join(', ')} off ${path}`, steps: [...steps, ...addPlaceholder(design, token)] };
}

/** Replaces the placeholder at the end of the path with one branch for each of its listed values. */
export function spreadPlaceholder(design: Design, path: string): Change {
  const token = tokenOf(lastOf(path));
  const values =
    token.is === 'placeholder'
      ? (design.placeholders.find((placeholder) => placeholder.name === token.name)?.values ?? [])
      : [];
  const spread = new Map<number, PlannedSubject[]>();
  if (values.length > 0) {
    for (const [at, item] of design.subjects.entries()) {
      if (!isInBranch(item.subject, path)) continue;
      const rest = item.subject.slice(path.length);
      const rate = item.rate === undefined ? {} : { rate: item.rate / values.length };
      spread.set(
        at,
        values.map((value) => ({ ...item, ...rate, subject: join(parentOf(path), value) + rest })),
      );
    }
  }
  return { title: `Split ${path} into its values`, steps: replaceSubjects(design, spread) };
}

/**
 * Merges several branches of the same level. For example, `orders.eu` and `orders.us` become `orders.{region}`. If the
 * new token is a placeholder that does not exist yet, the old tokens become its values.
 */
export function mergeBranches(design: Design, paths: readonly string[], token: string): Change {
  const first = paths[0] ?? '';
  const target = join(parentOf(first), token);
  const steps = moveSubjects(design, (subject) => {
    const from = paths.find((path) => isInBranch(subject, path));
    return from === undefined ? subject : target + subject.slice(from.length);
  });
  const literals = paths.map(lastOf).filter((text) => tokenOf(text).is === 'literal');
  if (tokenOf(token).is === 'literal') for (const path of paths) steps.push(...followRename(design, path, target));
  return {
    title: `Merge ${paths.join(', ')} into ${target}`,
    steps: [...steps, ...addPlaceholder(design, token, literals)],
  };
}

/** Inserts a token before the path's last token: `orders.created` with `{region}` -> `orders.{region}.created`. */
export function insertToken(design: Design, path: string, token: string): Change {
  const target = join(join(parentOf(path), token), lastOf(path));
  const steps = moveSubjects(design, (subject) =>
    isInBranch(subject, path) ? target + subject.slice(path.length) : subject,
  );
  return { title: `Insert ${token} before ${lastOf(path)}`, steps: [...steps, ...addPlaceholder(design, token)] };
}

/**
 * Removes one level from the subjects below `path`. For the path `orders.eu`, `orders.eu.paid` becomes `orders.paid`.
 * The subject `orders.eu` itself stays unchanged.
 */
export function removeToken(design: Design, path: string): Change {
  const parent = parentOf(path);
  const steps = moveSubjects(design, (subject) =>
    subject !== path && isInBranch(subject, path) ? join(parent, subject.slice(path.length + 1)) : subject,
  );
  return { title: `Take ${lastOf(path)} out`, steps };
}

/**
 * If the token is a `{placeholder}` that the design lacks, returns the step that adds it, so that the user can set its
 * type.
 */
export function addPlaceholder(design: Design, token: string, values: readonly string[] = []): EditStep[] {
  const { is, name } = { name: '', ...tokenOf(token) };
  if (is !== 'placeholder' || design.placeholders.some((placeholder) => placeholder.name === name)) return [];
  const made: Placeholder =
    values.length > 0 ? { name, type: 'enum', values: [...new Set(values)] } : { name, type: 'string' };
  return [{ list: 'placeholders', at: design.placeholders.length, remove: 0, insert: [made] }];
}

function moveSubjects(design: Design, renamed: (subject: string) => string): EditStep[] {
  const taken = new Set<string>();
  const moved: [number, string][] = [];
  for (const [at, { subject }] of design.subjects.entries()) {
    const next = renamed(subject);
    if (next === subject) taken.add(subject);
    else moved.push([at, next]);
  }
  const changed = new Map<number, PlannedSubject | null>();
  const names = new Map<string, string[]>();
  for (const [at, subject] of moved) {
    const item = design.subjects[at];
    if (item === undefined) continue;
    changed.set(at, taken.has(subject) ? null : { ...item, subject });
    names.set(item.subject, [subject]);
    taken.add(subject);
  }
  return [...replaceItems('subjects', changed), ...followSubjects(design, names)];
}

function parentOf(path: string): string {
  return path.includes('.') ? path.slice(0, path.lastIndexOf('.')) : '';
}

function lastOf(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}

function join(parent: string, token: string): string {
  return parent === '' ? token : `${parent}.${token}`;
}
