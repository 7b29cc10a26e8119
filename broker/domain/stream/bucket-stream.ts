/**
 * Whether the name shows that a stream backs a key-value bucket or an object store (ADR-8, ADR-20). Users should not
 * write to such a stream directly.
 */
export function isBucketStream(stream: string): boolean {
  return /^(?:KV|OBJ)_/.test(stream);
}

/** The kind of bucket that a stream backs; `null` for any other stream, also one that only has such a name. */
export function bucketKindOf({
  name,
  subjects,
}: {
  name: string;
  subjects?: readonly string[] | null | undefined;
}): 'kv' | 'object' | null {
  if (!isBucketStream(name)) return null;
  const [kind, prefix] = name.startsWith('KV_') ? (['kv', '$KV.'] as const) : (['object', '$O.'] as const);
  // A mirror has no subjects.
  return !subjects?.length || subjects.some((subject) => subject.startsWith(prefix)) ? kind : null;
}

/** Like `isBucketStream`, but also looks at the subjects. */
export const backsBucket = (config: Parameters<typeof bucketKindOf>[0]): boolean => bucketKindOf(config) !== null;
