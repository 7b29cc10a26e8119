export type Pair = readonly [key: string, value: string];

/** Whether this metadata key is one that the server adds. Such entries are neither shown nor edited. */
const isServers = (key: string) => key.startsWith('_nats.');

/** Converts metadata to rows of name and value. Leaves out the entries that the server adds (`_nats.*`). */
export function pairsOf(value: unknown): Pair[] {
  return Object.entries(asObject(value)).flatMap(([key, text]): Pair[] =>
    isServers(key) ? [] : [[key, typeof text === 'string' ? text : JSON.stringify(text)]],
  );
}

/**
 * Converts the form's rows to metadata, and carries over the server's `_nats.*` entries from `old`. Rows without a name
 * are skipped. If a name occurs twice, the later row wins. Returns `undefined` if there are no entries.
 */
export function metadataOf(pairs: readonly Pair[], old: unknown): Record<string, unknown> | undefined {
  const kept = Object.entries(asObject(old)).filter(([key]) => isServers(key));
  const entries = [...kept, ...pairs.filter(([key]) => key !== '')];
  return entries.length > 0 ? Object.fromEntries(entries) : undefined;
}

function asObject(value: unknown): object {
  return typeof value === 'object' && value !== null ? value : {};
}
