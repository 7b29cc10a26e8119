import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import protojson from 'protobufjs/ext/protojson.js';
import { expect, test } from 'vitest';
import { parseExactJson } from '#basics/text/exact-json.ts';
import type { ProtobufShapes } from '../formats/protobuf.ts';
import { readProto } from '../schema-files.ts';
import { encodeProtobuf } from './protobuf-encode.ts';
import { protobufFields } from './protobuf-fields.ts';

const PROTO = `syntax = "proto3";
import "google/protobuf/struct.proto";
message Event {
  string event_id = 1 [json_name = "uid"]; Kind kind = 2; Part part = 3;
  google.protobuf.Struct details = 4; google.protobuf.Value value = 5;
}
message Part { uint64 id = 1; repeated Kind kinds = 2; }
message Stock { map<int32, int32> counts = 1; }
enum Kind { IN = 0; OUT = 1; }`;

const shapes: ProtobufShapes = { messages: {}, enums: {} };
readProto('event.proto', shapes, (file) => ({ file, bytes: Buffer.from(PROTO) }));
const root = protobuf.Root.fromJSON(protobuf.common.get('google/protobuf/struct.proto') ?? {});
const Event = protobuf.parse(PROTO, root).root.lookupType('Event');

const encode = (json: string) => encodeProtobuf(parseExactJson(json, 'digits'), 'Event', shapes);

test('free JSON and a json_name arrive as protobufjs reads them', async () => {
  const key = fc.constantFrom('a', 'fields', 'values', 'numberValue');
  const { json } = fc.letrec((tie) => ({
    json: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, true, false, 0, -1.5, '', '007'),
      fc.array(tie('json'), { maxLength: 3 }),
      fc.dictionary(key, tie('json')),
    ),
  }));
  await fc.assert(
    fc.property(fc.dictionary(key, json), json, (details, value) => {
      const event = { uid: 'e1', details, value };

      const { bytes, problems } = encode(JSON.stringify(event));

      expect(problems).toEqual([]);
      expect(protojson.toJson(Event, Event.decode(bytes))).toEqual(event);
    }),
  );
});

test('an id that a Struct would round is refused by its place', () => {
  expect(encode('{"details":{"order":{"id":1234567890123456789}}}').problems).toEqual([
    'details.order.id must be of the type double, which cannot hold all its digits',
  ]);
});

test('the fields of a message have the types of a form', () => {
  const fields = protobufFields('Event', shapes).map(({ path, type, choices }) => [path.join('.'), type, ...choices]);

  expect(fields).toEqual([
    ['event_id', 'string'],
    ['kind', 'string', 'IN', 'OUT'],
    ['part', 'object'],
    ['part.id', 'integer'],
    ['part.kinds', 'json'],
    ['details', 'json'],
    ['value', 'json'],
  ]);
});

test('two spellings of one key of a map are refused', () => {
  expect(encodeProtobuf({ counts: { 1: 5, '01': 6 } }, 'Stock', shapes).problems).toEqual([
    'counts has the key 1 twice',
  ]);
});

const OLD = `syntax = "proto2";
message Old {
  optional State state = 1; repeated int32 sizes = 2 [packed = true]; optional float ratio = 3;
  optional group Line = 4 { optional int32 n = 5; }
}
enum State { option allow_alias = true; OFF = 0; STARTED = 1; RUNNING = 1; }`;

test.each([
  [{ state: 'STARTED' }, '0801'],
  [{ state: 'RUNNING' }, '0801'],
  [{ sizes: [3, 270] }, '1203038e02'],
  [{ ratio: '-Infinity' }, '1d000080ff'],
  [{ ratio: '0x10' }, 'ratio must be of the type float'],
  [{ line: { n: 1 } }, 'line is a group, which Jetlab cannot encode'],
])('%j gives %s', (fields, result) => {
  const own: ProtobufShapes = { messages: {}, enums: {} };
  readProto('old.proto', own, (file) => ({ file, bytes: Buffer.from(OLD) }));

  const { bytes, problems } = encodeProtobuf(fields, 'Old', own);

  expect(problems[0] ?? Buffer.from(bytes).toString('hex')).toBe(result);
});
