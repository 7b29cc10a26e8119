import { accountOf, describeEntry, hasGaps, notesOf } from '../account.ts';
import type { ImportedDesign } from '../imported-design.ts';
import { importDesign } from '../index.ts';

/** Imports a text, and throws if the import fails. `notes` in the result holds the texts of the import's remarks. */
export function read(text: string, name = 'file'): ImportedDesign & { notes: string[] } {
  const { imported, fault } = importDesign(text, name);
  if (imported === null) throw new Error(`${fault}\n${text}`);
  return { ...imported, notes: notesOf(imported) };
}

/** What the import of a text assumed or left out, one entry in each line. */
export function gapsOf(text: string): string {
  return accountOf(read(text))
    .filter((entry) => hasGaps([entry]))
    .map(describeEntry)
    .join('\n');
}
