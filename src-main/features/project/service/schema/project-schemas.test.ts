import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import protobuf from 'protobufjs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { jsonRules, SchemaRegistry, schemasOf } from '#features/message/service/payload/schema/schema-registry.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { linkProject } from '#platform/workspace/project-folder.ts';
import { readProject } from '../read-project.ts';
import { checkSchemas } from './check-schemas.ts';
import { projectSchemas, readSchemas } from './project-schemas.ts';

let dir: string;
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'jetlab schémas '))));
afterEach(() => rmSync(dir, { recursive: true }));

function write(files: Record<string, string | object>): void {
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), typeof content === 'string' ? content : JSON.stringify(content));
  }
}

function project(schemas: object[], files: Record<string, string | object>) {
  write({ 'jetlab.yaml': `jetlab: project\nschemas: ${JSON.stringify(schemas)}\n`, ...files });
  linkProject(join(dir, 'workspace'), join(dir, 'jetlab.yaml'));
  const registry = schemasOf([projectSchemas(join(dir, 'workspace'))]);
  const check = (subject: string, payload: Uint8Array | string) => registry().check(subject, Buffer.from(payload));
  return {
    registry,
    check,
    problems: (subject: string, payload: Uint8Array | string) => check(subject, payload)?.problems,
  };
}

const ORDER = {
  $schema: 'http://json-schema.org/draft-04/schema#',
  required: ['id'],
  additionalProperties: false,
  properties: {
    id: { type: 'string', pattern: '^o\\-' },
    state: { enum: ['new', 'paid'] },
    to: { $ref: '../common/address.yaml' },
    lines: { type: 'array', items: { type: 'integer' } },
  },
};
const ADDRESS = 'required: [zip]\nproperties: { zip: { type: string, description: Five digits } }\n';

test('a JSON Schema, with the files that it refers to, names each wrong field', () => {
  const { registry, problems } = project([{ subject: 'orders.*', file: 'schemas/order.json' }], {
    'schemas/order.json': ORDER,
    'common/address.yaml': ADDRESS,
  });

  expect(problems('orders.1', '{"id":"o-1","to":{"zip":"1"}}')).toEqual([]);
  expect(problems('orders.1', '{"state":"old","to":{"zip":1},"lines":[1,"2"],"a/b":1}')).toEqual([
    'id is missing',
    'a/b is not in the schema',
    'state must be one of "new", "paid"',
    'to.zip must be a string',
    'lines.1 must be an integer',
  ]);
  expect(problems('orders.1', 'x')).toEqual(['it is not JSON']);
  expect(problems('other', 'x')).toBeUndefined();
  expect(registry().fieldsOf('orders.1')).toMatchObject([
    { path: ['id'], type: 'string', isRequired: true },
    { path: ['state'], choices: ['new', 'paid'] },
    { path: ['to'], type: 'object', isRequired: false },
    { path: ['to', 'zip'], isRequired: true, about: 'Five digits' },
    { path: ['lines'], type: 'json' },
  ]);
});

test('the narrowest pattern counts, keys have schemas, and a changed file counts at once', () => {
  const { check, problems } = project(
    [
      { subject: 'a.>', file: 'text.json' },
      { subject: 'a.*.c', file: 'new.json' },
      { bucket: 'limits', key: 'eu.*', file: 'text.json' },
    ],
    {
      'text.json': { type: 'string' },
      'new.json': { $schema: 'https://json-schema.org/draft/2020-12/schema', prefixItems: [{ const: 1 }] },
    },
  );

  expect(problems('a.b.c', '[2]')).toEqual(['0 must be 1']);
  expect(problems('$KV.limits.eu.de', '1')).toEqual(['it must be a string']);
  expect(check('$KV.limits.eu.de', '')).toBeNull();
  write({ 'text.json': { type: ['number', 'null'] } });
  expect(problems('a.b', '""')).toEqual(['it must be a number or null']);
});

