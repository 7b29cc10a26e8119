import { isAlias, isCollection, isMap, isScalar, isSeq, type Document } from '#basics/yaml/syntax-tree.ts';

type Path = readonly PropertyKey[];

/**
 * Returns a function that gives the paths at which the value at a path is in use, by itself or through aliases.
 *
 * @param ignored the fields that nothing reads. An alias inside them is a use only if another alias leads to it
 */
export function usesIn(document: Document.Parsed, ignored: readonly Path[]): (path: Path) => Path[] {
  let uses: Map<unknown, Path[]> | undefined;
  return (path) => (uses ??= usesByNode(document, ignored)).get(nodeAt(document, path)) ?? [];
}

function usesByNode(document: Document.Parsed, ignored: readonly Path[]): Map<unknown, Path[]> {
  const skipped = new Set(ignored.map((path) => JSON.stringify(path)));
  const uses = new Map<unknown, Path[]>();
  const walk = (node: unknown, path: Path): void => {
    if (node === null || skipped.has(JSON.stringify(path))) return;
    uses.set(node, [...(uses.get(node) ?? []), path]);
    if (isAlias(node)) walk(node.resolve(document), path);
    for (const [step, inner] of childrenOf(node)) walk(inner, [...path, step]);
  };
  walk(document.contents, []);
  return uses;
}

/** The node at a path, or the alias that the path leads through. */
function nodeAt(document: Document.Parsed, path: Path): unknown {
  return path.reduce<unknown>(
    (node, step) => (isCollection(node) ? childrenOf(node).find(([own]) => String(own) === String(step))?.[1] : node),
    document.contents,
  );
}

function childrenOf(node: unknown): [PropertyKey, unknown][] {
  if (isSeq(node)) return [...node.items.entries()];
  if (!isMap(node)) return [];
  return node.items.map(({ key, value }) => [String(isScalar(key) ? (key.source ?? key.value) : key), value]);
}
