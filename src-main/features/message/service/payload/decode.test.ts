import { deflateSync, gzipSync, zstdCompressSync } from 'node:zlib';
import { encode as encodeMsgpack } from '@msgpack/msgpack';
import { encode as encodeCbor } from 'cborg';
import * as fc from 'fast-check';
import protobuf from 'protobufjs';
import { compress } from 'snappyjs';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { decodePayload, type DecodeRequest } from './decode.ts';
import { NO_SHAPES } from './formats/protobuf.ts';
import { SchemaFiles } from './schema-files.ts';

const plain: DecodeRequest = { form: 'auto', packing: 'auto', indent: 0, type: null, maxChars: 100_000 };
const decode = (bytes: Uint8Array | string, request: Partial<DecodeRequest> = {}, shapes = NO_SHAPES) =>
  decodePayload(typeof bytes === 'string' ? Buffer.from(bytes) : bytes, { ...plain, ...request }, shapes);

test.each<[string, Uint8Array | string, string]>([
  ['JSON', '{"a":1}', 'json'],
  ['a lone number', '42', 'json'],
  ['text', 'hello, wörld', 'text'],
  ['text with terminal colours', '\u001b[31mred\u001b[0m', 'text'],
  ['an empty payload', '', 'text'],
  ['MessagePack', encodeMsgpack({ id: 'x', n: [1, -1, 2.5] }), 'msgpack'],
  ['CBOR', encodeCbor({ id: 'x', n: [1, -1, 2.5] }), 'cbor'],
  ['Protobuf', Uint8Array.of(0x08, 0x96, 0x01, 0x12, 0x02, 0x68, 0x69), 'protobuf'],
  ['bytes of no known form', Uint8Array.of(0xff, 0xfe, 0x00, 0x07, 0xc1), 'hex'],
])('recognises %s and states its guess', async (_, bytes, form) => {
  const decoded = await decode(bytes);

  expect(decoded.form).toBe(form);
  expect(decoded.guess).toMatch(/\.$/);
  expect((await decode(bytes, { form: 'hex' })).guess).toBeNull();
});

test('shows JSON with the chosen indent, or as it is stored', async () => {
  const stored = '{ "a":[1,2.0] }';

  expect((await decode(stored, { indent: 2 })).text).toBe('{\n  "a": [\n    1,\n    2.0\n  ]\n}');
  expect((await decode(stored, { indent: 0 })).text).toBe(stored);
});

test('shows invalid JSON as text, with the place of the error', async () => {
  const decoded = await decode('{"a":\n oops}', { form: 'json', indent: 2 });

  expect(decoded).toMatchObject({
    text: '{"a":\n oops}',
    problem: 'Not JSON: line 2, column 2: oops is not a valid JSON value.',
  });
});

test('decodes every JSON value from MessagePack and CBOR', async () => {
  const value = fc.jsonValue({ noUnicodeString: false, maxDepth: 4 });
  await fc.assert(
    fc.property(value, async (value) => {
      const plainValue: unknown = JSON.parse(JSON.stringify(value));
      const packed = await decode(encodeMsgpack(plainValue), { form: 'msgpack' });
      const concise = await decode(encodeCbor(plainValue), { form: 'cbor' });

      expect(packed.problem).toBeNull();
      expect(JSON.parse(packed.text)).toEqual(plainValue);
      expect(JSON.parse(concise.text)).toEqual(plainValue);
    }),
    { numRuns: caseCount(200) },
  );
});

test('numbers of 64 bits, bytes and times of MessagePack and CBOR are exact', async () => {
  const big = 2n ** 64n - 1n;
  const at = new Date('2026-11-21T14:32:12.884Z');

  expect((await decode(encodeMsgpack({ big, at, raw: Uint8Array.of(1, 255) }, { useBigInt64: true }))).text).toBe(
    `{"big":${big},"at":time(2026-11-21T14:32:12.884Z),"raw":h'01ff'}`,
  );
  expect((await decode(encodeCbor({ big, raw: Uint8Array.of(1, 255) }))).text).toBe(`{"big":${big},"raw":h'01ff'}`);
});

