import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const nack = (kind: string, spec: string): string =>
  `apiVersion: jetstream.nats.io/v1beta2\nkind: ${kind}\nmetadata: { name: x }\nspec: { ${spec} }`;
const PROJECT = 'streams:\n  A: { subjects: [a.b], max_consumers: 4 }\n';

test('an empty list of filters does not remove the filter', () => {
  const text = JSON.stringify({ ack_policy: 'all', filter_subject: 'a.b', filter_subjects: [] });

  expect(read(text).design.consumers).toMatchObject([{ filter_subject: 'a.b' }]);
});

test('a stream of a project keeps its limit of consumers', () => {
  expect(read(PROJECT).design.streams).toMatchObject([{ max_consumers: 4 }]);
});

test('a consumer of a project has its own name, not that of its stream', () => {
  expect(read(`${PROJECT}consumers:\n  billing: { stream: A, filter: a.b }`).design.consumers).toMatchObject([
    { stream: 'A', durable_name: 'billing' },
  ]);
});

test('a ttl without a unit sets no age limit', () => {
  expect(read(nack('KeyValue', 'bucket: x, ttl: 3600')).design.streams.map((stream) => stream.max_age)).toEqual([
    undefined,
  ]);
});

test('a server configuration that is refused names the files that it includes', () => {
  expect(importDesign('port: 4222\ninclude ./users.conf', 'a').fault).toContain('It includes ./users.conf.');
});

test.each([
  ['ttl of x', nack('KeyValue', 'ttl: 3600')],
  ['maxBytes of x', nack('KeyValue', 'maxBytes: 1Gi')],
  ['storage of x', nack('KeyValue', 'storage: Memory')],
  ['compression of x', nack('KeyValue', 'compression: s2')],
  ['history of x', nack('ObjectStore', 'history: 5')],
  ['no durableName', nack('Consumer', 'streamName: A')],
  ['A more than once', '[{"name":"A","subjects":["a"]},{"name":"A","subjects":["b"]}]'],
  ['ttl is "1h"', 'streams:\n  A: { subjects: [a.b], max_age: 7d, ttl: 1h }'],
  ['line 4: billing sets no ack policy', `${PROJECT}consumers:\n  - { stream: A, name: billing }`],
  ['events', `${PROJECT}events: [c.d]`],
  ['permissions.publsh', 'authorization { users: [{ user: a, permissions: { publsh: [a.b] } }] }'],
  ['allow_responses.ttl', 'authorization { users: [{ user: a, permissions: { allow_responses: { ttl: "1m" } } }] }'],
  ['A imports z.y from Z', 'accounts { A { imports: [{ stream: { account: Z, subject: z.y } }] }, B {} }'],
])('the account names %j', (named, text) => {
  expect(gapsOf(text)).toContain(named);
});

test.each([
  ['{PREFIX}', 'streams:\n  A: { subjects: ["${PREFIX}.a"] }'],
  ['$USER', 'accounts { A { users: [{ user: $USER, permissions: { publish: [a.b] } }] } }'],
])('the variable %s that stays in a design is named', (variable, text) => {
  expect(gapsOf(text)).toContain(`${variable} is. The design has it as written.`);
});

test('names a duration that looks like milliseconds', () => {
  const consumer = (wait: number) =>
    JSON.stringify({ stream_name: 'A', config: { durable_name: 'c', ack_policy: 'explicit', ack_wait: wait } });

  expect(gapsOf(consumer(1_800_000))).toContain('ack_wait of A/c has no unit');
  expect(gapsOf(consumer(500_000_000)) + gapsOf(consumer(30e9))).toBe('');
});
