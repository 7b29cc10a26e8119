import { tokenOf } from '#basics/subject/tokens.ts';
import type { Design, Placeholder, PlannedSubject } from '../document.ts';
import { followSubjects } from '../flow/edit-handlers.ts';
import { PatternIndex } from '../match/pattern-index.ts';
import { toPattern } from '../tokens.ts';
import { isInBranch } from '../tree/token-tree.ts';
import { replaceItems, type Change, type EditStep } from './change.ts';
import { changedItems, rewriteSubjectFields } from './subject-fields.ts';

/** A token of a renamed subject, and its index in the old subject; `null` if the token is new. */
export interface RenamedToken {
  text: string;
  from: number | null;
}

interface Rename {
  before: readonly string[];
  after: readonly RenamedToken[];
}

/**
 * Renames subjects, and everything that names them: subject fields, placeholders and notes.
 * Afterwards each pattern matches the same subjects of the plan as before.
 */
export function renameSubjects(
  design: Design,
  renames: ReadonlyMap<string, readonly RenamedToken[]>,
  title: string,
): Change {
  const changed = new PatternIndex<Rename>();
  const same = new PatternIndex<boolean>();
  for (const { subject } of design.subjects) {
    const after = renames.get(subject);
    if (after === undefined) same.add(toPattern(subject), true);
    else changed.add(toPattern(subject), { before: subject.split('.'), after });
  }
  const steps: EditStep[] = [
    ...replaceItems('subjects', renamedSubjects(design, renames)),
    ...replaceItems('placeholders', renamedPlaceholders(design, renames)),
    ...rewriteSubjectFields(design, (pattern) => follow(pattern, changed, same)),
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
 * Rewrites a pattern so that it matches the renamed subjects under their new names. If the old pattern also matches
 * subjects that are not renamed, the result includes the old pattern too.
 */
function follow(pattern: string, changed: PatternIndex<Rename>, same: PatternIndex<boolean>): string[] {
  const plain = pattern.replaceAll(/\{\{[^{}]*\}\}|\$\d+/g, '*');
  const tokens = pattern.split('.');
  const found = new Set([...changed.colliding(plain)].map((rename) => renamed(tokens, rename)));
  if (found.size === 0 || same.hasColliding(plain)) found.add(pattern);
  return [...found];
}

/**
 * Rewrites a pattern for one renamed subject.
 *
 * @param tokens the tokens of a pattern that matches the subject's old name
 */
function renamed(tokens: readonly string[], { before, after }: Rename): string {
  const tail = tokens.at(-1) === '>' ? tokens.length - 1 : Infinity;
  const written = ({ text, from }: RenamedToken): string => {
    if (from === null) return toPattern(text);
    if (from >= tail) return tokenOf(text).is === 'literal' ? text : '*';
    const own = tokens[from] ?? text;
    const isWord = tokenOf(before[from] ?? '').is === 'literal' && !/^(?:\*|\{\{.*|\$\d+)$/.test(own);
    return isWord ? text : own;
  };
  if (tail === Infinity) return after.map(written).join('.');
  // The pattern ends with `>`, so everything after its last explicit token stays `>`.
  const last = after.findLastIndex(({ from }) => from !== null && from < tail);
  return [...after.slice(0, last + 1).map(written), '>'].join('.');
}

function renamedSubjects(
  design: Design,
  renames: ReadonlyMap<string, readonly RenamedToken[]>,
): Map<number, PlannedSubject | null> {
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
function renamedPlaceholders(
  design: Design,
  renames: ReadonlyMap<string, readonly RenamedToken[]>,
): Map<number, Placeholder[]> {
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

function renamedBranch(on: string, renames: ReadonlyMap<string, readonly RenamedToken[]>): string {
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
