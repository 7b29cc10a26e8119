import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { checkStreamConfig, withStreamDefaults, type StreamConfig } from '#features/config/model/stream/index.ts';
import { kvDraftOf, newKvDraft, type KvBucketDraft } from '#features/kv/model/kv-config.ts';
import { kvKind } from '#features/kv/model/kv-kind.ts';
import { objectDraftOf, type ObjectBucketDraft } from '#features/object/model/object-bucket.ts';
import { objectKind } from '#features/object/model/object-kind.ts';
import { bucketChanges, updatedStream } from './bucket-changes.ts';
import type { BucketDraft, BucketKind } from './bucket-kind.ts';
import { checkBucket } from './check-bucket.ts';

/** Generates `usual` three times out of five, else one of `others`, so that many generated drafts are valid. */
const mostly = <const T>(usual: T, ...others: NoInfer<T>[]): fc.Arbitrary<T> =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(usual) }, { weight: 2, arbitrary: fc.constantFrom(...others) });

const description = mostly<string>('', 'of the fleet');
const age = mostly<number>(0, 50e6, 1e9, 30e9, 3_600e9);
const size = mostly<number>(-1, 1_024, 2_000_000, 1e9);
const storage = mostly<'file' | 'memory'>('file', 'memory');
const replicas = mostly<number>(3, 0, 1, 2, 4, 5, 6);
const metadata = mostly<Record<string, string>>({}, { team: 'blue' }, { flag: '', note: 'a=b' });
const places = [
  { cluster: '', tags: ['ssd'] },
  { cluster: 'east', tags: [] },
];

/** Generates random options for the key-value bucket `fleet`, including invalid ones. */
const kvDrafts: fc.Arbitrary<KvBucketDraft> = fc.record(
  {
    bucket: fc.constant('fleet'),
    description,
    storage,
    replicas,
    metadata,
    ttl: age,
    maxValueSize: size,
    maxBytes: size,
    compression: fc.boolean(),
    allowDirect: fc.boolean(),
    denyDelete: fc.boolean(),
    history: mostly<number>(1, 0, 5, 64, 65),
    markerTtl: mostly<number>(0, 500e6, 5e9, 60e9),
    mirror: mostly<string | null>(null, 'eu', 'fleet'),
    sources: mostly<KvBucketDraft['sources']>(
      [],
      [{ bucket: 'eu', filter: '' }],
      [{ bucket: 'fleet', filter: '' }],
      [
        { bucket: 'eu', filter: 'vehicle.*.>' },
        { bucket: 'us', filter: 'driver.>' },
      ],
    ),
    republish: mostly<KvBucketDraft['republish']>(
      null,
      { src: '$KV.fleet.>', dest: 'told.>', headersOnly: true },
      { src: '>', dest: '$KV.fleet.>', headersOnly: false },
    ),
    placement: mostly<KvBucketDraft['placement']>(null, ...places),
  },
  { noNullPrototype: true },
);

/** Generates random options for the object store `assets`, including invalid ones. */
const objectDrafts: fc.Arbitrary<ObjectBucketDraft> = fc.record(
  {
    bucket: fc.constant('assets'),
    description,
    storage,
    metadata,
    num_replicas: replicas,
    max_age: age,
    max_bytes: size,
    compression: fc.constantFrom('none', 's2'),
    placement: mostly<ObjectBucketDraft['placement']>({ cluster: '', tags: [] }, ...places),
  },
  { noNullPrototype: true },
);

const place = { servers: 5, buckets: ['eu'] };
const isError = ({ severity }: { severity: string }) => severity === 'error';

function properties<Draft extends BucketDraft>(
  kind: BucketKind<Draft>,
  drafts: fc.Arbitrary<Draft>,
  draftOf: (config: StreamConfig) => Draft | null,
): void {
  const sound = drafts.filter((draft) => !checkBucket(kind, draft, place).some(isError));

  test('an update gives a sound stream with the new options, and keeps what buckets do not have', async () => {
    const property = fc.property(sound, sound, (now, next) => {
      fc.pre(bucketChanges(kind, now, next).every(({ refused }) => refused === undefined));
      const created = withStreamDefaults(kind.streamOf(now));
      const stored = { ...created, future: 1, metadata: { ...created.metadata, '_nats.ver': '2.15.1' } };

      const updated = updatedStream(kind, stored, now, next);

      expect(draftOf(stored)).toEqual(now);
      expect(draftOf(updated)).toEqual(next);
      expect(updated).toMatchObject({ future: 1, metadata: { '_nats.ver': '2.15.1' } });
      expect(checkStreamConfig(updated, { servers: 5, existing: [] }).filter(isError)).toEqual([]);
    });
    await fc.assert(property, { seed: 26, numRuns: caseCount(60) });
  });

  test('can have a replica on each server, and at most five', () => {
    const allowed = (servers: number) =>
      [0, 1, 2, 3, 4, 5, 6].filter((count) => {
        const draft = { ...kind.fresh, bucket: 'a', replicas: count, num_replicas: count };
        return !checkBucket(kind, draft, { servers, buckets: [] }).some(isError);
      });

    expect([1, 3, 5, 7].map(allowed)).toEqual([[1], [1, 2, 3], [1, 2, 3, 4, 5], [1, 2, 3, 4, 5]]);
  });
}

describe('a KV bucket', () => {
  properties(kvKind, kvDrafts, kvDraftOf);
});
describe('an object bucket', () => {
  properties(objectKind, objectDrafts, objectDraftOf);
});

const fleet = (change: Partial<KvBucketDraft>) => newKvDraft({ bucket: 'fleet', history: 5, ...change });

test.each<[Partial<KvBucketDraft>, string, RegExp]>([
  [{ bucket: 'a b' }, 'bucket', /not a space/],
  [{ bucket: 'eu' }, 'bucket', /already exists/],
  [{ history: 65 }, 'history', /at most 64/],
  [{ ttl: 1e6 }, 'ttl', /100 ms/],
  [{ maxValueSize: 2 ** 31 }, 'maxValueSize', /not too large/],
  [{ mirror: 'eu', markerTtl: 5e9 }, 'mirror', /delete markers/],
  [{ republish: { src: '', dest: '$KV.fleet.>', headersOnly: false } }, 'republish', /overlaps/],
])('%j is one error, at %s', (change, field, text) => {
  expect(checkBucket(kvKind, fleet(change), place).filter(isError)).toEqual([
    { field, severity: 'error', text: expect.stringMatching(text) },
  ]);
});

test.each<[Partial<KvBucketDraft>, Partial<KvBucketDraft>, object]>([
  [{}, { history: 2 }, { from: '5 per key', to: '2 per key', loses: expect.stringMatching(/newest 2 revisions/) }],
  [{}, { maxBytes: 1_024 }, { loses: undefined }],
  [{}, { history: 9 }, { loses: undefined, refused: undefined }],
  [{ markerTtl: 5e9 }, {}, { field: 'markerTtl', to: 'off', refused: expect.stringMatching(/off again/) }],
  [{ mirror: 'eu' }, {}, { refused: undefined, loses: expect.stringMatching(/no longer copies/) }],
  [{}, { replicas: 1, placement: { cluster: '', tags: ['ssd'] } }, { refused: expect.stringMatching(/together/) }],
])('judges the change from %j to %j', (now, next, change) => {
  expect(bucketChanges(kvKind, fleet(now), fleet(next)).at(-1)).toMatchObject(change);
});
