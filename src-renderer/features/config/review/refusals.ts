import type { FormProblem } from '../problem.ts';
import type { ChangeNote } from './ChangeTable.tsx';

interface Change {
  field: string;
  refused?: string;
  code?: number;
  moves?: string;
  note?: string;
}

/**
 * Takes the changes of an edit. Returns a note per field for the review table, and a form error for each change that
 * the server would refuse.
 */
export function refusalsOf(changes: readonly Change[]): { notes: Record<string, ChangeNote>; refusals: FormProblem[] } {
  return {
    notes: Object.fromEntries(
      changes.map(({ field, refused, code, moves, note }) => [
        field,
        { refused: refused === undefined || code === undefined ? refused : `${refused} (${code})`, moves, note },
      ]),
    ),
    refusals: changes.flatMap(({ field, refused, code }) =>
      refused === undefined ? [] : [{ field, severity: 'error' as const, code, text: refused }],
    ),
  };
}
