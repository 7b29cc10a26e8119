import { expect, test } from 'vitest';
import { importDesign } from '../../index.ts';
import { accountOf, describeEntry, hasGaps } from '../../remarks/account.ts';
import { COLUMN_USE_IDS } from './column-uses.ts';

test.each([
  ['Subject,Retention,Subscribers', 'a.b,1h,s1'],
  ['Service,Publishes', 's1,a.b'],
  ['Stream,Subjects', 'S,a.b'],
  ['Stream,Consumer,Ack policy', 'S,c1,all'],
])('beside %s, a column of any chosen use changes the design or is named', (titles, cells) => {
  const lost = COLUMN_USE_IDS.flatMap((use) => {
    const run = (first: string, second: string) =>
      importDesign(`${titles},First,Second\n${cells},${first},${second}`, 'file', null, { first: use, second: use })
        .imported;
    const before = JSON.stringify(run('2d', '3d')?.design);
    return Object.entries({ First: run('9d', '3d'), Second: run('2d', '9d') }).flatMap(([title, after]) => {
      if (after === null || JSON.stringify(after.design) !== before) return [];
      const gaps = accountOf(after).filter((entry) => hasGaps([entry]));
      return gaps.some((gap) => describeEntry(gap).includes(title)) ? [] : `${title} as ${use}`;
    });
  });

  expect(lost).toEqual([]);
});

test('choosing a column does not settle the length of its month', () => {
  const { imported } = importDesign('Subject,Orders per month\na.b,9', 'file', null, { 'orders per month': 'rate' });

  expect(imported?.remarks).toMatchObject([{ about: { meaning: expect.stringContaining('month of 30 days') } }]);
});

test('the account says why a chosen column is not read', () => {
  const { imported } = importDesign('Subject,A,B\na.b,x,y', 'file', null, { a: 'owner', b: 'owner' });

  expect(imported?.remarks[0]).toMatchObject({ code: 'column-chosen-twice', about: { title: 'B', use: 'owner' } });
});
