import type { ImportedDesign } from '../imported-design.ts';
import { importDesign } from '../index.ts';
import { accountOf, describeEntry, hasGaps, notesOf, wordedLines } from '../remarks/account.ts';
import type { RemarkCode } from '../remarks/remark.ts';
import { sentenceOf, wordingOf } from '../remarks/sentence.ts';
import { GRAVITIES } from '../remarks/wording.ts';

/** The remarks that every file of a kind gets. They must not stand in for one about a line. */
const OF_EVERY_FILE = new Set<RemarkCode>(['not-parsed', 'by-keys']);

/**
 * Words the remarks and the reasons of an import, so that a test can read them as a user does. `account` is the report
 * here. Code that takes an import needs `importOf`.
 */
export function worded(imported: ImportedDesign) {
  return {
    ...imported,
    remarks: imported.remarks.map((one) => ({
      ...one,
      kind: GRAVITIES[wordingOf(one).gravity],
      text: sentenceOf(one),
    })),
    lines: wordedLines(imported.lines),
    notes: notesOf(imported),
    account: accountOf(imported),
  };
}

/** Imports a text, and throws if the import fails. */
export function importOf(text: string, name = 'file'): ImportedDesign {
  const { imported, fault } = importDesign(text, name);
  if (imported === null) throw new Error(`${fault}\n${text}`);
  return { ...imported, remarks: imported.remarks.filter(({ code }) => !OF_EVERY_FILE.has(code)) };
}

/** Imports a text as `worded` gives it. */
export function read(text: string, name = 'file'): ReturnType<typeof worded> {
  return worded(importOf(text, name));
}

/** What the import of a text assumed or left out, one entry in each line. */
export function gapsOf(text: string): string {
  return read(text)
    .account.filter((entry) => hasGaps([entry]))
    .map(describeEntry)
    .join('\n');
}
