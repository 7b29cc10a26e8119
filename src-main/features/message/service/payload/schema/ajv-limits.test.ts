import { expect, test } from 'vitest';
import { jsonChecker } from './json-schema.ts';
import { doubtOfSchema } from './schema-doubt.ts';

const having = (name: string) => ({ properties: { [name]: {} }, required: [name] });
const EITHER = {
  $defs: { base: having('kind') },
  $ref: '#/$defs/base',
  oneOf: [having('a'), having('b')],
  unevaluatedProperties: false,
};

test.each([
  [{ items: { contains: { const: 1 } } }, [[1], []], 'wrong'],
  [{ items: { contains: { const: 1 } } }, [[1], [2, 1]], 'fits'],
  [{ contains: { const: 1 }, minContains: 0 }, [], 'fits'],
  [EITHER, { kind: 1, b: 1 }, 'not checked'],
  [EITHER, { kind: 1, b: 1, other: 1 }, 'wrong'],
  [EITHER, { b: 1 }, 'wrong'],
  [{ ...having('a'), unevaluatedProperties: false }, { a: 1 }, 'fits'],
  [{ contains: { type: 'string' }, unevaluatedItems: false }, ['a', 1], 'not checked'],
  [
    { properties: { a: { $dynamicRef: '#n' } }, $defs: { x: { $dynamicAnchor: 'n', type: 'string' } } },
    { a: 1 },
    'not checked',
  ],
])('by %j, the verdict on %j is: %s', (rules, payload, verdict) => {
  const schema = { $schema: 'https://json-schema.org/draft/2020-12/schema', ...rules };
  const whole = { schema, shared: {}, uri: 'file:///a.json', files: {} };

  const problems = jsonChecker([whole])(Buffer.from(JSON.stringify(payload)));

  expect(problems.length > 0 ? 'wrong' : doubtOfSchema(whole) === null ? 'fits' : 'not checked').toBe(verdict);
});
