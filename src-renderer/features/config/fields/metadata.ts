export type Pair = readonly [key: string, value: string];

/** Whether this metadata key is one that the server adds. Such entries are neither shown nor edited. */
const isServers = (key: string) => key.startsWith('_nats.');

/** Entries of metadata as rows, without the server's own. */
export function pairsOf(value: unknown): Pair[] {
  return Object.entries(asObject(value)).flatMap(([key, text]): Pair[] =>
    isServers(key) ? [] : [[key, typeof text === 'string' ? text : JSON.stringify(text)]],
  );
}

/**
 * Converts rows to metadata. Skips rows without a name, lets the later of two equal names win, and keeps the server's
 * own entries of the old value. `undefined` when nothing is left.
 */
export function metadataOf(pairs: readonly Pair[], old: unknown): Record<string, unknown> | undefined {
  const kept = Object.entries(asObject(old)).filter(([key]) => isServers(key));
  const entries = [...kept, ...pairs.filter(([key]) => key !== '')];
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function asObject(value: unknown): object {
  return typeof value === 'object' && value !== null ? value : {};
}