test('what cannot be checked is neither called right nor wrong', () => {
  const subjects = ['absent', 'broken', 'slow', 'far'].map((name) => ({ subject: name, file: `${name}.json` }));
  const { check } = project(subjects, {
    'broken.json': { type: 'what' },
    'slow.json': { pattern: '^(a+)+$' },
    'far.json': { $ref: 'https://schemas.invalid/order.json' },
  });

  expect(check('absent', '1')).toMatchObject({ problems: [], unchecked: expect.stringContaining('there is no file') });
  expect(check('broken', '1')?.unchecked).toMatch(/^the schema cannot be used/);
  expect(check('far', '1')?.unchecked).toContain("can't resolve reference");
  expect(check('slow', gzipSync('"a"'))?.unchecked).toBe('it is compressed');
  expect(check('slow', `"${'a'.repeat(60)}!"`)?.unchecked).toContain('took longer than 1 s');
  expect(readSchemas(readProject(join(dir, 'jetlab.yaml')), new FolderGuard(dir)).problems).toEqual([
    expect.stringContaining('Jetlab cannot use the schema absent.json: there is no file'),
  ]);
});

test('a Protobuf type names each wrong field', () => {
  const { problems, check } = project(
    [
      { subject: 'charge', file: 'proto/shop/charge.proto', type: 'Charge' },
      { subject: 'unnamed', file: 'proto/shop/charge.proto' },
    ],
    {
      'proto/shop/money.proto': 'syntax = "proto2"; package shop; message Money { required int64 cents = 1; }',
      'proto/shop/charge.proto': `syntax = "proto3"; package shop; import "shop/money.proto"; import "google/protobuf/timestamp.proto";
        enum Way { CARD = 0; CASH = 1; } message Refund {}
        message Charge { string id = 1; Money sum = 2; Way way = 3; repeated int32 parts = 4; map<string, int32> tags = 5;
          google.protobuf.Timestamp at = 6; }`,
    },
  );
  const encoded = (fields: string, values: object): Uint8Array => {
    const type = protobuf
      .parse(`syntax = "proto3"; message In { int64 cents = 1; } message M { ${fields} }`)
      .root.lookupType('M');
    return type.encode(type.fromObject(values)).finish();
  };

  const right = 'string id = 1; In sum = 2; int32 way = 3; repeated int32 parts = 4; map<string, int32> tags = 5;';
  expect(
    problems('charge', encoded(right, { id: 'a', sum: { cents: 5 }, way: 1, parts: [1, 300], tags: { a: 1 } })),
  ).toEqual([]);
  const wrong = 'int32 id = 1; In sum = 2; int32 way = 3; map<string, string> tags = 5; bool more = 9;';
  expect(problems('charge', encoded(wrong, { id: 7, sum: {}, way: 5, tags: { a: 'x' }, more: true }))).toEqual([
    'id must be of the type string',
    'sum.cents is missing',
    'way has a value that is not in shop.Way',
    'tags.value must be of the type int32',
    'it has a field 9, which is not in shop.Charge',
  ]);
  expect(problems('charge', '{"id":"a"}')).toEqual(['it is not Protobuf']);
  expect(check('unnamed', '')?.unchecked).toContain('must be one of its messages: shop.Charge, shop.Refund');
});

test.each([
  [
    '2.6.0',
    `channels:
  orders/{id}/created: { subscribe: { message: { oneOf: [{ $ref: '#/components/messages/Order' }, { payload: { type: 'null' } }] } } }
  avro: { publish: { message: { schemaFormat: application/vnd.apache.avro, payload: { type: record } } } }`,
  ],
  [
    '3.0.0',
    `channels:
  created: { address: 'orders.{id}.created', messages: { a: { $ref: '#/components/messages/Order' }, b: { payload: { type: 'null' } } } }
  avro: { address: avro, messages: { a: { payload: { schemaFormat: application/vnd.apache.avro, schema: { type: record } } } } }`,
  ],
])('an AsyncAPI %s document beside jetlab.yaml gives the schemas of its channels', (version, channels) => {
  const { check, problems } = project([], {
    'asyncapi.yaml': `asyncapi: ${version}\nid: urn:shop\n${channels}
components:
  messages: { Order: { payload: { $ref: '#/components/schemas/Order' } } }
  schemas: { Order: { type: object, properties: { total: { $ref: '#/components/schemas/Sum' } } }, Sum: { type: number } }`,
  });

  expect(problems('orders.7.created', '{"total":"1"}')).toEqual(['total must be a number']);
  expect(problems('orders.7.created', 'null')).toEqual([]);
  expect(check('avro', 'x')).toMatchObject({ isUnread: true });
});

