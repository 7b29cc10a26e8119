import { z } from 'zod';
import { isMap, isScalar, isSeq } from '#basics/yaml/syntax-tree.ts';
import { schemasAt } from './unknown-fields.ts';

/**
 * Finds `TRUE`, `False`, `NULL` and the like in a field that takes any value, such as a body or a variable.
 * Only the user knows whether that is meant as a text.
 */
export function respelledWords(
  node: unknown,
  schema: z.ZodType,
  path: PropertyKey[] = [],
): { path: PropertyKey[]; text: string }[] {
  if (isSeq(node)) return node.items.flatMap((item, at) => respelledWords(item, schema, [...path, at]));
  if (isMap(node)) return node.items.flatMap(({ key, value }) => respelledWords(value, schema, [...path, String(key)]));
  if (!isScalar(node) || (typeof node.value !== 'boolean' && node.value !== null)) return [];
  const [written, read] = [node.source ?? '', String(node.value)];
  if (!/^[A-Z]/.test(written) || !schemasAt(schema, path).some((one) => one instanceof z.ZodUnknown)) return [];
  return [{ path, text: `YAML reads ${written} as ${read}. Put it in quotes to keep its letters, or write ${read}` }];
}
