/** Keeps only the first of the items whose texts differ in nothing but numbers. */
export function firstOfEachKind<T>(items: readonly T[], textOf: (item: T) => string): T[] {
  const kinds = Map.groupBy(items, (item) => textOf(item).replaceAll(/\d/g, ''));
  return [...kinds.values()].flatMap((same) => same.slice(0, 1));
}
