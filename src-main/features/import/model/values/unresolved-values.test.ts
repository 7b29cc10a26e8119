import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

/* A value that the file sets, and that Jetlab cannot work out, must not get the default of the file's tool. */

const nack = (kind: string, ...spec: string[]) =>
  `apiVersion: jetstream.nats.io/v1beta2\nkind: ${kind}\nmetadata: {name: a}\nspec:\n  ${spec.join('\n  ')}\n`;
const consumer = (...spec: string[]) => nack('Consumer', 'streamName: A', 'durableName: c', ...spec);
const terraform = (kind: string, ...lines: string[]) => `resource "jetstream_${kind}" "a" {\n${lines.join('\n')}\n}\n`;

test.each([
  ['storage', nack('Stream', 'name: A', 'subjects: [a]', 'storage: {{ .Values.x }}')],
  ['ack_policy', consumer('ackPolicy: {{ .Values.x }}', 'ackWait: 1s')],
  ['storage', nack('Stream', 'name: A', 'subjects: [a]', 'storage: ""')],
  ['ack_wait', consumer('ackPolicy: explicit', 'ackWait: ""')],
  ['ack_policy', '{"stream_name": "A", "config": {"durable_name": "c", "ack_policy": "explict"}}'],
  ['ack_policy', 'cat > c.json <<E\n{"durable_name": "c", "ack_policy": 2}\nE\nnats consumer add A --config c.json\n'],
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
  expect(notes.join()).not.toMatch(new RegExp(`then uses|${field}: `));
});

test.each(['nats kv add K --history "$H"\n', nack('KeyValue', 'bucket: K', 'history: {{ .Values.x }}')])(
  'says what a bucket keeps whose history is unresolved: %s',
  (text) => expect(gapsOf(text)).toContain('keeps only the newest value'),
);

test('a stream whose only name comes from the chart is left out', () => {
  const text = nack('Stream', 'subjects: [a]').replace('{name: a}', '\n  name: {{ .Release.Name }}');

  expect(read(text).design.streams).toEqual([]);
});

test('the template of a topic names its condition, its unread fields and the values of the chart', () => {
  const topic = nack('KafkaTopic', 'partitions: 3', 'config: {{ .Values.x }}').replace(
    'jetstream.nats',
    'kafka.strimzi',
  );
  const gaps = gapsOf(`{{- if .Values.on }}\n${topic}{{- end }}\n`);

  for (const named of ['if .Values.on', 'spec.partitions', 'values of config']) expect(gaps).toContain(named);
});

test('a binding whose key comes from the chart gives no subject', () => {
  const binding = (key: string) =>
    nack('Binding', 'source: shop', 'destination: q', `routingKey: ${key}`).replace(
      'jetstream.nats.io',
      'rabbitmq.com',
    );
  const text = `${binding('a.b')}---\n${binding('{{ .Values.x }}')}`;

  expect(read(text).design.subjects.map(({ subject }) => subject)).toEqual(['a.b']);
  expect(gapsOf(text)).toContain('values of routingKey');
});
