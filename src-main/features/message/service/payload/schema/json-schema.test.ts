import { Validator } from '@cfworker/json-schema';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#broker/testing/case-count.ts';
import { jsonRules, SchemaRegistry } from './schema-registry.ts';

const NEWEST = 'https://json-schema.org/draft/2020-12/schema';
const DRAFT_7 = 'http://json-schema.org/draft-07/schema#';

function checkerOf(...schemas: object[]) {
  const rules = schemas.map((schema) => ({ pattern: 'a', schemas: [{ $schema: NEWEST, ...schema }] }));
  const registry = new SchemaRegistry(jsonRules({ from: 'a.json', rules }));
  return (payload: unknown) => registry.check('a', Buffer.from(JSON.stringify(payload)));
}

const having = (field: string) => ({ properties: { [field]: { type: 'integer' } }, required: [field] });

const name = fc.constantFrom('a', 'b', 'c');
const scalar = fc.constantFrom(0, 1, 1.5, 'a', '', true, null);
const around = (inner: fc.Arbitrary<unknown>) =>
  fc.oneof(scalar, fc.array(inner, { maxLength: 3 }), fc.dictionary(name, inner, { maxKeys: 3 }));
const keywords = (names: string, value: fc.Arbitrary<unknown>) => fc.tuple(fc.constantFrom(...names.split(' ')), value);

function schemas(depth: number, refs: string[]): fc.Arbitrary<object> {
  const rules = [
    keywords('type', fc.constantFrom('string', 'integer', 'array', 'object')),
    keywords('required', fc.tuple(name)),
    keywords('const minimum maxItems minProperties minContains maxContains', fc.nat(2)),
    ...refs.map((ref) => keywords('$ref', fc.constant(ref))),
  ];
  if (depth > 0) {
    const inner = fc.oneof(fc.boolean(), { arbitrary: schemas(depth - 1, refs), weight: 3 });
    rules.push(
      keywords('items contains additionalProperties propertyNames not', inner),
      keywords('if then else', inner),
      keywords('unevaluatedProperties unevaluatedItems', inner),
      keywords('allOf anyOf oneOf prefixItems', fc.tuple(inner, inner)),
      keywords('properties patternProperties dependentSchemas', fc.dictionary(name, inner, { maxKeys: 2 })),
    );
  }
  return fc
    .array(fc.oneof(...rules), { minLength: 1, maxLength: 4 })
    .map(Object.fromEntries)
    .map((rules: object) => ('then' in rules || 'else' in rules ? { if: having('a'), ...rules } : rules));
}

test('the verdict on generated schemas and payloads is that of another validator', async () => {
  const payloads = fc.array(around(around(scalar)), { minLength: 12 });
  await fc.assert(
    fc.property(schemas(2, ['#/$defs/base']), schemas(1, []), payloads, (rules, base, values) => {
      const schema = { ...rules, $defs: { base } };
      const [check, oracle] = [checkerOf(schema), new Validator(structuredClone(schema), { defaultDraft: '2020-12' })];
      for (const value of values) {
        const verdict = check(value);
        expect(verdict?.unchecked ?? verdict?.doubt ?? verdict?.problems.length === 0).toBe(
          oracle.validate(value).valid,
        );
      }
    }),
    { seed: 43, numRuns: caseCount(1_000) },
  );
});

const EITHER = {
  $defs: { base: having('kind') },
  $ref: '#/$defs/base',
  oneOf: [having('a'), having('b')],
  unevaluatedProperties: false,
};

test.each([
  [{ items: { contains: { const: 1 } } }, [[1], []], ['1 must not have fewer than 1 items']],
  [{ not: { prefixItems: [true, { const: 1 }], contains: false } }, [1], []],
  [{ properties: { a: { $dynamicRef: '#n' } }, required: ['b'] }, { a: 1 }, ['b is missing']],
  [EITHER, { kind: 1, b: 1 }, []],
  [EITHER, { kind: 1, b: 1, a: 'x' }, ['a is not in the schema']],
  [EITHER, { kind: 'x', b: 1 }, ['kind must be an integer']],
  [{ items: { unevaluatedProperties: having('id') } }, [{ x: { id: '' } }], ['0.x.id must be an integer']],
  [{ contains: { type: 'string' }, unevaluatedItems: false }, ['a', 1], ['1 is not in the schema']],
])('by %j, %j has the problems %j', (schema, payload, problems) => {
  expect(checkerOf(schema)(payload)).toEqual({ from: 'a.json', type: null, problems, unchecked: null });
});

test.each([
  [[{ properties: { a: { $dynamicRef: '#n' } } }], 'cannot follow the $dynamicRef'],
  [[{ $schema: DRAFT_7, unevaluatedProperties: false }], 'unevaluatedProperties, which checks nothing in its draft'],
  [[{ type: 'object', $Ref: '#/a' }], 'has $Ref'],
  [[{ else: false }], 'else without if'],
  [[{ $ref: '#n', $defs: { x: { $anchor: 'n', requried: ['b'] } } }], 'has requried'],
  [[having('a'), { type: 'object', requried: ['b'] }], 'second schema in a.json: the schema has requried'],
])('by %j, a payload is not checked', (all, reason) => {
  expect(checkerOf(...all)({ a: 1 })).toMatchObject({
    problems: [],
    unchecked: null,
    doubt: expect.stringContaining(reason),
  });
});

test('a deep payload of a recursive schema is checked', () => {
  const schema = {
    oneOf: [having('a'), { properties: { c: { $ref: '#' } }, required: ['c'] }],
    unevaluatedProperties: false,
  };
  const payload = Array.from({ length: 100 }).reduce((c) => ({ c }), { a: 1 });

  expect(checkerOf(schema)(payload)).toMatchObject({ problems: [], unchecked: null });
});

test.each([
  { enum: [2 ** 60] },
  { maximum: 2 ** 60 },
  { not: { const: 2 ** 60 } },
  { anyOf: [{ type: 'string' }, { not: { const: 2 ** 60 } }] },
])('unknown digits in %j leave only their own field open', (id) => {
  const check = checkerOf({ properties: { id }, required: ['total'] });

  expect(check({ id: 2 ** 60 })).toMatchObject({ problems: ['total is missing'], unchecked: null });
  expect(check({ id: 2 ** 60, total: 1 })).toMatchObject({ problems: [], unchecked: expect.any(String) });
});
