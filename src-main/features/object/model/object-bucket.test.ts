import { expect, test } from 'vitest';
import { checkBucket } from '#features/bucket/model/check-bucket.ts';
import { newObjectBucketDraft, objectStreamConfig, type ObjectBucketDraft } from './object-bucket.ts';
import { objectKind } from './object-kind.ts';

const place = { servers: 3, buckets: ['taken'] };
const check = (change: Partial<ObjectBucketDraft>) =>
  checkBucket(objectKind, { ...newObjectBucketDraft(), bucket: 'assets', ...change }, place);

test('a plain bucket has no problems', () => {
  expect(check({})).toEqual([]);
});

test.each<[string, Partial<ObjectBucketDraft>, string, 'error' | 'advice']>([
  ['no name', { bucket: '' }, 'bucket', 'error'],
  ['a name with a dot', { bucket: 'a.b' }, 'bucket', 'error'],
  ['a name with non-ASCII letters', { bucket: 'größe' }, 'bucket', 'error'],
  ['a name that is taken', { bucket: 'taken' }, 'bucket', 'error'],
  ['a name that is too long', { bucket: 'a'.repeat(252) }, 'bucket', 'error'],
  ['more replicas than servers', { num_replicas: 5 }, 'num_replicas', 'error'],
  ['no replicas', { num_replicas: 0 }, 'num_replicas', 'error'],
  ['one replica', { num_replicas: 1 }, 'num_replicas', 'advice'],
  ['an even number of replicas', { num_replicas: 2 }, 'num_replicas', 'advice'],
  ['an age below the minimum of the server', { max_age: 1_000 }, 'max_age', 'error'],
  ['a maximum age', { max_age: 3_600e9 }, 'max_age', 'advice'],
  ['a fractional size', { max_bytes: 1.5 }, 'max_bytes', 'error'],
  ['a maximum size', { max_bytes: 1_000_000 }, 'max_bytes', 'advice'],
  ['memory storage', { storage: 'memory' }, 'storage', 'advice'],
])('reports %s at its field', (_, change, field, severity) => {
  expect(check(change)).toMatchObject([{ field, severity }]);
});

test('the backing stream has the configuration that every NATS client uses', () => {
  expect(objectStreamConfig({ ...newObjectBucketDraft(), bucket: 'assets' })).toEqual({
    name: 'OBJ_assets',
    subjects: ['$O.assets.C.>', '$O.assets.M.>'],
    discard: 'new',
    allow_rollup_hdrs: true,
    allow_direct: true,
    storage: 'file',
    num_replicas: 3,
    max_age: 0,
    max_bytes: -1,
    compression: 'none',
    metadata: {},
  });
});