test('writes CBOR in the diagnostic notation of RFC 8949', async () => {
  // Examples of RFC 8949, appendix A.
  for (const [hex, text] of [
    ['bf61610161629f0203ffff', '{"a":1,"b":[2,3]}'],
    ['7f657374726561646d696e67ff', '"streaming"'],
    ['c11a514b67b0', '1(1363896240)'],
    ['d818456449455446', "24(h'6449455446')"],
    ['f93c00', '1'],
    ['f97bff', '65504'],
    ['f7', 'undefined'],
    ['f8ff', 'simple(255)'],
    ['3bffffffffffffffff', '-18446744073709551616'],
  ]) {
    expect((await decode(Buffer.from(hex ?? '', 'hex'), { form: 'cbor' })).text).toBe(text);
  }
});

test('never throws, whatever the bytes', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), async (bytes) => {
      for (const form of ['auto', 'json', 'msgpack', 'cbor', 'protobuf', 'text', 'hex', 'base64'] as const) {
        await decode(bytes, { form });
      }
      for (const packing of ['gzip', 'zlib', 'zstd', 'snappy'] as const) await decode(bytes, { packing });
    }),
    { numRuns: caseCount(100) },
  );
});

test.each<[string, Uint8Array]>([
  ['gzip', gzipSync('{"a":1}')],
  ['zlib', deflateSync('{"a":1}')],
  ['zstd', zstdCompressSync('{"a":1}')],
])('unpacks %s and names the compression', async (packing, bytes) => {
  expect(await decode(bytes)).toMatchObject({
    packing,
    form: 'json',
    text: '{"a":1}',
    size: bytes.length,
    unpackedSize: 7,
  });
  expect(await decode(bytes, { packing: 'none' })).toMatchObject({ packing: 'none', form: 'hex' });
});

test('recognises framed snappy, and unpacks raw snappy on request', async () => {
  const raw = compress(Buffer.from('{"a":1}'));
  const framed = Buffer.concat([
    Buffer.from([0xff, 6, 0, 0, ...Buffer.from('sNaPpY')]),
    Buffer.from([0x00, raw.length + 4, 0, 0, 0, 0, 0, 0]),
    raw,
    Buffer.from([0x01, 5, 0, 0, 0, 0, 0, 0, 0x20]),
  ]);

  expect(await decode(framed)).toMatchObject({ packing: 'snappy', text: '{"a":1} ' });
  expect(await decode(raw, { packing: 'snappy' })).toMatchObject({ packing: 'snappy', text: '{"a":1}' });
});

test('does not mistake a raw snappy block of 255 bytes for framed snappy', async () => {
  const whole = ' '.repeat(255);

  const decoded = await decode(compress(Buffer.from(whole)), { packing: 'snappy', form: 'text' });

  expect(decoded.text).toBe(whole);
});

test('unpacks every text that snappy packed', async () => {
  await fc.assert(
    fc.property(fc.string({ maxLength: 400 }), fc.nat(50), async (text, times) => {
      const whole = text.repeat(times + 1);
      const decoded = await decode(compress(Buffer.from(whole)), { packing: 'snappy', form: 'text' });
      expect(decoded.text).toBe(Buffer.from(whole).toString());
    }),
  );
});

test('shows the bytes with the reason if it cannot unpack them as requested', async () => {
  const decoded = await decode('plain', { packing: 'gzip' });

  expect(decoded).toMatchObject({ packing: 'none', text: 'plain' });
  expect(decoded.problem).toMatch(/^Jetlab cannot unpack it as gzip: /);
});

test('stops unpacking at 64 MiB and marks the payload as cut', async () => {
  const bomb = gzipSync(Buffer.alloc(80_000_000, 'x'));

  const decoded = await decode(bomb, { form: 'text', maxChars: 10 });

  expect(decoded).toMatchObject({ text: 'xxxxxxxxxx', isCut: true, unpackedSize: 67_108_864, isUnpackedCut: true });
});

