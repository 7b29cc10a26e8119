import { expect, test } from 'vitest';
import { emptyDesign } from '../document.ts';
import { lintDesign } from './lint-session.ts';

test('an age in milliseconds is found in an environment too', () => {
  const streams = [{ name: 'A', subjects: ['a.>'], environments: { prod: { max_age: 604_800_000 } } }];

  const found = lintDesign({ ...emptyDesign('shop'), environments: [{ name: 'prod' }], streams });

  expect(found.filter(({ rule }) => rule === 'age-without-unit')).toMatchObject([
    { text: expect.stringContaining('0.6048 s in prod') },
  ]);
});
