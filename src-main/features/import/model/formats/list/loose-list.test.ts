import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { hasGaps } from '../../remarks/account.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

const NAMES = ['orders.created', 'orders.*.paid', 'users.new_user'];
const ITEMS = ['%', '`%`', '**%**', '"%"', '% - a remark', '% (event)', 'Created: %', 'Order created → %', 'Paid (%)'];

test.each([
  '%',
  '# Queues\n- q_a\n- q_b\n- q_c\n- q_d\n# Routing Keys\n## Users\n%',
  'We use NATS for all things.\n\n%\n\nAsk the team, please.',
  '---\ntitle: Doc\n---\n# Subjects\n%',
  'Subjects\n========\n\n%',
  '# Subjects\nPublishes:\n%\nSubscribes:\n- none',
])('a list is found in %j, however its items are written', (page) => {
  for (const bullet of ['- ', '* ', '1. ', ''])
    for (const item of ITEMS) {
      const text = page.replace('%', NAMES.map((name) => bullet + item.replace('%', name)).join('\n'));

      expect(
        read(text).design.subjects.map(({ subject }) => subject),
        text,
      ).toEqual(expect.arrayContaining(NAMES));
    }
});

test('the names after labels are assumed, and the labels are named', () => {
  expect(gapsOf('Created: orders.new\nPaid: orders.paid')).toMatch(/^Assumed[^]*“Created:”[^]*“Paid:”/);
});

test.each([
  'module a\n\nrequire (\n\tgithub.com/nats-io/nuid v1.0.1\n\tgolang.org/x/sys v0.5.0\n)',
  'Read about NATS here:\n\nDocs: docs.nats.io\nFile: main.go',
  'Dear all,\nsee you soon.\nLogin: first.last',
])('nothing is taken from %j', (text) => {
  expect(importDesign(text, 'file').imported).toBeNull();
});

test.each(['', '- ', '* ', '1. ', '  - '])('a heading or comment between items with %j is taken or named', (bullet) => {
  for (const title of ['', '# Subjects', 'Subjects:', 'Subject'])
    for (const line of ['# orders.old', '## orders.old', '## Kept 30 days', '# `orders.old`']) {
      const text = [title, `${bullet}orders.new`, line, `${bullet}orders.paid`].join('\n');
      const imported = read(text, 'subjects');
      const subjects = imported.design.subjects.map(({ subject }) => subject);
      const isHeadingTaken = line.startsWith('##') && subjects.length === 3;

      expect(subjects, text).toEqual(expect.arrayContaining(['orders.new', 'orders.paid']));
      expect(isHeadingTaken || hasGaps(imported.account), text).toBe(true);
    }
});

test('the headings in a YAML list are named without the items between them', () => {
  expect(gapsOf('topics:\n## Old\n- a.b\n## New\n- a.c')).toContain('these lines: 2, 4.');
});
