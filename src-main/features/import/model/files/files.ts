import { lossyText } from '#basics/text/file-text.ts';
import { isDeclaredDesign } from '../formats/design/design-text.ts';
import type { ChosenColumns } from '../formats/table/column-uses.ts';
import { importDesign, isDesignText, type ImportResult } from '../index.ts';
import { reason } from '../remarks/remark.ts';
import { formatWhy, wordingOf } from '../remarks/sentence.ts';
import { GRAVITIES } from '../remarks/wording.ts';
import { binaryKind, isZip } from '../source/other-kinds.ts';
import { ImportSource } from '../source/source.ts';
import { importFile } from './file.ts';
import { importFolder, leftOutLine } from './folder.ts';
import { MAX_FILES, type GivenFile } from './given-file.ts';

/**
 * Imports a design from a file of any kind, or from all files of a folder, such as a Terraform module or a backup of
 * the `nats` command.
 *
 * @param name the name of the design if the files have none
 * @param only import only this account, sheet or file
 * @param columns the meanings that the user chose for the columns of tables
 */
export async function importFiles(
  files: readonly GivenFile[],
  name: string,
  only: string | null,
  columns: ChosenColumns = {},
): Promise<ImportResult> {
  if (files.length > MAX_FILES)
    return { imported: null, fault: `The folder has more than ${MAX_FILES} files. Choose a folder in it.` };
  const readable = files.filter(({ skipped }) => skipped === undefined);
  const skippedLines = files.flatMap(({ path, skipped }) =>
    skipped ? [leftOutLine(path, reason(`skipped-${skipped}`))] : [],
  );
  const [first] = readable;
  if (first === undefined) {
    const [line] = skippedLines;
    return {
      imported: null,
      fault: line ? `${line.found} is left out. ${formatWhy(line.why)}` : 'The folder is empty.',
    };
  }
  const read = await (readable.length === 1
    ? importFile(first, name, only === first.path ? null : only, columns)
    : importFolder(readable, name, only, columns));
  if (read.imported === null || only !== null) return read;
  return { ...read, imported: { ...read.imported, lines: [...read.imported.lines, ...skippedLines] } };
}

/** Whether the files are a single Jetlab design, which needs no import. The design can have errors. */
function isDesignFile([first, ...others]: readonly GivenFile[]): boolean {
  if (first?.bytes == null || others.length > 0 || isZip(first.bytes) || binaryKind(first.bytes) !== null) return false;
  return isDesignText(lossyText(first.bytes));
}

/** Whether the files are a design that opens without the account of an import, because Jetlab need not guess at it. */
export function opensAsDesign(files: readonly GivenFile[]): boolean {
  const [first] = files;
  if (first?.bytes == null || !isDesignFile(files)) return false;
  const text = lossyText(first.bytes);
  if (isDeclaredDesign(new ImportSource(text, ''))) return true;
  const { imported } = importDesign(text, '');
  // The editor itself shows the errors of a design.
  return imported === null || imported.remarks.every((one) => GRAVITIES[wordingOf(one).gravity] !== 'assumed');
}
