import { fields } from '../imported-design.ts';
import { remark, type Remark } from '../remarks/remark.ts';
import type { ImportSource } from './source.ts';

/** Reports the documents after the first as left out, for an importer that reads only the first. */
export function furtherDocuments({ documents, lineOf }: ImportSource): Remark[] {
  return documents.slice(1).flatMap((document, at) => {
    if (document === null || document === undefined) return [];
    const line = lineOf(document, Object.keys(fields(document))[0] ?? 0);
    return remark('further-document', line, { number: at + 2 });
  });
}

/** Reports the documents that are only text, or lists of texts, for an importer that reads the keys of the others. */
export function plainDocuments({ documents }: ImportSource): Remark[] {
  const isPlain = (document: unknown): boolean => [document].flat().some((one) => typeof one === 'string');
  if (documents.every((document) => document === null || isPlain(document))) return [];
  return documents.flatMap((document, at) =>
    isPlain(document) ? remark('plain-document', null, { number: at + 1 }) : [],
  );
}
