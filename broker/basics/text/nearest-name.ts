/** Returns the known name that `name` is probably a misspelling of; `null` if none is near. */
export function nearestName(name: string, known: readonly string[]): string | null {
  const plain = (text: string): string => text.toLowerCase().replaceAll(/[-_ ]/g, '');
  const near = known
    .map((other) => ({ other, edits: editsBetween(plain(name), plain(other)) }))
    .filter(({ other, edits }) => edits <= (other.length <= 4 ? 1 : 2));
  return near.toSorted((a, b) => a.edits - b.edits)[0]?.other ?? null;
}

/** The words that follow a sentence about an unknown name; empty if no known name is near. */
export function hintAt(nearest: string | null): string {
  return nearest === null ? '' : `. The nearest known name is ${nearest}`;
}

/**
 * The edit distance: how many letters must be added, removed, changed or swapped with their neighbour to turn `a` into
 * `b`. `Infinity` if the lengths differ by more than 2.
 */
function editsBetween(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > 2) return Infinity;
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  const at = (i: number, j: number): number => rows[i]?.[j] ?? Infinity;
  for (let i = 1; i <= a.length; i += 1) {
    const row = [i];
    rows.push(row);
    for (let j = 1; j <= b.length; j += 1) {
      const swapped = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? at(i - 2, j - 2) + 1 : Infinity;
      row.push(Math.min(at(i - 1, j) + 1, at(i, j - 1) + 1, at(i - 1, j - 1) + Number(a[i - 1] !== b[j - 1]), swapped));
    }
  }
  return at(a.length, b.length);
}
