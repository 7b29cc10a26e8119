import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design, PlannedSubject } from '../document.ts';
import { replaceSubjects } from '../flow/edit-handlers.ts';
import { isInBranch } from '../tree/token-tree.ts';
import { addPlaceholder } from './add-placeholder.ts';
import type { Change, EditStep } from './change.ts';

/* Copies, removes and splits branches. The path of a branch has all its tokens, joined by dots: `orders.{region}`. */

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

export function parentOf(path: string): string {
  return path.includes('.') ? path.slice(0, path.lastIndexOf('.')) : '';
}

export function lastOf(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}

export function join(parent: string, token: string): string {
  return parent === '' ? token : `${parent}.${token}`;
}
