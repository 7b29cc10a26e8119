import { useState } from 'react';
import type { BucketCheckContext } from '#features/bucket/model/bucket-kind.ts';
import type { KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { kvKind } from '#features/kv/model/kv-kind.ts';
import { useBucketForm } from '#renderer/features/bucket/index.ts';

/**
 * Holds the state of the form for a KV bucket: the bucket's options, and two choices that show or hide fields. `origin`
 * is whether the bucket has its own keys, is a mirror, or has sources. `republishes` is whether republishing is on.
 */
export function useKvForm(now: KvBucketDraft | null, checkContext: BucketCheckContext) {
  const [origin, setOrigin] = useState(originOf(now));
  const [republishes, setRepublishes] = useState(now?.republish != null);
  const form = useBucketForm(kvKind, {
    now,
    checkContext: checkContext,
    first: { replicas: Math.min(3, checkContext.servers) },
    shape: ({ mirror, sources, republish, placement, ...rest }) => ({
      ...rest,
      mirror: origin === 'mirror' ? (mirror ?? '') : null,
      sources: origin === 'sources' ? sources : [],
      republish: republishes ? (republish ?? { src: '', dest: '', headersOnly: false }) : null,
      placement: placement?.cluster || placement?.tags.length ? placement : null,
    }),
  });
  return { form, origin, setOrigin, republishes, setRepublishes, canMirror: now?.mirror !== null };
}

function originOf(now: KvBucketDraft | null): 'own' | 'mirror' | 'sources' {
  return now?.mirror != null ? 'mirror' : now?.sources.length ? 'sources' : 'own';
}
