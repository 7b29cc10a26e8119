import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { emptyDesign, type Design } from '../document.ts';
import { applyChange } from '../edit/change.ts';
import { applyHouseRules } from '../lint/house-lint.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { renameSubjects } from '../move/follow-subjects.ts';
import { toPattern } from '../tokens.ts';
import { HouseCheck, correctedName } from './check-names.ts';
import { parseHouseRules, type HouseRules } from './house-rules.ts';

const RULES = `
form: domain.version.entity.id?.event
tokens:
  domain: { values: [orders, payments] }
  id: { is: placeholder }
  event: { is: word }
case: kebab-case # for all words
placeholders: camelCase
words: { client: customer, tmp: }
except: [legacy.>]
`;

function rulesOf(text: string): HouseRules {
  const { rules, problems } = parseHouseRules(text);
  if (rules === null) throw new Error(problems.map((problem) => problem.text).join('; '));
  return rules;
}

test.each([
  ['orders.v1.item.{orderId}.paid', []],
  ['orders.v1.item.paid', []],
  ['legacy.Anything', []],
  ['$KV.x.y', []],
  ['orders.v1.client.paid', ['client, but the word is customer → orders.v1.customer.paid']],
  ['orders.v1.item.{clientId}.paid', ['{clientId}, but the word is customer → orders.v1.item.{customerId}.paid']],
  ['orders.v1.tmp-item.paid', ['tmp-item, a word that is not used']],
  ['orders.v1.OrderItem.paid', ['OrderItem, which is not kebab-case → orders.v1.order-item.paid']],
  ['orders.v1.item.{order_id}.paid', ['{order_id}, which is not camelCase → orders.v1.item.{orderId}.paid']],
  ['orders.item.paid', ['no version as token 2 → orders.v1.item.paid']],
  ['orders.item.{id}.paid', ['no version as token 2 → orders.v1.item.{id}.paid']],
  ['orders.item.v2.paid', ['its version as token 3, not 2 → orders.v2.item.paid']],
  ['order.v1.item.paid', ['order as token 1, which is not one of these: orders, payments → orders.v1.item.paid']],
  ['stock.v1.item.paid', ['stock as token 1, which is not one of these: orders, payments']],
  ['orders.v1.item.{id}.paid.twice', ['more tokens than domain.version.entity.id.event']],
])('%s has %j', (subject, wanted) => {
  const breaches = new HouseCheck(rulesOf(RULES)).breachesOf(subject);

  const reported = breaches.map(({ says, corrected }) =>
    corrected === null ? says : `${says} → ${corrected.map((token) => token.text).join('.')}`,
  );
  expect(reported).toEqual(wanted);
});

test('a name with several faults is corrected in one step', () => {
  const corrected = correctedName(new HouseCheck(rulesOf(RULES)), 'Order.ClientItem.{order_id}.Paid');

  expect(corrected?.map((token) => token.text).join('.')).toBe('orders.v1.customer-item.{orderId}.paid');
});

describe('the text of the rules', () => {
  test('keeps words that look like numbers as they are written', () => {
    const { rules } = parseHouseRules('form: a.v\ntokens:\n  v: { values: [01, 2] }\nwords: { 01: 007 }');

    expect(rules).toMatchObject({ tokens: { v: { values: ['01', '2'] } }, words: { '01': '007' } });
  });

  test.each([
    ['form: a..b', '1:1 form: “” must be a name, perhaps with ?, * or + behind it'],
    [
      'case: Kebab',
      '1:1 case: it must be kebab-case, snake_case, camelCase, PascalCase, lowercase, or UPPER_CASE, not "Kebab"',
    ],
    ['form: a.b\ntokens:\n  c: { is: word }', '3:3 tokens.c: no form has this token'],
    ['form: a\ntokens:\n  a: { pattern: "[" }', '3:3 tokens.a: [ is not a valid regular expression'],
    ['version: 1\nsevrity: error', '2:1 the field sevrity does not exist here. The nearest known name is severity'],
    ['colour: red', '1:1 the field colour does not exist here'],
    ['case: [', '1:8'],
  ])('%j is refused with its line', (text, wanted) => {
    const { rules, problems } = parseHouseRules(text);

    expect(rules).toBeNull();
    expect(problems.map((problem) => `${problem.line}:${problem.column} ${problem.text}`).join('\n')).toContain(wanted);
  });
});

