import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

test.each(['--history=-1', '--history=unlimited', '--ttl=""'])(
  '%s of a bucket gives no default in silence',
  (option) => {
    expect(gapsOf(`nats kv add A\nnats kv add B ${option}`)).toContain('Left out, line 2');
  },
);

test.each([
  'nats kv add b --replicas "$R"',
  'nats kv add b $OPTIONS',
  'nats object add b --replicas $R',
  'resource "jetstream_kv_bucket" "b" {\nname = "b"\nreplicas = var.replicas\n}',
  'apiVersion: jetstream.nats.io/v1beta2\nkind: KeyValue\nspec: { bucket: b, replicas: many }',
])('a setting of a bucket that cannot be read stays unset: %j', (text) => {
  expect(gapsOf(text)).toMatch(/^Assumed.*gets the defaults of a bucket/m);
  expect(read(text).design.streams.map((stream) => stream.num_replicas)).toEqual([undefined]);
});
