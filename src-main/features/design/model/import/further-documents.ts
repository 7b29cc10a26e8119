import { fields } from './imported-design.ts';
import { leftOut, type Remark } from './remark.ts';
import type { ImportSource } from './source.ts';

/** Reports the documents after the first as left out, for an importer that reads only the first. */
export function furtherDocuments({ documents, lineOf }: ImportSource): Remark[] {
  return documents.slice(1).flatMap((document, at) => {
    if (document === null || document === undefined) return [];
    const line = lineOf(document, Object.keys(fields(document))[0] ?? 0);
    return leftOut(`Jetlab reads only the first document of the file. Import document ${at + 2} by itself.`, line);
  });
}
