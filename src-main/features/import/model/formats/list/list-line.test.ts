import { expect, test } from 'vitest';
import { hasGaps } from '../../remarks/account.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const subjectsOf = (text: string): string[] => read(text, 'subjects').design.subjects.map(({ subject }) => subject);
const BOTH = ['orders.created', 'orders.paid'];
const MARKS = ['@', '`@`', '**@**', '**`@`**', '“@”'];

test.each(['- ', '* ', '+ ', '• ', '◦ ', '1. ', '(1) ', 'a) '])('the bullet %j changes no name', (bullet) => {
  for (const mark of MARKS) {
    const item = (name: string): string => bullet + mark.replace('@', name);
    const list = BOTH.map(item).join('\n');
    const tree = `${item('orders')}\n    ${item('created')}\n    ${item('paid')}`;

    expect([list, subjectsOf(list)]).toEqual([list, BOTH]);
    expect([tree, subjectsOf(tree)]).toEqual([tree, BOTH]);
  }
});

test.each([
  'orders\n|-- created\n`-- paid',
  'orders\n+-- created\n\\-- paid',
  'orders\n├─ created\n╰─ paid',
  '# Subjects\n\n- orders\n  - created\n  - paid',
])('%j is a tree without a gap', (text) => {
  expect(subjectsOf(text)).toEqual(BOTH);
  expect(hasGaps(read(text, 'subjects').account)).toBe(false);
});

test.each([
  ['orders\n  *  # any id\n    created\n    paid', ['orders.*.created', 'orders.*.paid']],
  ['orders\n  ~~old~~\n    sent\n  created\n  paid', BOTH],
  ['- Order events\n  - orders.created\n  - orders.paid', BOTH],
  ['orders.created\n  subscribers: mail, billing\norders.paid\n  Sent later.', BOTH],
  ['- orders.created, orders.paid', BOTH],
  ['- orders.created (new)\n- orders.paid', BOTH],
  ['- Created: `orders.created`\n- Paid: `orders.paid`', BOTH],
  ['orders.<order id>.paid\nhome/living room/temp', ['orders.{order-id}.paid', 'home.living-room.temp']],
])('%j has the subjects %j', (text, subjects) => {
  expect(subjectsOf(text)).toEqual(subjects);
});

test.each([
  ['home/living room\nhome/kitchen', 'ends these names at a blank'],
  ['home\n├── living room\n└── kitchen', 'ends these names at a blank'],
  ['orders\n- created\n- paid', 'does not join'],
  ['orders\n created\n paid', 'does not join'],
  ['orders,\n,created\n,paid', 'does not join'],
  ['name\norders\npayments', 'not as headings: name'],
  ['- [ ] orders.created\n- [x] orders.paid', 'not ticked: orders.created'],
  ['orders\n├── ...\n│   └── eu\n└── paid', 'uneven'],
])('the account of %j says “%s”', (text, words) => {
  expect(gapsOf(text)).toContain(words);
});
