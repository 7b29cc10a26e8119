import { expect, test } from 'vitest';
import type { SchemaField } from '#features/message/model/payload-schema.ts';
import { completeRequest } from './complete-request.ts';

const field = (path: string, more: Partial<SchemaField> = {}): SchemaField => ({
  path: path.split('.'),
  type: 'string',
  isRequired: false,
  choices: [],
  about: '',
  ...more,
});
const FIELDS = [
  field('id'),
  field('state', { choices: ['new', 'true'] }),
  field('to', { type: 'object' }),
  field('to.zip'),
];

/** Returns the labels of the completions at the cursor, which `|` marks in the text. */
async function labelsAt(marked: string): Promise<string[]> {
  const { options } = await completeRequest(marked.replace('|', ''), marked.indexOf('|'), {
    subjects: (typed) => Promise.resolve([{ subject: `${typed}create`, from: 'shop' }]),
    fields: (subject) => (subject === 'orders.{{id}}' ? FIELDS : []),
    variables: ['customer'],
  });
  return options.map(({ label }) => label);
}

test.each([
  ['subject: orders.|', ['orders.create']],
  ["steps:\n  - { subject: 'orders.|", ['orders.create']],
  ['expect:\n  stored:\n    - stream: A\n      subject: a.|', ['a.create']],
  ['how: r|\nsubject: a', ['jetstream', 'core', 'request']],
  ['subject: orders.{{id}}\nbody:\n  id: 1 # to: x\n  |', ['state', 'to']],
  ["subject: 'orders.{{id}}'\r\nbody: { id: 'a, b: {', to: { z| } }", ['zip']],
  ['subject: orders.{{id}}\nbody: { to: { zip: 1 }, state: |', ['new', '"true"']],
  ['steps:\n  - subject: other\n  - subject: orders.{{id}}\n    body:\n      to:\n        |', ['zip']],
  ['steps:\n  - subject: orders.{{id}}\n  - subject: other\n    body:\n      |', []],
  ['expect:\n  keys:\n    - { bucket: a, |', ['key', 'value', 'exists']],
])('what can follow in %j', async (marked, labels) => {
  expect(await labelsAt(marked)).toEqual(labels);
});

test('the fields of the file are offered once, and variables between braces', async () => {
  const fields = await labelsAt('jetlab: request\nbody:\n  a: 1\nsu|');
  expect(fields).toEqual(expect.arrayContaining(['subject', 'expect', 'steps']));
  expect(fields).not.toContain('body');

  const variables = await labelsAt("variables: { total: 1 }\nkeep:\n  orderId: answer.id\nbody: '{{|");
  expect(variables.slice(0, 4)).toEqual(['total', 'orderId', 'customer', 'uuid']);
});
