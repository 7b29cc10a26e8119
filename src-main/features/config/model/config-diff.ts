/** The change of one field by an update. */
export interface FieldChange<Field extends string> {
  field: Field;
  from: unknown;
  to: unknown;
  /** Why the server refuses the change. */
  refused?: string;
  /** The server's error code for the refusal. */
  code?: number;
  /** Describes the side effect if the change copies or deletes messages, or changes a leader. */
  moves?: string;
  /** A hint, for example that the server accepts a value that has no effect. */
  note?: string;
}

/**
 * Whether two values of a field mean the same to the server. A missing value, `null`, an empty list and an empty object
 * are all equal.
 */
export function isSameValue(a: unknown, b: unknown): boolean {
  return JSON.stringify(normal(a)) === JSON.stringify(normal(b));
}

/** Like `isSameValue`, but inside an object `false` and 0 equal a missing field too, because the server omits them. */
export function isSameSetting(a: unknown, b: unknown): boolean {
  const [one, other] = [a, b].map((value): unknown =>
    JSON.parse(JSON.stringify(value ?? null, (key, inner: unknown) => (key === '' || inner ? inner : undefined))),
  );
  return isSameValue(one, other);
}

function normal(value: unknown): unknown {
  if (value === null || value === undefined) return null;
  if (Array.isArray(value)) return value.length === 0 ? null : value.map(normal);
  if (typeof value !== 'object') return value;
  const entries = Object.entries(value)
    .filter(([key, inner]) => !key.startsWith('_nats.') && normal(inner) !== null && inner !== '')
    .toSorted(([x], [y]) => (x < y ? -1 : 1))
    .map(([key, inner]) => [key, normal(inner)] as const);
  return entries.length === 0 ? null : entries;
}
