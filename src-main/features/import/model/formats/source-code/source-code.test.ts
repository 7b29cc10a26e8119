import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { gapsOf, read } from '../../testing/read-import.ts';

/** Ways to define a list of subjects: the text before the items, one item, and the text after them. */
const FORMS: [before: string, item: (name: string, subject: string) => string, after: string][] = [
  ['export enum Subjects {', (name, subject) => `${name} = '${subject}',`, '}'],
  ['export const subjects = {', (name, subject) => `${name}: '${subject}',`, '};'],
  ['module.exports = {', (name, subject) => `${name}: '${subject}',`, '};'],
  ['package x\nvar Subjects = []string{', (_, subject) => `"${subject}",`, '}'],
];
const SUBJECTS = ['orders.created', 'orders.paid', 'orders.sent'];
const subjectsOf = (text: string) => read(text, 'subjects').design.subjects.map(({ subject }) => subject);

test('block comments hide no subject, and add none, wherever they stand', async () => {
  const gap = fc.constantFrom(
    ' ',
    '\n  ',
    ' /* since 2.0 */ ',
    " /* it's old */\n  ",
    ' /* OLD = "old.one",\n  "old.two", */ ',
  );
  await fc.assert(
    fc.property(fc.constantFrom(...FORMS), fc.array(gap, { minLength: 3, maxLength: 3 }), (form, gaps) => {
      const [before, item, after] = form;
      const items = SUBJECTS.map((subject, at) => `${gaps[at]}${item(`NAME_${at}`, subject)}`);

      expect(subjectsOf(`${before}${items.join('')}\n${after}\n`)).toEqual(SUBJECTS);
    }),
  );
});

test('a wildcard after a slash begins no comment', () => {
  expect(subjectsOf('const TopicA = "a/*"\nconst TopicB = "b.x"\nconst TopicC = "*/c"\n')).toEqual([
    'a.*',
    'b.x',
    '*.c',
  ]);
});

test.each([
  'SUBJECTS = ["orders.created", "orders.paid"]\n',
  '_CREATED_SUBJECT = "orders.created"\n_PAID_SUBJECT = "orders.paid"\n',
  'subjects = ("orders.created", "orders.paid")\n',
  'SUBJECTS: list[str] = [\n    "orders.created",\n    "orders.paid",\n]\n',
  'SUBJECTS = {\n    "created": "orders.created",\n    "paid": "orders.paid",\n}\n',
])('the list %j of Python has both subjects', (text) => {
  expect(subjectsOf(text)).toEqual(['orders.created', 'orders.paid']);
});

test('a text that the program joins to others is assumed', () => {
  expect(gapsOf('const SubjectA = ["orders", "b"].join(".");\n')).toContain('orders is in an expression');
});

test.each(['never for "test" orders', 'payload is `Order` as JSON', 'replaces "orders.made" since v2', 'n = 5'])(
  'the comment %j is the purpose, as it is written',
  (purpose) => {
    expect(read(`SUBJECT_PAID = "orders.paid"  # ${purpose}\n`).design.subjects).toEqual([
      { subject: 'orders.paid', purpose },
    ]);
  },
);

test.each([
  'const SubjectPaid = "orders.paid" /* after payment */',
  'const SubjectPaid = "orders.paid"; /** after payment */ ',
])('the block comment at the end of %j is the purpose', (line) => {
  expect(read(`${line}\n`).design.subjects).toEqual([{ subject: 'orders.paid', purpose: 'after payment' }]);
  expect(gapsOf(`${line}\n`)).toBe('');
});

test.each([
  ['const SubjectPaid = /* after payment */ "orders.paid";', 'a comment'],
  ['const SubjectPaid = "orders.paid" /* v2 */ // after payment', 'a comment'],
  ['const SubjectPaid = "orders.paid" /* after\npayment */', 'a comment'],
  ['enum Subject {\n  PAID("orders.paid", "after payment");\n}', 'the text "after payment"'],
])('what %j says besides its subject is named', (text, detail) => {
  expect(gapsOf(`${text}\n`)).toContain(`a detail of subject orders.paid: The line also has ${detail}`);
});

test.each([
  '"""Names."""\nfrom typing import Final\nsubjects: Final = []\n# Paid\npaid_subject = "orders.paid"',
  '# Subjects\nPAID = "orders.paid"',
  'paid_subject = "orders.paid"',
])('a Python module without a function is read: %j', (text) => {
  expect(subjectsOf(text)).toEqual(['orders.paid']);
});

test('the packages that a Go file imports are no subjects', () => {
  const code = 'package a\n\nimport (\n\t"log/slog"\n)\n\nconst Paid = "orders.paid"\n';

  expect(read(code, 'subjects').design.subjects).toEqual([{ subject: 'orders.paid' }]);
});