const draft = (name: string): string => `$schema: 'https://json-schema.org/${name}/schema'`;

test.each([
  ['multipleOf: 0.01', ['19.99', '4.35', '0.07', '-1e2', '0', '1e400'], ['19.991', '19.990000000000000001']],
  ['multipleOf: 2', ['9007199254740994'], ['9007199254740993']],
  ['const: 9007199254740993', ['9007199254740993', '9007199254740993.0'], ['9007199254740992']],
  ['enum: [{ a: [9007199254740993] }, x]', ['{"a":[9007199254740993]}', '"x"'], ['{"a":[9007199254740992]}', '{}']],
  ['maximum: 9223372036854775807', ['9223372036854775807', '1'], ['9223372036854775808']],
  ['minimum: -9223372036854775808', ['-9223372036854775808'], ['-9223372036854775809']],
  ['items: { properties: { a/b: { exclusiveMinimum: 0 } } }', ['[{"a/b":1e-400}]'], ['[{"a/b":0e1}]']],
  ['not: { items: { exclusiveMaximum: 9007199254740993 } }', ['[9007199254740993]'], ['[9007199254740992]']],
  ['uniqueItems: true', ['[9007199254740992,9007199254740993,"1",1]'], ['[{"a":1,"b":2},{"b":2.0,"a":1}]']],
  ['type: integer', ['1.0', '9007199254740993'], ['9007199254740993.5', '1.5']],
  ['propertyNames: { enum: [a] }', ['{"a":1e1}'], ['{"b":1e1}']],
  ['items: { id: one, minimum: 0, exclusiveMinimum: true, maximum: 1, exclusiveMaximum: false }', ['[1]'], ['[0]']],
  ['nullable: true, allOf: [{ type: string }]', ['null', '"a"'], ['1']],
  ['nullable: true, type: string', ['null'], ['1']],
  ['properties: { nullable: false, id: { const: { id: a } } }', ['{"id":{"id":"a"}}'], ['{"nullable":1}']],
  [`${draft('draft/2019-09')}, items: [{ type: string }], additionalItems: false`, ['["a"]'], ['["a",1]']],
  [
    `${draft('draft-07')}, items: { $ref: '#/definitions/a', maximum: 1 }, definitions: { a: { minimum: 1 } }`,
    ['[2]'],
    ['[0]'],
  ],
  ['prefixItems: [{ type: string }], items: false', ['["a"]'], ['[1]']],
  ['dependentRequired: { a: [b] }', ['{"a":1,"b":1}'], ['{"a":1}']],
  ['required: [valueOf], properties: { constructor: { type: string } }', ['{"valueOf":1}'], ['{}']],
  [String.raw`pattern: '^.\-\p{L}$', maxLength: 3`, ['"😀-ü"'], ['"😀-1"']],
  ["pattern: '^.$'", ['"😀"'], ['"ab"']],
  ['required: [a], properties: { a: { type: number, default: 1 } }', ['{"a":1}'], ['{}', '{"a":"1"}']],
])('the verdict is that of the standard: %s', (schema, right, wrong) => {
  const { check } = project([{ subject: 'a', file: 'a.yaml' }], { 'a.yaml': `{ ${schema} }` });

  for (const payload of right)
    expect([payload, check('a', payload)]).toMatchObject([payload, { problems: [], unchecked: null }]);
  expect(wrong.filter((payload) => check('a', payload)?.problems.length === 0)).toEqual([]);
});

test('a number is not checked if the digits that decide are lost, and the next one is', () => {
  const rules = [{ pattern: 'a', schemas: [{ maximum: 2 ** 63 }] }];
  const registry = new SchemaRegistry(jsonRules({ from: 'a design', rules }));

  expect(registry.check('a', Buffer.from('9223372036854775808'))?.unchecked).toContain('cannot be compared exactly');
  expect(registry.check('a', Buffer.from('1'))).toMatchObject({ problems: [], unchecked: null });
});