test('text that is cut says so and never ends inside a character', async () => {
  expect(await decode('aé😀b', { form: 'text', maxChars: 3 })).toMatchObject({ text: 'aé', isCut: true });
  expect(await decode('abc', { form: 'text', maxChars: 3 })).toMatchObject({ text: 'abc', isCut: false });
});

test('hex shows offset, bytes and letters', async () => {
  const { text } = await decode('{"orderId":"8f31', { form: 'hex' });

  expect(text).toBe('000  7b 22 6f 72  64 65 72 49  64 22 3a 22  38 66 33 31  {"orderId":"8f31');
});

const ORDER = `syntax = "proto3";
package shop;
import "money.proto";
import "google/protobuf/timestamp.proto";
enum State { NEW = 0; PAID = 1; }
message Order {
  string id = 1; sint64 delta = 2; repeated int32 counts = 3; State state = 4;
  Money total = 5; map<string, int32> tags = 6; bytes raw = 7; double weight = 8; bool gift = 9;
  google.protobuf.Timestamp at = 10; fixed32 code = 11;
}`;
const MONEY = 'syntax = "proto3"; package shop; message Money { int64 units = 1; string currency = 2; }';

test('a Protobuf message is read by its type, from files that import one another', async () => {
  using folder = tempFolder();
  const schemas = new SchemaFiles(folder.path);
  schemas.write('order.proto', ORDER);
  schemas.write('money.proto', MONEY);
  const { files, shapes } = schemas.read();
  const root = new protobuf.Root();
  root.addJSON(protobuf.common.get('google/protobuf/timestamp.proto')?.nested ?? {});
  for (const text of [ORDER, MONEY]) protobuf.parse(text, root, { keepCase: true });
  const type = root.lookupType('shop.Order');
  const bytes = type
    .encode(
      type.fromObject({
        id: 'a1',
        delta: -5,
        counts: [1, -2, 300],
        state: 'PAID',
        total: { units: -7, currency: 'EUR' },
        tags: { __proto__x: 1, eu: 2 },
        raw: Uint8Array.of(1, 2),
        weight: 2.5,
        gift: true,
        at: { seconds: 9 },
        code: 7,
      }),
    )
    .finish();

  const decoded = await decode(bytes, { form: 'protobuf', type: 'shop.Order' }, shapes);

  expect(files).toEqual([
    { name: 'money.proto', types: ['shop.Money'], problem: null },
    { name: 'order.proto', types: ['shop.Order'], problem: null },
  ]);
  expect(decoded.problem).toBeNull();
  expect(decoded.text).toBe(
    '{"id":"a1","delta":-5,"counts":[1,-2,300],"state":"PAID","total":{"units":-7,"currency":"EUR"},' +
      `"tags":{"__proto__x":1,"eu":2},"raw":h'0102',"weight":2.5,"gift":true,"at":{"seconds":9},"code":7}`,
  );
});

test('Protobuf without a type shows fields by number', async () => {
  const bytes = Uint8Array.of(0x08, 0x96, 0x01, 0x12, 0x02, 0x68, 0x69, 0x1a, 0x02, 0x08, 0x05);

  expect((await decode(bytes, { form: 'protobuf' })).text).toBe('{1:150,2:"hi",3:{1:5}}');
});

test('reports a .proto file that cannot be read, and still reads the others', () => {
  using folder = tempFolder();
  const schemas = new SchemaFiles(folder.path);
  schemas.write('bad.proto', 'syntax = "proto3"; message { }');
  schemas.write('lost.proto', 'syntax = "proto3"; import "nowhere.proto"; message A {}');
  schemas.write('money.proto', MONEY);

  const { files } = schemas.read();

  expect(files.map((file) => [file.name, file.problem === null])).toEqual([
    ['bad.proto', false],
    ['lost.proto', false],
    ['money.proto', true],
  ]);
  expect(files[1]?.problem).toBe('it imports nowhere.proto, which is not in the workspace');
});
