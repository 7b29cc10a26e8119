import { isMap, isScalar } from 'yaml';
import { parseSyntax } from '#platform/workspace/files/yaml/read-yaml-file.ts';

/** The fields at the top of a YAML text, with their values if those are scalars; `null` if it is no valid map. */
export function topFields(text: string): ReadonlyMap<string, unknown> | null {
  const syntax = parseSyntax(text);
  if ('problems' in syntax || syntax.document.errors.length > 0 || !isMap(syntax.document.contents)) return null;
  const valueOf = (node: unknown): unknown => (isScalar(node) ? node.value : undefined);
  return new Map(syntax.document.contents.items.map(({ key, value }) => [String(valueOf(key)), valueOf(value)]));
}

/**
 * Whether a YAML text has the top-level field `jetlab: <kind>`. A text that cannot be parsed counts if it contains
 * these words anywhere, so that its errors are reported later.
 */
export function isOfKind(kind: 'request' | 'mock', text: string): boolean {
  if (!new RegExp(String.raw`jetlab["']?\s*:\s*["']?${kind}\b`, 'i').test(text)) return false;
  const fields = topFields(text);
  const isField = ([name, value]: [string, unknown]) => `${name}:${String(value)}`.toLowerCase() === `jetlab:${kind}`;
  return fields === null || [...fields].some(isField);
}
