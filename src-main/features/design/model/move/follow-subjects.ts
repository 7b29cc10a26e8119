import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { isSubset } from '#basics/subject/subject.ts';
import { tokenOf, tokensOf } from '#basics/subject/tokens.ts';
import type { Design, Placeholder, PlannedSubject } from '../document.ts';
import { replaceItems, type Change, type EditStep } from '../edit/change.ts';
import { changedItems, rewriteSubjectFields, type Rewrite } from '../edit/subject-fields.ts';
import { followSubjects } from '../flow/edit-handlers.ts';
import { placeholderAccepts, placeholdersByName } from '../placeholder.ts';
import { toPattern } from '../tokens.ts';
import { isInBranch } from '../tree/token-tree.ts';

/** A token of a renamed subject, and its index in the old subject; `null` if the token is new. */
export interface RenamedToken {
  text: string;
  from: number | null;
}

/** The tokens of each renamed subject, by its old name. */
export type Renames = ReadonlyMap<string, readonly RenamedToken[]>;

interface Rename {
  before: readonly string[];
  after: readonly RenamedToken[];
}

/**
 * Renames subjects, and everything that names them: subject fields, placeholders and notes.
 * Afterwards each pattern matches the same subjects of the plan as before.
 */
export function renameSubjects(design: Design, renames: Renames, title: string): Change {
  const follow = follower(design, renames);
  const steps: EditStep[] = [
    ...replaceItems('subjects', renamedSubjects(design, renames)),
    ...replaceItems('placeholders', renamedPlaceholders(design, renames)),
    ...rewriteSubjectFields(design, follow('same form'), follow('no wider')),
    ...followSubjects(
      design,
      new Map([...renames].map(([name, after]) => [name, [after.map(({ text }) => text).join('.')]])),
    ),
    ...replaceItems(
      'notes',
      changedItems(design.notes, (note) => ({ ...note, on: renamedBranch(note.on, renames) })),
    ),
  ];
  return { title, steps };
}

/**
 * Returns what rewrites a pattern, so that it matches the renamed subjects under their new names. It keeps its form,
 * unless it would then match further subjects. If it also matches subjects that are not renamed, it stays beside that.
 * With `no wider`, it then gains only the renamed subjects, and not a second branch.
 */
function follower(design: Design, renames: Renames): (how: 'same form' | 'no wider') => Rewrite {
  const placeholders = placeholdersByName(design.placeholders);
  const [before, after] = [new PatternIndex<string>(), new PatternIndex<string>()];
  const newName = (subject: string): string => nameOf(renames.get(subject)) ?? subject;
  for (const { subject } of design.subjects) {
    before.add(toPattern(subject), subject);
    after.add(toPattern(newName(subject)), subject);
  }
  /** An index of patterns cannot tell that `orders.returns.>` has nothing to do with `orders.{region}.paid`. */
  const meets = (pattern: string, subject: string): boolean => {
    const tokens = pattern.split('.');
    return tokensOf(subject).every((token, at) => {
      const [word = '>', placeholder] = [
        tokens[at],
        token.is === 'placeholder' ? placeholders.get(token.name) : undefined,
      ];
      return placeholder === undefined || word === '*' || word === '>' || placeholderAccepts(placeholder, word);
    });
  };
  return (how) => (pattern) => {
    const [tokens, plain] = [pattern.split('.'), plainOf(pattern)];
    const met = new Set([...before.colliding(plain)].filter((subject) => meets(plain, subject)));
    const stays = met.size === 0 || [...met].some((subject) => !renames.has(subject));
    const fitting = new Map<string, boolean>();
    const fits = (wide: string): boolean => {
      if (!fitting.has(wide))
        fitting.set(
          wide,
          [...after.colliding(plainOf(wide))].every((one) => met.has(one) || !meets(plainOf(wide), newName(one))),
        );
      return fitting.get(wide) === true;
    };
    const found = new Set(stays ? [pattern] : []);
    for (const subject of met) {
      const next = renames.get(subject);
      if (next === undefined) continue;
      const rename = { before: subject.split('.'), after: next };
      const [wide, exact] = [inSameForm(tokens, rename), exactly(tokens, rename)];
      if (stays && isSubset(plainOf(exact), plain)) continue;
      const mayBeWide = !(stays && how === 'no wider') && (/^[*>]/.test(pattern) || !/^[*>]/.test(wide));
      found.add(mayBeWide && isSubset(plainOf(exact), plainOf(wide)) && fits(wide) ? wide : exact);
    }
    return [...found];
  };
}

