import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const resource = (type: string, ...lines: string[]): string => `resource "${type}" "x" {\n${lines.join('\n')}\n}\n`;
const consumer = (...lines: string[]): string =>
  resource('jetstream_consumer', 'durable_name = "c"', 'deliver_all = true', ...lines);
const STREAMS = resource('jetstream_stream', 'for_each = toset(["a", "b"])', 'name = upper(each.key)');

test.each([
  'stream_id = jetstream_stream.x["b"].id',
  'for_each = { a = { of = "b" } }\nstream_id = jetstream_stream.x[each.value.of].id',
])('a consumer is on the copy of a stream that its index names: %s', (lines) => {
  expect(read(STREAMS + consumer(lines)).design.consumers).toMatchObject([{ stream: 'B' }]);
});

test('a bucket takes a number in quotes', () => {
  expect(read(resource('jetstream_kv_bucket', 'name = "k"', 'history = "5"')).design.streams).toMatchObject([
    { max_msgs_per_subject: 5 },
  ]);
});

test.each([
  ['cannot work out the stream', consumer('stream_id = jetstream_stream.other.id')],
  ['the name of its stream', consumer('for_each = jetstream_stream.x', 'stream_id = each.value.id')],
  ['how many of x', resource('kafka_topic', 'for_each = [for t in ["a"] : t if var.on]', 'name = each.key')],
  ['more than 1000 instances', resource('kafka_topic', 'count = 1001', 'name = "t${count.index}"')],
  ['no copy', consumer('count = 0')],
  ['history is not valid', resource('jetstream_kv_bucket', 'name = "k"', 'history = 99999999999999999999')],
  ['ttl', resource('jetstream_kv_bucket', 'name = "k"', 'ttl = "1h"')],
  ['description', consumer('description = format("%.2f", 1)')],
  ['description', consumer('description = "a%{ if var.on }b%{ endif }"')],
  ['var.env', resource('kafka_topic', 'name = "${var.env}.a"')],
  ['config of', resource('kafka_topic', 'name = "a"', 'config = var.settings')],
  ['config of', resource('aiven_kafka_topic', 'topic_name = "a"', 'config {', 'retention_ms = 5', '}')],
])('the account names %j for %j', (named, text) => {
  expect(gapsOf(STREAMS + text)).toContain(named);
});

test('a number with an exponent has its value, and what follows it is read', () => {
  const stream = resource('jetstream_stream', 'name = "A"', 'max_msgs = 1e3', 'description = "1e3"', 'replicas = 3');
  const text = stream + resource('kafka_topic', 'name = "t"', 'config = { "retention.ms" = 864E+5 }');

  expect(read(text).design.streams).toMatchObject([{ max_msgs: 1000, description: '1e3', num_replicas: 3 }]);
  expect(read(text).design.subjects).toContainEqual(read(text.replace('864E+5', '86400000')).design.subjects[0]);
  expect(gapsOf(text)).toBe('');
});

test('a number that is too long for JavaScript arrives as written', () => {
  const stream = resource('jetstream_stream', 'name = 1234567890123456789', 'subjects = ["a.${1234567890123456789}"]');

  expect(read(stream).design.streams).toMatchObject([
    { name: '1234567890123456789', subjects: ['a.1234567890123456789'] },
  ]);
});

test.each(['max_age = 3600 4', 'max_age = 60 * (1 + 1 }', 'max_msgs = 1_000'])('names the line of %s', (line) => {
  expect(gapsOf(resource('jetstream_stream', 'name = "A"', line))).toMatch(/^Assumed, line [34]: .*cannot read/m);
});

test('a subject that is put together has the line of its stream', () => {
  const { lines } = read(`\n${resource('jetstream_stream', 'name = "A"', 'subjects = [lower("A.B")]')}`);

  expect(lines).toContainEqual(expect.objectContaining({ became: 'a.b', line: 2 }));
});
