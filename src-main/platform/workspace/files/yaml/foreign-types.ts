import { isScalar, visit, type Document } from '#basics/yaml/syntax-tree.ts';

const COLLECTIONS = /:(?:set|omap|pairs)$/;

/** Finds the values whose YAML type does not exist in JSON, such as a timestamp or a set. */
export function foreignTypes(document: Document): { offset: number; text: string }[] {
  const found: { offset: number; text: string }[] = [];
  visit(document, {
    Value(_, node) {
      if (isScalar(node) ? node.value instanceof Date : COLLECTIONS.test(node.tag ?? ''))
        found.push({
          offset: node.range?.[0] ?? 0,
          text: 'JSON has no such type. Write a quoted text, a list or a map, without a tag',
        });
    },
  });
  return found;
}
