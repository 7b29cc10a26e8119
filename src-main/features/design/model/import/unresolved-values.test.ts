import { expect, test } from 'vitest';
import { gapsOf, read } from './testing/read-import.ts';

/* A value that the file sets, and that Jetlab cannot work out, must not get the default of the file's tool. */

const nack = (kind: string, ...spec: string[]) =>
  `apiVersion: jetstream.nats.io/v1beta2\nkind: ${kind}\nmetadata: {name: a}\nspec:\n  ${spec.join('\n  ')}\n`;
const consumer = (...spec: string[]) => nack('Consumer', 'streamName: A', 'durableName: c', ...spec);
const terraform = (kind: string, ...lines: string[]) => `resource "jetstream_${kind}" "a" {\n${lines.join('\n')}\n}\n`;

test.each([
  ['storage', nack('Stream', 'name: A', 'subjects: [a]', 'storage: {{ .Values.x }}')],
  ['ack_policy', consumer('ackPolicy: {{ .Values.x }}', 'ackWait: 1s')],
  ['ack_wait', consumer('ackPolicy: explicit', 'ackWait: {{ .Values.x }}')],
  ['allow_direct', terraform('stream', 'name = "A"', 'subjects = ["a"]', 'allow_direct = var.x')],
  [
    'max_ack_pending',
    terraform('consumer', 'stream_id = "JETSTREAM_STREAM_A"', 'durable_name = "c"', 'max_ack_pending = var.x'),
  ],
])('an unresolved %s stays unset', (field, text) => {
  const { design, notes } = read(text);
  const assets = [...design.streams, ...design.consumers];

  expect(assets.map((asset) => field in asset)).toEqual([false]);
  expect(notes.join()).not.toMatch(new RegExp(`sets no|${field}: `));
});

test.each(['nats kv add K --history "$H"\n', nack('KeyValue', 'bucket: K', 'history: {{ .Values.x }}')])(
  'says what a bucket keeps whose history is unresolved: %s',
  (text) => expect(gapsOf(text)).toContain('keeps only the newest value'),
);
