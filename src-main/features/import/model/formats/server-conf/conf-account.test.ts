import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { gapsOf, read } from '../../testing/read-import.ts';

test.each([
  ['1k', 1_000],
  ['2KB', 2_048],
  ['$MAX', undefined],
])('%s in a configuration is %s', (written, max) => {
  const text = `authorization { users: [{ user: a, permissions: { allow_responses: { max: ${written} } } }] }`;

  expect(read(text).design.roles[0]?.allow_responses).toEqual({ max });
  expect(gapsOf(text).includes('as a whole number')).toBe(max === undefined);
});

test.each([
  ['authorization.mappings', 'authorization { users: [{ user: a }], mappings: { a.b: c.d } }'],
  ['not user beside it', 'authorization { users: [{ user: a }], user: b }'],
  ['not service beside it', 'accounts { A { exports: [{ stream: a.b, service: c.d }] }, B {} }'],
])('an option in a place where it does not count is named: %s', (remark, text) => {
  expect(gapsOf(text)).toContain(remark);
});

test('an account alone has no users from outside', () => {
  const text = 'authorization { users: [{ user: c }] }\naccounts { A { users: [{ user: a }] }, B {} }';

  expect(importDesign(text, 'file', 'A').imported?.design.roles).toEqual([{ name: 'a' }]);
});

test('each of many ignored options is named', () => {
  const options = Array.from({ length: 60 }, (_, at) => `option_${at}_x`);

  const gaps = gapsOf(`mappings { a.b: c.d }\n${options.map((name) => `${name}: 1\n`).join('')}`);

  expect(options.filter((name) => !gaps.includes(name))).toEqual([]);
});

test('an import with a prefix gives the subject that its account sees too', () => {
  const { design } = read('accounts { B { imports: [{ stream: { account: A, subject: ev.> }, prefix: from }] } }');

  expect(design.subjects).toEqual([{ subject: 'ev.>' }, { subject: 'from.ev.>' }]);
});
