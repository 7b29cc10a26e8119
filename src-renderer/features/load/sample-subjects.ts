import { subjectsCollide } from '#basics/subject/subject.ts';

/** Sample tokens that replace wildcards. A subject's first wildcard uses the first list, and so on. */
const samples = [
  ['eu', 'us', 'ap'],
  ['created', 'paid', 'shipped'],
  ['a', 'b', 'c'],
];
const MAX_SUBJECTS = 9;

/**
 * Literal subjects that a stream captures: its own subjects, with sample tokens instead of wildcards.
 * `orders.>` gives `orders.eu.created`, `orders.eu.paid`, …
 */
export function sampleSubjects(subjects: readonly string[]): string[] {
  const perSubject = Math.max(1, Math.floor(MAX_SUBJECTS / Math.max(1, subjects.length)));
  const all = subjects.flatMap((subject) => filled(subject).slice(0, perSubject));
  return [...new Set(all)].slice(0, MAX_SUBJECTS);
}

/** Returns the subjects in `wanted` that match none of the stream's subjects in `captured`. */
export function notCaptured(wanted: readonly string[], captured: readonly string[]): string[] {
  return wanted.filter((subject) => !captured.some((pattern) => subjectsCollide(subject, pattern)));
}

function filled(subject: string): string[] {
  let wildcards = 0;
  return subject.split('.').reduce<string[]>(
    (heads, token) => {
      const choices = token === '*' ? pool(wildcards++) : token === '>' ? tail(wildcards++) : [token];
      return heads.flatMap((head) => choices.map((choice) => (head === '' ? choice : `${head}.${choice}`)));
    },
    [''],
  );
}

function pool(index: number): readonly string[] {
  return samples[Math.min(index, samples.length - 1)] ?? [];
}

/** Returns sample replacements for `>`: two tokens if it is the subject's first wildcard, otherwise one. */
function tail(index: number): readonly string[] {
  if (index > 0) return pool(index);
  return pool(0).flatMap((first) => pool(1).map((second) => `${first}.${second}`));
}
