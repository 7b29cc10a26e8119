import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

const subjectsOf = (text: string) => read(text, 'subjects').design.subjects;
const TREE = 'orders\n  created\n  paid\n';

test.each([
  TREE,
  `Subjects:\n${TREE}`,
  `Subjects:\n${TREE.replaceAll(/^(?=.)/gm, '  ')}`,
  `# Subjects\n\n\`\`\`\n${TREE}\`\`\`\n`,
  'orders\n├── orders.created\n└── orders.paid\n',
  'orders\n  orders.created\n  orders.paid\n',
])('the tree %j has its two subjects', (text) => {
  expect(subjectsOf(text)).toEqual([{ subject: 'orders.created' }, { subject: 'orders.paid' }]);
});

test.each([' - ', ' – ', ' # ', ' // ', ': ', '\t', ' ', ', '])(
  'a purpose after %j keeps its punctuation',
  (separator) => {
    const purpose = 'totals above 1,000 EUR; never refunds';

    expect(subjectsOf(`orders.new\norders.paid\norders.big${separator}${purpose}\n`).at(-1)).toEqual({
      subject: 'orders.big',
      purpose,
    });
  },
);

test.each(['#', '//', '-'])('a name in the words after %s is no subject, and the account says so', (separator) => {
  const text = `Subjects:\norders.new\norders.paid ${separator} was order.done, order.settled\n`;

  expect(subjectsOf(text).map(({ subject }) => subject)).toEqual(['orders.new', 'orders.paid']);
  expect(gapsOf(text)).toContain('order.settled as a part of the purpose');
});

test('a title with one plain name below it is still read', () => {
  expect(subjectsOf('Subjects:\norders\n')).toEqual([{ subject: 'orders' }]);
});

test('a column that may be a tree is named as assumed', () => {
  expect(gapsOf('Subject\norders\n  created')).toContain('Assumed, line 3: Jetlab takes each name alone');
});

test('keys that may only group topics are named as assumed', () => {
  expect(gapsOf('kafka:\n  topics:\n    required: [order-events]\n    optional: [audit-log]\n')).toContain(
    'Assumed, line 3: Jetlab takes the keys above a name as its first tokens, as in required.order-events.',
  );
});

test('a comment in a design is no unknown field', () => {
  expect(gapsOf('version: 1\nname: d\nstreams:\n  # all orders\n  - name: ORDERS\n    subjects: [orders.>]\n')).toBe(
    '',
  );
});

test('a misspelt permission of a design is named', () => {
  expect(gapsOf('version: 1\nname: d\nroles:\n  - { name: web, subscribe: { alow: [a.b] } }\n')).toContain(
    'Left out, line 4: subscribe.alow has no effect',
  );
});

test('the first item of a list is no title, whatever its purpose says', () => {
  expect(subjectsOf('orders.new - the subject, for billing\norders.paid\n')).toEqual([
    { subject: 'orders.new', purpose: 'the subject, for billing' },
    { subject: 'orders.paid' },
  ]);
});

test('the further lines of an ignored field are those of the page', () => {
  const users = ['a', 'b', 'c'].map(
    (name) => `  { user: ${name}, password: x, permissions: { publish: "${name}.>" } }`,
  );
  const page = ['# Users', '', '```', 'authorization { users = [', ...users, '] }', '```'].join('\n');

  expect(gapsOf(page)).toContain('line 5: Jetlab left out these fields: authorization.users.password (lines 5-7)');
});

test('a table can begin with a title that has a dot', () => {
  expect(subjectsOf('team.owner,subject\nshop,orders.paid\nshop,orders.new\n')).toEqual([
    { subject: 'orders.paid' },
    { subject: 'orders.new' },
  ]);
});

test.each(['', '  '])('nested bullets under a title are a tree, with the indentation %j', (indent) => {
  const text = ['Subjects:', '- orders', '  - created', '  - paid'].join(`\n${indent}`);

  expect(read(text).design.subjects.map(({ subject }) => subject)).toEqual(['orders.created', 'orders.paid']);
});

test('the levels of a tree with tabs and spaces are assumed', () => {
  expect(read('Subjects:\norders\n  created\n    eu\n\tpaid\n').notes.join()).toContain('with tabs and with spaces');
});
