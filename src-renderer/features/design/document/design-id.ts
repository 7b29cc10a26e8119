/**
 * Derives a design's id, which is its file name, from a title: `Shop and fleet.yaml` -> `shop-and-fleet`. Never empty.
 */
export function idOf(title: string): string {
  const plain = title
    .replace(/\.(ya?ml|json)$/i, '')
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, '-')
    .replaceAll(/^-+|-+$/g, '');
  return plain.slice(0, 50).replace(/-+$/, '') || 'design';
}

/** Returns `wanted` if it is not taken, else the first free one of `wanted-2`, `wanted-3` and so on. */
export function freeId(wanted: string, taken: readonly string[]): string {
  if (!taken.includes(wanted)) return wanted;
  for (let i = 2; ; i++) if (!taken.includes(`${wanted}-${i}`)) return `${wanted}-${i}`;
}
