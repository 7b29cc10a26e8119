import { expect, test } from 'vitest';
import { jsonRules, SchemaRegistry } from '#features/message/service/payload/schema/schema-registry.ts';
import { jsonSchemaRules } from './json-schema-rules.ts';

test('a named schema can refer to the root of its file', () => {
  const line = { properties: { order: { $ref: '#' }, orderId: { $ref: '#/properties/id' } } };
  const file = { required: ['id'], properties: { id: { type: 'integer' } }, $defs: { line } };
  const registry = new SchemaRegistry(jsonRules(jsonSchemaRules('order.json', 'a', file, 'line')));

  expect(registry.check('a', Buffer.from('{"order":{},"orderId":"x"}'))?.problems).toEqual([
    'order.id is missing',
    'orderId must be an integer',
  ]);
});
