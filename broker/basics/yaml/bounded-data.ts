import { isNode, visit, type Document } from 'yaml';
import { dataOf } from './document-data.ts';
import type { MakeScalar } from './spelling.ts';

/** The maximum nesting depth. A deeper file is a mistake or an attack. */
export const MAX_DEPTH = 100;
/** Aliases can multiply the size of the data. */
const MAX_ALIASES = 1_000;

/**
 * Converts a document to plain objects and arrays. A map can have any key, even `__proto__`.
 *
 * @throws if the data is too deep, or has too many aliases
 */
export function boundedDataOf(document: Document, scalar: MakeScalar | null): unknown {
  return fromMaps(dataOf(document, { scalar, mapAsMap: true, maxAliasCount: MAX_ALIASES }), 0);
}

/**
 * Returns the offset of the first bracket that is nested deeper than `MAX_DEPTH`; `null` if there is none. Very deep
 * nesting would exhaust the parser's stack.
 */
export function findDeepBracket(text: string): number | null {
  let depth = 0;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === 91 || code === 123) depth += 1;
    else if ((code === 93 || code === 125) && depth > 0) depth -= 1;
    if (depth > MAX_DEPTH) return at;
  }
  return null;
}

/** Returns the offset of the first alias that is inside its own anchor; `null` if there is none. */
export function findAliasCycle(document: Document): number | null {
  let found: number | null = null;
  visit(document, {
    Alias(_key, alias, path) {
      const inside = path.some((node) => isNode(node) && 'anchor' in node && node.anchor === alias.source);
      if (!inside) return undefined;
      found = alias.range?.[0] ?? 0;
      return visit.BREAK;
    },
  });
  return found;
}

function fromMaps(value: unknown, depth: number): unknown {
  if (depth > MAX_DEPTH) throw new Error(`more than ${MAX_DEPTH} levels`);
  if (Array.isArray(value) || value instanceof Set) return [...value].map((item) => fromMaps(item, depth + 1));
  if (!(value instanceof Map)) return value instanceof Date ? value.toISOString() : value;
  const into: Record<string, unknown> = {};
  for (const [key, inner] of value)
    put(into, typeof key === 'object' && key !== null ? JSON.stringify(key) : String(key), fromMaps(inner, depth + 1));
  return into;
}

/** Sets a property, also if its name is `__proto__`. */
export function put(into: Record<string, unknown>, key: string, value: unknown): void {
  if (key === '__proto__') {
    Object.defineProperty(into, key, { value, enumerable: true, configurable: true, writable: true });
  } else into[key] = value;
}
