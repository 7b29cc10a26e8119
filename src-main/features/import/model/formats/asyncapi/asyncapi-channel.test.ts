import { expect, test } from 'vitest';
import { asyncApi } from '#features/design/model/export/asyncapi.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const withSchema = (format: string): string => `asyncapi: 3.0.0
channels:
  paid: { address: a.b, messages: { m: { payload: { $ref: '#/components/schemas/Paid' } } } }
components:
  schemas:
    Paid: { schemaFormat: '${format}', schema: { type: string } }
`;

test('a component that names JSON Schema as its format gives the schema inside it', () => {
  const { subjects, schemas } = read(withSchema('application/schema+json;version=draft-07')).design;

  expect(subjects).toEqual([{ subject: 'a.b', schema: 'Paid' }]);
  expect(schemas).toEqual([{ name: 'Paid', schema: { type: 'string' } }]);
});

test('a component of another format is left out, also where it is used', () => {
  const text = withSchema('application/vnd.apache.avro;version=1.9.0');

  expect(read(text).design.subjects).toEqual([{ subject: 'a.b' }]);
  expect(read(text).design.schemas).toEqual([]);
  expect(gapsOf(text)).toMatch(/line 3: a\.b .*avro[^]*line 6: The schema Paid/);
});

test('an operation with a reply is a request, and a content type is exported as it came', () => {
  const { design } = read(`asyncapi: 3.0.0
channels:
  quote: { address: price.quote, messages: { m: { contentType: application/x-protobuf } } }
operations:
  ask: { action: send, channel: { $ref: '#/channels/quote' }, reply: {} }
`);

  expect(design.subjects).toMatchObject([{ kind: 'request', content_type: 'application/x-protobuf' }]);
  expect(asyncApi(design)).toContain('application/x-protobuf');
});