/** A pattern with `*` for each function of a transform's destination. */
function plainOf(pattern: string): string {
  return pattern.replaceAll(/\{\{[^{}]*\}\}|\$\d+/g, '*');
}

/** The new name, with the values that the pattern had for the subject's placeholders. */
function exactly(tokens: readonly string[], { before, after }: Rename): string {
  return after
    .map(({ text, from }) => {
      const own = tokens[from ?? -1] ?? '>';
      const isValue = tokenOf(before[from ?? -1] ?? '').is !== 'literal' && tokenOf(text).is !== 'literal';
      return isValue && own !== '>' ? own : toPattern(text);
    })
    .join('.');
}

/** Like `exactly`, but with the pattern's own wildcards. */
function inSameForm(tokens: readonly string[], rename: Rename): string {
  const tail = tokens.at(-1) === '>' ? tokens.length - 1 : Infinity;
  const written = exactly(tokens, rename)
    .split('.')
    .map((text, at) => (tokens[rename.after[at]?.from ?? -1] === '*' ? '*' : text));
  if (tail === Infinity) return written.join('.');
  return [...written.slice(0, rename.after.findLastIndex(({ from }) => from !== null && from < tail) + 1), '>'].join(
    '.',
  );
}

export const nameOf = (tokens: readonly RenamedToken[] | undefined): string | undefined =>
  tokens?.map(({ text }) => text).join('.');

/** For each token of the new name, finds the corresponding token of the old name. */
export function aligned(before: string, after: string): RenamedToken[] {
  const [old, next] = [before.split('.'), after.split('.')];
  const unused = new Set(old.keys());
  const take = (at: number | undefined): number | null => (at !== undefined && unused.delete(at) ? at : null);
  const same = next.map((text) => take([...unused].find((at) => old[at] === text)));
  const alike = next.map(
    (text, at) => same[at] ?? take([...unused].find((other) => tokenOf(old[other] ?? '').is === tokenOf(text).is)),
  );
  return next.map((text, at) => ({ text, from: alike[at] ?? take(at) }));
}

function renamedSubjects(design: Design, renames: Renames): Map<number, PlannedSubject | null> {
  const taken = new Set(design.subjects.flatMap(({ subject }) => (renames.has(subject) ? [] : [subject])));
  const found = new Map<number, PlannedSubject | null>();
  for (const [at, item] of design.subjects.entries()) {
    const after = renames.get(item.subject);
    if (after === undefined) continue;
    const subject = after.map((token) => token.text).join('.');
    // If two subjects get the same name, keep the first and remove the other.
    found.set(at, taken.has(subject) ? null : { ...item, subject });
    taken.add(subject);
  }
  return found;
}

/** Renames each placeholder whose old name no subject uses any more. */
function renamedPlaceholders(design: Design, renames: Renames): Map<number, Placeholder[]> {
  const names = new Map<string, string>();
  for (const [subject, after] of renames) {
    const before = subject.split('.');
    for (const { text, from } of after) {
      const [old, next] = [tokenOf(before[from ?? -1] ?? ''), tokenOf(text)];
      if (old.is === 'placeholder' && next.is === 'placeholder' && old.name !== next.name)
        names.set(old.name, next.name);
    }
  }
  if (names.size === 0) return new Map();
  const used = new Set(design.subjects.flatMap(({ subject }) => (renames.has(subject) ? [] : subject.split('.'))));
  const known = new Set(design.placeholders.map((placeholder) => placeholder.name));
  return new Map(
    design.placeholders.flatMap((placeholder, at) => {
      const name = names.get(placeholder.name);
      if (name === undefined) return [];
      const next = known.has(name) ? [] : [{ ...placeholder, name }];
      known.add(name);
      return [[at, used.has(`{${placeholder.name}}`) ? [placeholder, ...next] : next]];
    }),
  );
}

function renamedBranch(on: string, renames: Renames): string {
  const depth = on.split('.').length;
  for (const [subject, after] of renames) {
    if (on !== '' && isInBranch(subject, on)) {
      const last = after.findLastIndex(({ from }) => from !== null && from < depth);
      return after
        .slice(0, last + 1)
        .map((token) => token.text)
        .join('.');
    }
  }
  return on;
}
