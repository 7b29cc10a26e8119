import { isMap, isScalar } from '#basics/yaml/syntax-tree.ts';
import { parseSyntax } from '#platform/workspace/files/yaml/read-yaml-file.ts';

/**
 * Returns the top-level fields of a YAML text. A field whose value is not a scalar maps to `undefined`. Returns `null`
 * if the text is not a valid YAML map.
 */
export function topFields(text: string): ReadonlyMap<string, unknown> | null {
  const syntax = parseSyntax(text);
  if ('problems' in syntax || syntax.document.errors.length > 0 || !isMap(syntax.document.contents)) return null;
  const valueOf = (node: unknown): unknown => (isScalar(node) ? node.value : undefined);
  return new Map(syntax.document.contents.items.map(({ key, value }) => [String(valueOf(key)), valueOf(value)]));
}

/**
 * Whether a YAML text has the top-level field `jetlab: <kind>`. Also true for invalid YAML that contains `jetlab:
 * <kind>` anywhere, so that its errors are reported later.
 */
export function isOfKind(kind: 'request' | 'mock', text: string): boolean {
  if (!new RegExp(String.raw`jetlab["']?\s*:\s*["']?${kind}\b`, 'i').test(text)) return false;
  const fields = topFields(text);
  const isField = ([name, value]: [string, unknown]) => `${name}:${String(value)}`.toLowerCase() === `jetlab:${kind}`;
  return fields === null || [...fields].some(isField);
}
