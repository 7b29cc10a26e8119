import { BY_KEYS } from '../formats/named-values/named-values.ts';
import { NOT_PARSED } from '../formats/source-code/source-code.ts';
import type { ImportedDesign } from '../imported-design.ts';
import { importDesign } from '../index.ts';
import { accountOf, describeEntry, hasGaps, notesOf } from '../remarks/account.ts';

/**
 * Imports a text, and throws if the import fails. `notes` in the result holds the texts of the import's remarks. The
 * remarks that every file of a kind gets are removed, so that they cannot stand in for one about a line.
 */
export function read(text: string, name = 'file'): ImportedDesign & { notes: string[] } {
  const { imported, fault } = importDesign(text, name);
  if (imported === null) throw new Error(`${fault}\n${text}`);
  const remarks = imported.remarks.filter((remark) => remark.text !== NOT_PARSED && remark.text !== BY_KEYS);
  return { ...imported, remarks, notes: notesOf({ remarks }) };
}

/** What the import of a text assumed or left out, one entry in each line. */
export function gapsOf(text: string): string {
  return accountOf(read(text))
    .filter((entry) => hasGaps([entry]))
    .map(describeEntry)
    .join('\n');
}