test.each([
  [{ unevaluatedProperties: false }, 'note is not in the schema'],
  [{ propertyNames: { maxLength: 2 } }, 'note has a name that the schema does not allow'],
  [{ properties: { note: false } }, 'note is not allowed'],
])('%j names the field', (schema, problem) => {
  const { problems } = project([{ subject: 'a', file: 'a.json' }], { 'a.json': { type: 'object', ...schema } });

  expect(problems('a', '{"note":1}')).toEqual([problem]);
});

test.each([
  { asyncapi: '2.6.0', channels: { 'r.a': { publish: { message: { $ref: 'api/parts.yaml#/message' } } } } },
  { asyncapi: '3.0.0', channels: { a: { $ref: './api/parts.yaml#/channel' } } },
])('AsyncAPI $asyncapi can have its messages and channels in other files', (document) => {
  const { problems } = project([], {
    'asyncapi.yaml': document,
    'api/parts.yaml': {
      channel: { address: 'r.a', messages: { m: { $ref: '#/message' } } },
      message: { payload: { properties: { to: { $ref: 'address.yaml' } } } },
    },
    'api/address.yaml': ADDRESS,
  });

  expect(problems('r.a', '{"to":{}}')).toEqual(['to.zip is missing']);
});

test('type chooses among the schemas of a file, and a placeholder is a wildcard', () => {
  const entries = [{ subject: 'r.{id}', type: 'Order' }, { subject: 'typo', type: 'Ordr' }, { subject: 'none' }];
  const definitions = { Order: { properties: { id: { $ref: '#/definitions/Id' } } }, Id: { type: 'integer' } };
  const { check, problems } = project(
    entries.map((entry) => ({ ...entry, file: 's.json' })),
    { 's.json': { definitions } },
  );

  expect(problems('r.a', '{"id":"x"}')).toEqual(['id must be an integer']);
  for (const subject of ['typo', 'none']) expect(check(subject, '{}')?.unchecked).toContain('its schemas: Order, Id');
});

test('a Protobuf file can define options of its own', () => {
  const { problems } = project([{ subject: 'a', file: 'a.proto' }], {
    'a.proto': `syntax = "proto3"; import "google/protobuf/timestamp.proto"; import "google/protobuf/descriptor.proto";
      extend google.protobuf.FieldOptions { bool secret = 5000; }
      message A { string pin = 1 [(secret) = true]; google.protobuf.Timestamp at = 2; }`,
  });

  expect(problems('a', Uint8Array.of(8, 1))).toEqual([expect.stringContaining('pin')]);
});

test('the choices of a text keep their digits in YAML', () => {
  const { problems } = project([{ subject: 'a', file: 's.yaml' }], { 's.yaml': '{ type: string, enum: [007, 1.10] }' });

  expect(['"007"', '"1.10"', '"7"'].map((text) => problems('a', text)?.length)).toEqual([0, 0, 1]);
});

test('a schema in YAML can merge another', () => {
  const text = 'x-base: &base { required: [id] }\n<<: *base\ntype: object\n';

  expect(project([{ subject: 'a', file: 's.yaml' }], { 's.yaml': text }).problems('a', '{}')).toEqual([
    'id is missing',
  ]);
});

test.each([
  [{ type: 'object', requried: ['id'] }, 'requried'],
  [{ items: { $ref: '#/$defs/a' }, $defs: { a: { properties: { id: { maxlength: 3 } } } } }, 'maxlength'],
  [{ customer: 7, total: 12.5 }, 'no rule'],
  [{ 'x-note': 'ours', properties: { require: { $ref: '#' } }, example: { typ: 1 } }, undefined],
  [{ description: 'anything' }, undefined],
])('the schema %j is doubted for: %s', (schema, words) => {
  const { check } = project([{ subject: 'a', file: 's.json' }], { 's.json': schema });

  expect(check('a', '{}')?.doubt).toEqual(words && expect.stringContaining(words));
});

