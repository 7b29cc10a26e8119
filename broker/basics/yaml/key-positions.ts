import { isAlias, isMap, isScalar, isSeq, visit, type Document } from 'yaml';

/** For each parsed map or list, the offset in the source text at which each of its keys or items begins. */
export type KeyPositions = Map<object, Map<string | number, number>>;

/**
 * Returns the text offset of each key in YAML documents. A key that is reached through an alias or `<<` gets the offset
 * where it is written, under the anchor. `<<` itself gets the offset of its map.
 *
 * @param values the parsed value of each document, in the order of `documents`
 */
export function yamlPositions(documents: readonly Document[], values: readonly unknown[]): KeyPositions {
  const positions: KeyPositions = new Map();
  const anchors = new Map<string, unknown>();
  const targets = new Map<unknown, unknown>();
  const resolved = (node: unknown): unknown => (isAlias(node) ? targets.get(node) : node);
  const addKeys = (map: unknown, value: object, own: Map<string | number, number>): void => {
    if (!isMap(map)) return;
    const merged: unknown[] = [];
    for (const { key, value: inner } of map.items) {
      if (!isScalar(key)) continue;
      const name = String(key.value);
      if (typeof key.value === 'symbol') {
        if (!own.has('<<')) own.set('<<', map.range?.[0] ?? 0);
        merged.push(resolved(inner));
      } else if (!own.has(name)) {
        own.set(name, key.range?.[0] ?? 0);
        add(resolved(inner), (value as Record<string, unknown>)[name]);
      }
    }
    for (const other of merged.flatMap((node) => (isSeq(node) ? node.items : node)))
      addKeys(resolved(other), value, own);
  };
  const add = (node: unknown, value: unknown): void => {
    if (value === null || typeof value !== 'object') return;
    const own = new Map<string | number, number>();
    positions.set(value, own);
    addKeys(node, value, own);
    for (const [at, item] of (isSeq(node) ? node.items : []).entries()) {
      own.set(at, (item as { range?: [number] }).range?.[0] ?? 0);
      add(resolved(item), (value as unknown[])[at]);
    }
  };
  for (const [at, document] of documents.entries()) {
    visit(document, {
      Node(_, node) {
        if (isAlias(node)) targets.set(node, anchors.get(node.source));
        else if (node.anchor !== undefined) anchors.set(node.anchor, node);
      },
    });
    add(document.contents, values[at]);
  }
  return positions;
}

/** Like `yamlPositions`, for a valid JSON text. */
export function jsonPositions(text: string, root: unknown): KeyPositions {
  const positions: KeyPositions = new Map();
  const open: { value: unknown; own: Map<string | number, number>; key: string | number | null }[] = [];
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+/g)) {
    const around = open.at(-1);
    if (token === '}' || token === ']') open.pop();
    else if (token === ',') {
      if (around) around.key = typeof around.key === 'number' ? around.key + 1 : null;
    } else if (around?.key === null) {
      around.key = JSON.parse(token) as string;
      around.own.set(around.key, index);
    } else if (token !== ':') {
      if (typeof around?.key === 'number') around.own.set(around.key, index);
      if (token !== '{' && token !== '[') continue;
      const holder = around?.value as Record<string | number, unknown> | undefined;
      const value = around === undefined ? root : holder?.[around.key ?? ''];
      const own = new Map<string | number, number>();
      if (value !== null && typeof value === 'object') positions.set(value, own);
      open.push({ value, own, key: token === '[' ? 0 : null });
    }
  }
  return positions;
}
