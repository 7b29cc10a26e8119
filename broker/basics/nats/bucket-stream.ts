import type { StreamConfig } from './stream-config/schema.ts';

/**
 * Whether the name shows that a stream backs a key-value bucket or an object store (ADR-8, ADR-20). Users should not
 * write to such a stream directly.
 */
export function isBucketStream(stream: string): boolean {
  return /^(?:KV|OBJ)_/.test(stream);
}

type Routing = Pick<StreamConfig, 'name' | 'subjects' | 'sources' | 'subject_transform'>;

/** The kind of bucket that a stream backs; `null` for any other stream, also one that only has such a name. */
export function bucketKindOf({
  name,
  subjects,
  sources,
  subject_transform: transform,
}: Routing): 'kv' | 'object' | null {
  if (!isBucketStream(name)) return null;
  const [kind, prefix] = name.startsWith('KV_') ? (['kv', '$KV.'] as const) : (['object', '$O.'] as const);
  // A copy or a transform can store keys and chunks whatever the stream listens on.
  if (!subjects?.length || sources?.length || transform) return kind;
  return subjects.some((subject) => subject.startsWith(prefix)) ? kind : null;
}

/** Like `isBucketStream`, but also looks at the subjects. */
export const backsBucket = (config: Routing): boolean => bucketKindOf(config) !== null;
