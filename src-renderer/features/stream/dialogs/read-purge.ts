import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import type { Purge } from '#features/stream/model/stream.ts';

/** The fields of the purge dialog as typed. */
export interface PurgeDraft {
  what: 'all' | 'subject' | 'before' | 'keep';
  subject: string;
  before: string;
  keep: string;
}

export const emptyPurge: PurgeDraft = { what: 'all', subject: '', before: '', keep: '' };

export type ReadPurge = { purge: Purge } | { field: 'subject' | 'before' | 'keep'; error: string };

/** Converts the form to a purge request, or returns what is wrong with the form. */
export function readPurge(draft: PurgeDraft): ReadPurge {
  const subject = draft.subject.trim();
  if (draft.what === 'subject' || subject !== '') {
    const [problem] = checkSubject(subject);
    if (problem) return { field: 'subject', error: describeSubjectProblem(problem) };
  }
  const scope: Purge = subject === '' ? {} : { subject };
  switch (draft.what) {
    case 'all':
      return { purge: {} };
    case 'subject':
      return { purge: scope };
    case 'before': {
      const before = whole(draft.before, 1);
      return before === null
        ? { field: 'before', error: `“${draft.before}” is not a valid sequence. Enter a whole number, 1 or higher.` }
        : // Add one, because the dialog includes the typed sequence while the server's limit excludes it.
          { purge: { ...scope, before: before + 1 } };
    }
    case 'keep': {
      const keep = whole(draft.keep, 1);
      return keep === null
        ? { field: 'keep', error: `“${draft.keep}” is not a valid number. Enter a whole number, 1 or higher.` }
        : { purge: { ...scope, keep } };
    }
  }
}

/** The purge as a command of the nats CLI. */
export function purgeCommand(stream: string, { subject, before, keep }: Purge): string {
  return [
    `nats stream purge ${shellWord(stream)}`,
    ...(subject === undefined ? [] : [`--subject ${shellWord(subject)}`]),
    ...(before === undefined ? [] : [`--seq ${before}`]),
    ...(keep === undefined ? [] : [`--keep ${keep}`]),
    '--force',
  ].join(' ');
}

function whole(text: string, min: number): number | null {
  const value = Number(text.replace(/[,\s]/g, ''));
  return text.trim() !== '' && Number.isSafeInteger(value) && value >= min ? value : null;
}
