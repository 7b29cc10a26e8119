import { expect, test } from 'vitest';
import { kvStream, objectStream } from '#features/import/model/values/buckets.ts';
import { streamFormOf } from './stream-form.ts';

const bucket = streamFormOf('KV_prices');

test('a short time to live shortens the duplicate window of a bucket, so that the server accepts it', () => {
  const stream = kvStream('prices', { history: 5, replicas: 3 });
  const patch = bucket.complete(stream, { max_age: 30e9 });

  expect(patch).toEqual({ max_age: 30e9, duplicate_window: 30e9 });
  expect(bucket.check({ ...stream, ...patch }, []).filter(({ severity }) => severity === 'error')).toEqual([]);
  expect(bucket.complete({ name: 'KV_prices' }, { max_age: 30e9 })).toEqual({ max_age: 30e9 });
});

test('the problems of a bucket belong to the fields of its stream', () => {
  expect(bucket.check(kvStream('prices', { history: 65, replicas: 3 }), [])).toMatchObject([
    { field: 'max_msgs_per_subject', severity: 'error', text: expect.stringContaining('64') },
  ]);
  expect(streamFormOf('OBJ_files').check(objectStream('files', { storage: 'memory', replicas: 3 }), [])).toMatchObject([
    { field: 'storage', severity: 'advice', text: expect.stringContaining('objects') },
  ]);
});

test('a value of the wrong type is an error of its field', () => {
  expect(bucket.check({ name: 'KV_prices', max_age: 'soon' }, [])).toMatchObject([{ field: 'max_age' }]);
});
