import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { gapsOf, read } from '../testing/read-import.ts';

const FILES = {
  table: (name: string) => `| Topic | Purpose |\n|-|-|\n| \`${name}\` | test |\n`,
  AsyncAPI: (name: string) => `asyncapi: 2.6.0\nchannels:\n  '${name}': {}\n`,
};
const PLAIN = ['paid', 'v1', '{id}', '{user_id}'];
const DOUBTFUL = [
  '...',
  '.',
  '#',
  '{a/b}',
  '<owner/repo>',
  '{2024-01}',
  '{a.b,a.c}',
  '{a or b}',
  '[a-z]',
  '${A:?unset}',
  'a%20b%20c',
];

test.each(Object.entries(FILES))('a name in a file (%s) keeps its tokens, or its line is named', async (_, fileOf) => {
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(...PLAIN, ...DOUBTFUL), { maxLength: 2 }), (inner) => {
      const tokens = ['shop', ...inner, 'state'];
      const file = fileOf(tokens.join('/'));

      if (inner.some((token) => DOUBTFUL.includes(token))) expect(gapsOf(file)).toContain('Assumed, line 3');
      else expect([read(file).design.subjects[0]?.subject, gapsOf(file)]).toEqual([tokens.join('.'), '']);
    }),
  );
});

test('two lists of values that give one name to their placeholders are named', () => {
  expect(gapsOf(FILES.table('a.{a-b,c}.{a,b-c}'))).toContain('{a-b-c} has the values of an earlier placeholder');
});

test.each(['a/[id]', 'a/:id', 'a.+', 'a/*'])(
  'the wildcard that %s is not for Mosquitto or RabbitMQ is named',
  (name) => {
    const binding = { source: 'x', destination: 'q', destination_type: 'queue', routing_key: name };

    expect(gapsOf(`user u\ntopic read ${name}\n`)).toContain('no such wildcard');
    expect(gapsOf(JSON.stringify({ exchanges: [], queues: [], bindings: [binding] }))).toContain('has a wildcard');
  },
);

test.each(Object.entries(FILES))('a placeholder (%s) has the values that the account says', (_, fileOf) => {
  expect(gapsOf(fileOf('a.{x,y}'))).toContain('that is x or y');
  expect(read(fileOf('a.{x,y}')).design.placeholders).toEqual([{ name: 'x-y', type: 'enum', values: ['x', 'y'] }]);
});