const design: Design = {
  ...emptyDesign('x'),
  placeholders: [{ name: 'order_id', type: 'uuid' }],
  subjects: [
    { subject: 'orders.client.{order_id}.paid', durability: 'loss-critical' },
    { subject: 'orders.client.{order_id}.made', durability: 'loss-critical' },
    { subject: 'orders.item.moved' },
  ],
  streams: [
    { name: 'ORDERS', subjects: ['orders.client.>'] },
    { name: 'COPY', sources: [{ name: 'ORDERS', filter_subject: 'orders.client.*.paid' }] },
  ],
  consumers: [{ stream: 'ORDERS', durable_name: 'billing', filter_subject: 'orders.client.*.paid' }],
  mappings: [{ subject: 'shop.client', to: [{ subject: 'orders.client.{{wildcard(1)}}.paid' }] }],
  roles: [{ name: 'till', publish: { allow: ['*.client.*.paid'] }, subscribe: { allow: ['orders.client.> till'] } }],
  notes: [{ on: 'orders.client', text: 'People' }],
};

test('a fix renames a word everywhere, and lint counts each fault once', () => {
  const rules = rulesOf('words: { client: customer }\nseverity: warning');
  const [violation, ...others] = lintDesign(design, rules).filter((violation) => violation.rule.startsWith('house'));

  expect(others).toEqual([]);
  expect(violation).toMatchObject({
    severity: 'warning',
    text: '2 subjects, such as orders.client.{order_id}.paid, have client, but the word is customer.',
    fixes: [{ title: 'Rename client to customer everywhere' }, { title: 'Apply all house rules' }],
  });
  const next = applyChange(design, violation!.fixes[0]!.change(design)).design;
  expect(next.subjects[0]?.subject).toBe('orders.customer.{order_id}.paid');
  expect(next.streams).toEqual([
    { name: 'ORDERS', subjects: ['orders.customer.>'] },
    { name: 'COPY', sources: [{ name: 'ORDERS', filter_subject: 'orders.customer.*.paid' }] },
  ]);
  expect(next.consumers[0]?.filter_subject).toBe('orders.customer.*.paid');
  // The mapping's source stays unchanged, because clients still publish on it. Only its destination is renamed.
  expect(next.mappings).toEqual([
    { subject: 'shop.client', to: [{ subject: 'orders.customer.{{wildcard(1)}}.paid' }] },
  ]);
  expect(next.roles[0]).toMatchObject({
    publish: { allow: ['*.customer.*.paid'] },
    subscribe: { allow: ['orders.customer.> till'] },
  });
  expect(next.notes[0]?.on).toBe('orders.customer');
});

test('all rules are applied at once, with the placeholders', () => {
  const rules = rulesOf('form: domain.version.entity.id?.event\nwords: { client: customer }\nplaceholders: camelCase');

  const next = applyChange(design, applyHouseRules(design, rules)).design;

  expect(next.subjects.map((subject) => subject.subject)).toEqual([
    'orders.v1.customer.{orderId}.paid',
    'orders.v1.customer.{orderId}.made',
    'orders.v1.item.moved',
  ]);
  expect(next.placeholders).toEqual([{ name: 'orderId', type: 'uuid' }]);
  expect(next.streams[0]?.subjects).toEqual(['orders.v1.customer.>']);
  expect(lintDesign(next, rules).filter((violation) => violation.rule.startsWith('house'))).toEqual([]);
});

test('after a rename, each pattern still matches the subjects that it matched', async () => {
  const token = fc.constantFrom('a', 'b', 'c', '{x}', '{y}');
  const subjects = fc.uniqueArray(
    fc.array(token, { minLength: 1, maxLength: 3 }).map((tokens) => ['r', ...tokens].join('.')),
    { minLength: 1, maxLength: 6 },
  );
  const pattern = fc
    .tuple(fc.array(fc.constantFrom('a', 'b', 'c', '*'), { maxLength: 3 }), fc.boolean())
    .map(([tokens, tail]) => ['r', ...tokens, ...(tail || tokens.length === 0 ? ['>'] : [])].join('.'));
  await fc.assert(
    fc.property(subjects, pattern, fc.constantFrom('word', 'insert'), (names, filter, how) => {
      const renames = new Map(
        names
          .filter((name) => name.includes('.a'))
          .map((name) => {
            const tokens = name.split('.').map((text, from) => ({ text: text === 'a' ? 'z' : text, from }));
            return [
              name,
              how === 'word' ? tokens : tokens.toSpliced(1, 0, { text: 'v1', from: null as never }),
            ] as const;
          }),
      );
      const before: Design = {
        ...emptyDesign('x'),
        subjects: names.map((subject) => ({ subject })),
        streams: [{ name: 'S', subjects: [filter] }],
      };
      const after = applyChange(before, renameSubjects(before, renames, '')).design;
      for (const name of names) {
        if (!subjectsCollide(toPattern(name), filter)) continue;
        const now =
          renames
            .get(name)
            ?.map((item) => item.text)
            .join('.') ?? name;
        expect(after.streams[0]?.subjects?.some((subject) => subjectsCollide(toPattern(now), subject))).toBe(true);
      }
    }),
  );
});
