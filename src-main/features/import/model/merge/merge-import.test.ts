import { expect, test } from 'vitest';
import { applyChange } from '#features/design/model/edit/change.ts';
import { accountOf } from '#features/design/model/isolation/accounts.ts';
import { sentenceOf } from '../remarks/sentence.ts';
import { importOf } from '../testing/read-import.ts';
import { mergeImport } from './merge-import.ts';

function merged(first: string, second: string) {
  const { design } = importOf(first);
  const merge = mergeImport(design, importOf(second), 'The design');
  return { design: applyChange(design, merge).design, remarks: merge.remarks.map((one) => sentenceOf(one)) };
}

const ACCOUNTS = 'accounts { A { users: [{ user: a }] }, B { exports: [{ stream: b.c }] } }';

test.each(['A', 'B', 'C'])('the users of a file with only the account %s stay in that account', (name) => {
  const { design, remarks } = merged(ACCOUNTS, `accounts { ${name} { users: [{ user: new }] } }`);

  expect(design.roles.map((role) => accountOf(design, role))).toEqual(['A', name]);
  expect(remarks).toEqual([]);
});

test('a subject gets the services of both sides', () => {
  const table = (service: string) => `Subject,Publisher,Subscriber\na.b,till,${service}`;

  const { design, remarks } = merged(table('billing'), table('mail'));

  expect(design.subjects).toEqual([{ subject: 'a.b', publishers: ['till'], subscribers: ['billing', 'mail'] }]);
  expect(remarks).toEqual([]);
});

test.each([
  ['in the first one, A', ACCOUNTS, 'authorization { users: [{ user: c }] }'],
  ['not for each publisher', 'Subject,Rate,Publisher\na.b,5/s,p1', 'Subject,Rate,Publisher\na.b,5/s,p2'],
  ['The type of {id}', 'placeholders: [{ name: id, type: uuid }]', 'subjects: [{ subject: "b.{id}" }]'],
])('a merge says %j', (remark, first, second) => {
  expect(merged(first, second).remarks).toEqual([expect.stringContaining(remark)]);
});
