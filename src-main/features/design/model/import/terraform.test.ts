import { expect, test } from 'vitest';
import { gapsOf, read } from './testing/read-import.ts';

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
  ['does not name the stream', consumer('stream_id = jetstream_stream.other.id')],
  ['how many of x', consumer('for_each = jetstream_stream.x', 'stream_id = each.value.id')],
  ['how many of x', resource('kafka_topic', 'for_each = [for t in ["a"] : t if var.on]', 'name = each.key')],
  ['more than 1000 instances', resource('kafka_topic', 'count = 1001', 'name = "t${count.index}"')],
  ['no copy', consumer('count = 0')],
  ['ttl', resource('jetstream_kv_bucket', 'name = "k"', 'ttl = "1h"')],
  ['description', consumer('description = format("%02d", 1)')],
  ['description', consumer('description = "a%{ if var.on }b%{ endif }"')],
  ['var.env', resource('kafka_topic', 'name = "${var.env}.a"')],
  ['config of', resource('kafka_topic', 'name = "a"', 'config = var.settings')],
  ['config of', resource('aiven_kafka_topic', 'topic_name = "a"', 'config {', 'retention_ms = 5', '}')],
])('the account names %j for %j', (named, text) => {
  expect(gapsOf(STREAMS + text)).toContain(named);
});
