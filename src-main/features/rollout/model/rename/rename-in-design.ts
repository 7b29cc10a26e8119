import { isSubset } from '#basics/subject/subject.ts';
import type { Design } from '#features/design/model/document.ts';
import { applyChange, changeBetween, type Change } from '#features/design/model/edit/change.ts';
import { renameSubjects, type RenamedToken } from '#features/design/model/move/follow-subjects.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import { withNewNamesIn, type FollowedNames } from './follow-renames.ts';
import type { Renaming } from './renaming.ts';

/** A subject name in a design, before and after a rename. */
export interface RenamedName {
  /** The item that has the name, such as "subject" or "stream ORDERS". */
  of: string;
  before: string;
  after: string;
}

/** Gives a design the new names of a rename: subjects, notes, streams, consumers, mappings and roles. */
export function renameInDesign(design: Design, renaming: Renaming): { change: Change; names: RenamedName[] } {
  const title = `Rename ${renaming.from} to ${renaming.to}`;
  const tokens = new Map(
    design.subjects.flatMap(({ subject }) =>
      isSubset(toPattern(subject), renaming.from) ? [[subject, renamedTokens(subject, renaming)] as const] : [],
    ),
  );
  const { subjects, placeholders, notes, services } = applyChange(design, renameSubjects(design, tokens, title)).design;
  const assets: FollowedNames[] = [];
  const next = {
    ...withNewNamesIn(design, renaming, assets),
    subjects,
    placeholders,
    notes,
    ...(services && { services }),
  };
  return {
    change: changeBetween(design, next, title),
    names: [
      ...[...tokens].map(([before, after]) => ({
        of: 'subject',
        before,
        after: after.map(({ text }) => text).join('.'),
      })),
      ...assets.map(({ kind, name, plan, now }) => ({
        of: `${kind} ${name}`,
        before: plan.join(', '),
        after: now.join(', '),
      })),
      ...design.mappings.flatMap(({ subject, to }, i) => {
        const [before, after] = [to, next.mappings[i]?.to ?? to].map((all) =>
          all.map((item) => item.subject).join(', '),
        );
        return before === after ? [] : [{ of: `mapping ${subject}`, before: before ?? '', after: after ?? '' }];
      }),
    ],
  };
}

/**
 * Returns the tokens of a renamed subject, each with its old index. Renaming `orders.>` to `shop.order.>` turns
 * `orders.{id}.paid` into `shop`, `order`, `{id}`, `paid`.
 */
function renamedTokens(subject: string, { from, to }: Renaming): RenamedToken[] {
  const tokens = subject.split('.');
  const isWildcard = (token: string): boolean => token === '*' || token === '>';
  const before = from.split('.');
  let at = 0;
  return to.split('.').flatMap((token): RenamedToken[] => {
    if (!isWildcard(token)) {
      const oldIndex = at < before.length && !isWildcard(before[at] ?? '') ? at++ : at - 1;
      return [{ text: token, from: oldIndex < 0 ? null : oldIndex }];
    }
    while (!isWildcard(before[at] ?? '*')) at += 1;
    const oldIndex = at++;
    const caught = token === '>' ? tokens.slice(oldIndex) : [tokens[oldIndex] ?? ''];
    return caught.map((text, i) => ({ text, from: oldIndex + i }));
  });
}