test('a wider schema does not stand in for one that was not found', () => {
  const { check } = project([{ subject: 'orders.>', file: 'any.json' }], {
    'any.json': { type: 'object' },
    'asyncapi.yaml': { asyncapi: '2.6.0', channels: { 'orders.new': { publish: { message: { $ref: '#/nowhere' } } } } },
  });

  expect(check('orders.new', '{}')).toMatchObject({ isUnread: true });
  expect(check('orders.old', '{}')).toMatchObject({ unchecked: null, problems: [] });
});

test.each([
  ['Line', true],
  ['Order', true],
  ['Lien', false],
])('the type %s of order.json is usable: %s', (type, isUsable) => {
  const { check } = project([{ subject: 'a', file: 'order.json', type }], {
    'order.json': { type: 'object', $defs: { Line: { required: ['sku'] } } },
  });

  expect(check('a', '{}')?.unchecked === null).toBe(isUsable);
});

test('channels with one pattern are told apart by their fixed parts and values', () => {
  const channel = (address: string, field: string, values?: string[]) => [
    field,
    { address, parameters: { id: { enum: values } }, messages: { m: { payload: { required: [field] } } } },
  ];
  const channels = Object.fromEntries([
    channel('a.dev-{id}', 'device'),
    channel('a.usr-{id}', 'user'),
    channel('b.{id}', 'created', ['created']),
    channel('b.{id}', 'deleted', ['deleted']),
    channel('c', 'first'),
    channel('c', 'second'),
  ]);
  const { check, problems } = project([], { 'asyncapi.yaml': { asyncapi: '3.0.0', channels } });

  expect(problems('a.usr-1', '{"device":1}')).toEqual(['user is missing']);
  expect(check('a.other', '{}')).toBeNull();
  expect(problems('b.deleted', '{"created":1}')).toEqual(['deleted is missing']);
  for (const body of ['{"first":1}', '{"second":1}']) expect(check('c', body)?.doubt).toContain('a second schema');
});

test.each([
  { properties: { required: ['a'] } },
  { properties: { total: 'number' } },
  { properties: { additionalProperties: false } },
  { properties: { total: { min: 5 } } },
  { properties: { total: { anyOf: ['number'] } } },
  { type: 'object', total: { type: 'number' } },
])('no payload simply fits the malformed schema %j', (schema) => {
  expect(project([{ subject: 'a', file: 's.json' }], { 's.json': schema }).check('a', '{}')).toHaveProperty('doubt');
});

test.each(['a.b, a.c', 'a.b*', '{{p}}.b', 'a.>.b'])('a schema for %s leaves payloads not checked', (subject) => {
  expect(project([{ subject, file: 's.json' }], { 's.json': {} }).check('a.b', '{}')).toMatchObject({ isUnread: true });
});

test.each([
  [{ type: 'number' }, 0, 0],
  [{ type: 'decimal' }, 1, 0],
  [{ type: 'number', min: 1 }, 0, 1],
])('the schema %j has %i problems and %i remarks', (schema, ...counts) => {
  project([{ subject: 'a', file: 's.json' }], { 's.json': schema });

  const { problems, remarks } = checkSchemas(readProject(join(dir, 'jetlab.yaml')), new FolderGuard(dir));

  expect([problems.length, remarks.length]).toEqual(counts);
});

test('a channel whose schema is not found is a remark of the check', () => {
  const channels = { 'a.b': { publish: { message: { $ref: '#/components/messages/missing' } } } };
  project([{ file: 'api.json' }], { 'api.json': { asyncapi: '2.6.0', channels } });

  const { remarks } = checkSchemas(readProject(join(dir, 'jetlab.yaml')), new FolderGuard(dir));

  expect(remarks).toMatchObject([{ text: expect.stringContaining('a.b is not checked against api.json') }]);
});

test('an allowed value such as 007 is a text, as in a request', () => {
  const { problems } = project([{ subject: 'a', file: 'a.yaml' }], { 'a.yaml': 'enum: [007, 1.10]\n' });

  expect(['"007"', '1.10', '7'].map((payload) => problems('a', payload)?.length)).toEqual([0, 0, 1]);
});

test.each(['enum: [-1, +1]', 'type: integer\nenum: [01, 02]'])('the number 1 fits %j', (schema) => {
  expect(project([{ subject: 'a', file: 'a.yaml' }], { 'a.yaml': schema }).problems('a', '1')).toEqual([]);
});
