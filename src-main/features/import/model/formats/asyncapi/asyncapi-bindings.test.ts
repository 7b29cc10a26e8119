import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

test.each(['channelBindings', 'schemas'])('a binding that refers to components.%s is read like any other', (part) => {
  const gaps = gapsOf(`asyncapi: 2.6.0
channels:
  a.b: { bindings: { amqp: { $ref: '#/components/${part}/C' } } }
components:
  ${part}:
    C: { is: queue, queue: { name: q1, durable: true } }`);

  expect(gaps).toContain('bindings.*.queue.durable');
  expect(gaps).not.toContain('.name');
});

test('a binding that refers to its own channel does not stop the import', () => {
  expect(
    gapsOf("asyncapi: 2.6.0\nservers: {}\nchannels: { a: { bindings: { amqp: { $ref: '#/channels/a' } } } }"),
  ).toContain('servers');
});
