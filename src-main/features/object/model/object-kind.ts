import { advice, type BucketKind } from '#features/bucket/model/bucket-kind.ts';
import { newObjectBucketDraft, objectStreamConfig, type ObjectBucketDraft } from './object-bucket.ts';

/** Describes object stores (ADR-20). Except for `bucket`, each option is named after the stream field that it sets. */
export const objectKind: BucketKind<ObjectBucketDraft> = {
  prefix: 'OBJ_',
  fresh: newObjectBucketDraft(),
  streamOf: objectStreamConfig,
  options: {
    bucket: { label: 'Name', fields: ['name'] },
    description: { label: 'Description', fields: ['description'] },
    storage: { label: 'Storage', fields: ['storage'] },
    num_replicas: { label: 'Replicas', fields: ['num_replicas'] },
    max_bytes: { label: 'Maximum size', fields: ['max_bytes'] },
    max_age: {
      label: 'Delete objects after',
      fields: ['max_age'],
      loses: () => 'The bucket deletes older objects at once, even during a download.',
    },
    compression: { label: 'Compression on disk', fields: ['compression'] },
    placement: { label: 'Server tags', fields: ['placement'] },
    metadata: { label: 'Metadata', fields: ['metadata'] },
  },
  *check({ storage, max_bytes, max_age }) {
    if (storage === 'memory') yield advice('storage', 'You lose the objects if all servers with a replica restart.');
    if (max_bytes > 0)
      yield advice(
        'max_bytes',
        'Each server with a replica reserves this much storage. A full bucket refuses uploads (10077).',
      );
    if (max_age > 0) yield advice('max_age', 'The bucket deletes objects of this age, even during a download.');
  },
};
