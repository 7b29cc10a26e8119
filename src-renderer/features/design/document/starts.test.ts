import { expect, test } from 'vitest';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { STARTS } from './starts.ts';

test.each(STARTS)('the template $id has no error and no warning', ({ design }) => {
  const violations = lintDesign(design()).filter((violation) => violation.severity !== 'note');

  expect(violations.map((violation) => violation.rule)).toEqual([]);
});
