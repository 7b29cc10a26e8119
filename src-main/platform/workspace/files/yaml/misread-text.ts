import { isScalar, visit, type Document } from 'yaml';

/**
 * Finds unquoted text that YAML reads as syntax, so that part of the value is lost. There are two cases: a leading word
 * with `!` becomes a tag, and a comma inside `{ }` starts the next field.
 */
export function misreadText(document: Document.Parsed): { offset: number; text: string }[] {
  const found = document.warnings
    .filter(({ code }) => code === 'TAG_RESOLVE_FAILED')
    .map(({ pos }) => ({ offset: pos[0], text: `YAML drops a first word that begins with “!”. ${QUOTE}` }));
  visit(document, {
    Map(_, { flow, items }) {
      // A field without a colon has no value node. One with a colon and no value has an empty scalar.
      for (const { key, value } of flow ? items.slice(1) : [])
        if (value === null && isScalar(key))
          found.push({
            offset: key.range?.[0] ?? 0,
            text: `The comma ends the value, so ${key.source} is read as a field of its own. ${QUOTE}`,
          });
    },
  });
  return found;
}

const QUOTE = 'Put the whole value in quotes';
