import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const version2 = (channels: object): string => JSON.stringify({ asyncapi: '2.6.0', channels });
const version3 = (channels: object, operations = {}): string =>
  JSON.stringify({ asyncapi: '3.0.0', channels, operations });
const withId = (schema: object) => ({ parameters: { id: { schema } } });
const withMessage = (message: object): string => version2({ a: { publish: { message } } });

test('a parameter has the values of all its channels', () => {
  const { design, notes } = read(version2({ 'a.{id}': withId({ enum: ['x'] }), 'b.{id}': withId({ enum: ['y'] }) }));

  expect(design.placeholders).toMatchObject([{ values: ['x', 'y'] }]);
  expect(notes).toEqual(['{id} has other values in an earlier channel. The design allows all of them.']);
});

test('each routing key is a subject, and the address that they replace is named', () => {
  const { design, notes } = read(version2({ a: { publish: { bindings: { amqp: { cc: ['b', 'c'] } } } } }));

  expect(design.subjects).toMatchObject([{ subject: 'b' }, { subject: 'c' }]);
  expect(notes).toEqual([
    'The design has b, c from a binding in place of a.',
    expect.stringContaining('no info.title'),
  ]);
});

test.each([
  ['sent.yaml', withMessage({ $ref: 'sent.yaml' })],
  ['messages/gone', withMessage({ $ref: '#/components/messages/gone' })],
  ['vnd.apache.avro', withMessage({ payload: { schemaFormat: 'application/vnd.apache.avro', schema: {} } })],
  ['several examples', withMessage({ examples: [{ payload: 1 }, { payload: 2 }] })],
  [
    'several payloads',
    version2({ a: { publish: { message: { payload: { type: 'string' } } }, subscribe: { message: { payload: {} } } } }),
  ],
  ['several descriptions', version3({ a: { address: 'x', description: 'A' }, b: { address: 'x', description: 'B' } })],
  ['type integer', version2({ 'a.{id}': withId({ format: 'uuid' }), 'b.{id}': withId({ type: 'integer' }) })],
  [
    'neither send nor receive',
    version3({ a: { address: 'x' } }, { o: { action: 'publish', channel: { $ref: '#/channels/a' } } }),
  ],
])('the account names %j', (named, text) => {
  expect(gapsOf(text)).toContain(named);
});

test('of two channels with one address, the design has the payload of the first', () => {
  const channel = (type: string) => ({ address: 'x', messages: { one: { payload: { type } } } });
  const text = version3({ a: channel('string'), b: channel('number') });

  expect(read(text).design.subjects).toMatchObject([{ schema: { type: 'string' } }]);
  expect(gapsOf(text)).toContain('x has several payloads, and the design has only one of them');
});
