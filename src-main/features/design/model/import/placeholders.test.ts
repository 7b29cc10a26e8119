import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '../document.ts';
import { accountOf, describeEntry } from './account.ts';
import { proposePlaceholders, withPlaceholders, type PlaceholderProposal } from './placeholders.ts';
import { read } from './testing/read-import.ts';

const applied = (design: Design, proposals: PlaceholderProposal[]) =>
  withPlaceholders({ kind: '', design, lines: [], remarks: [], parts: [] }, proposals).design;

const design = (...subjects: string[]) => ({
  ...emptyDesign('x'),
  subjects: subjects.map((subject) => ({ subject, publishers: [subject] })),
});

test('proposes a placeholder for tokens that differ in a number, and merges their subjects', () => {
  const given = design('shop.order-4711.paid', 'shop.order-4712.paid', 'shop.order-4712.open');
  const proposals = proposePlaceholders(given);

  expect(proposals).toMatchObject([{ values: ['order-4711', 'order-4712'], placeholder: { name: 'order' } }]);
  expect(applied(given, proposals).subjects).toEqual([
    { subject: 'shop.{order}.paid', publishers: ['shop.order-4711.paid', 'shop.order-4712.paid'] },
    { subject: 'shop.{order}.open', publishers: ['shop.order-4712.open'] },
  ]);
  expect(applied(given, [])).toBe(given);
});

test.each([
  [['orders.17.paid', 'orders.18.paid'], ['orders.{order}.paid']],
  [['a.2026-01-01', 'a.2026-01-02'], ['a.{a}']],
  [['orders.v1.paid', 'orders.v2.paid'], []],
  [['air.pm10', 'air.pm25'], []],
  [['orders.paid', 'orders.open'], []],
])('finds values in %j', (subjects, result) => {
  const given = design(...subjects);
  const proposals = proposePlaceholders(given);

  const expected = result.length === 0 ? subjects : result;
  expect(applied(given, proposals).subjects.map((subject) => subject.subject)).toEqual(expected);
});

test('the account says what merged subjects lose and gain', () => {
  const given = read('Subject,Messages per second,Retention,Owner\no.11.paid,0.1,1d,-\no.12.paid,0.2,30d,sales');

  const imported = withPlaceholders(given, proposePlaceholders(given.design));

  expect(imported.design.subjects).toEqual([{ subject: 'o.{o}.paid', rate: 0.3, keep: '1d', owner: 'sales' }]);
  expect(accountOf(imported).map(describeEntry)).toEqual(
    expect.arrayContaining([
      'Assumed, line 2: As o.{o}.paid, o.11.paid also has the owner of others.',
      'Left out, line 3: o.{o}.paid does not have the keep of o.12.paid.',
      'Taken, line 3: subject o.{o}.paid',
    ]),
  );
});
