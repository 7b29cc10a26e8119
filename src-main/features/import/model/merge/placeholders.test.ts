import { expect, test } from 'vitest';
import { emptyDesign, type Design } from '#features/design/model/document.ts';
import { accountOf, describeEntry } from '../remarks/account.ts';
import { importOf } from '../testing/read-import.ts';
import { proposePlaceholders, withPlaceholders, type PlaceholderProposal } from './placeholders.ts';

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
  const given = importOf('Subject,Messages per second,Retention,Owner\no.11.paid,0.1,1d,-\no.12.paid,0.2,30d,sales');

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

test.each([
  ['Subject,Rate\no.11.paid,5/s\no.12.paid,-', 'Assumed, line 3: o.12.paid has no rate'],
  ['Subject\no.11.paid\no.12.open', 'Changed, line 3: The design has o.12.open as o.{o}.open'],
  [
    'Subject,Publishers\no.11.paid,"p1,p2"\no.12.paid,"p2,p1"',
    'Changed, line 3: o.11.paid (line 2), o.12.paid (line 3) are one',
  ],
])('with placeholders, the gravest remarks on %j have %j', (text, remark) => {
  const given = importOf(text);

  const account = accountOf(withPlaceholders(given, proposePlaceholders(given.design)));

  const gravest = account.filter(({ kind }) => kind === account[0]?.kind);
  expect(gravest.map(describeEntry).join('\n')).toContain(remark);
});

test('a note follows its subject, and a placeholder in use keeps its meaning', () => {
  const given = { ...design('o.1.x', 'o.2.x', 'p.{o}'), notes: [{ on: 'o.1.x', text: 'Ask first' }] };

  expect(applied(given, proposePlaceholders(given)).notes).toEqual([{ on: 'o.{o2}.x', text: 'Ask first' }]);
});
