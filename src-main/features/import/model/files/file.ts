import { fileText } from '#basics/text/file-text.ts';
import { catalogPage, faultOfPage, importCatalog } from '../formats/event-catalog/event-catalog.ts';
import type { ChosenColumns } from '../formats/table/column-uses.ts';
import { missingPart } from '../imported-design.ts';
import { importDesign, type ImportResult } from '../index.ts';
import { remark } from '../remarks/remark.ts';
import { binaryKind, isZip, tooLarge } from '../source/other-kinds.ts';
import type { Surroundings } from '../source/source.ts';
import { MAX_BYTES, type GivenFile } from './given-file.ts';

/** Imports one file by its bytes: a spreadsheet, a page of an EventCatalog, or a text. */
export async function importFile(
  { path, bytes }: GivenFile,
  name: string,
  only: string | null,
  columns: ChosenColumns = {},
  around?: Surroundings,
): Promise<ImportResult> {
  if (bytes === null) return { imported: null, fault: tooLarge(path, MAX_BYTES) };
  if (isZip(bytes)) {
    const { importSpreadsheet } = await import('../formats/table/spreadsheet.ts');
    return importSpreadsheet(bytes, name, only, columns);
  }
  const binary = binaryKind(bytes);
  if (binary !== null) return { imported: null, fault: binary };
  const text = fileText(path, bytes);
  const page = catalogPage(path, text);
  if (page !== null && only !== null) return { imported: null, fault: missingPart(only, []) };
  if (page !== null)
    return { imported: { remarks: [], lines: [], parts: [], ...importCatalog([page], name) }, fault: null };
  const read = importDesign(text, name, only, columns, around);
  const ofPage = /\.mdx?$/.test(path) ? faultOfPage(path, text) : null;
  if (read.imported === null) return ofPage === null ? read : { imported: null, fault: ofPage };
  if (ofPage === null) return read;
  return {
    ...read,
    imported: {
      ...read.imported,
      remarks: [...read.imported.remarks, remark('file-refused', null, { fault: ofPage })],
    },
  };
}
