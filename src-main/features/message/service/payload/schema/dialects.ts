import { Ajv, type Options } from 'ajv';
import { Ajv2019 } from 'ajv/dist/2019.js';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { WHOLE_NUMBER } from './exact-keywords.ts';

type Part = Record<string, unknown>;

/** The keywords whose value maps names to subschemas. Those names must not be treated as keywords. */
const NAMED = new Set([
  'properties',
  'patternProperties',
  'definitions',
  '$defs',
  'dependentSchemas',
  'dependencies',
  'schemas',
]);
/** The keywords whose value is plain data, not a subschema. */
const VALUES = new Set(['const', 'enum', 'dependentRequired']);
const APPLIED = ['$ref', 'allOf', 'anyOf', 'oneOf', 'enum'];

/** For each draft, the keywords of other drafts that it ignores. */
const IGNORED = {
  '7': 'prefixItems unevaluatedItems unevaluatedProperties dependentRequired dependentSchemas minContains maxContains',
  '2019-09': 'prefixItems',
  '2020-12': 'additionalItems',
};

/**
 * Returns the draft that the schema's `$schema` names. If it names none, the keywords of newer drafts apply too,
 * because ignoring them would let invalid payloads pass.
 */
function draftOf(schema: unknown, files: readonly unknown[]): keyof typeof IGNORED {
  const named = String((schema as Part | null)?.['$schema']);
  if (/draft-0\d/.test(named)) return '7';
  if (named.includes('2019-09')) return '2019-09';
  return named.includes('2020-12') || JSON.stringify(files).includes('"prefixItems":[') ? '2020-12' : '2019-09';
}

/** Returns the validator for the draft of a schema. */
export function validatorFor(schema: unknown, files: readonly unknown[], options: Options) {
  const draft = draftOf(schema, files);
  if (draft === '7') return new Ajv({ ...options, ignoreKeywordsWithRef: true });
  return draft === '2019-09' ? new Ajv2019(options) : new Ajv2020(options);
}

/** Returns the keywords of other drafts that check nothing in a schema. */
export function ignoredByDraft(schema: unknown, files: readonly unknown[]): string[] {
  return IGNORED[draftOf(schema, files)].split(' ');
}

/** Rewrites the constructs that are specific to draft 4 and OpenAPI, so that Ajv can read the schema file. */
export function readableByAjv(file: unknown): object {
  if (typeof file === 'boolean') return file ? {} : { not: {} };
  if (typeof file !== 'object' || file === null) throw new Error('it is not a JSON Schema');
  const { $schema: _draft, id: _id, $async: _async, ...rest } = rewritten(file) as Part;
  return rest;
}

function rewritten(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(rewritten);
  if (typeof value !== 'object' || value === null) return value;
  const part = mapped(value, (inner, key) => {
    if (VALUES.has(key)) return inner;
    return NAMED.has(key) && typeof inner === 'object' && inner !== null ? mapped(inner, rewritten) : rewritten(inner);
  });
  if (typeof part['id'] === 'string') delete part['id'];
  rewriteLimit(part, 'exclusiveMinimum', 'minimum');
  rewriteLimit(part, 'exclusiveMaximum', 'maximum');
  rewriteNullable(part);
  // For an empty list, Ajv reuses the result of `contains` for the list before it.
  if ('contains' in part && part['minContains'] !== 0) part['minItems'] ||= 1;
  const types = [part['type']].flat();
  if (types.includes('integer') && !types.includes('number')) part[WHOLE_NUMBER] = true;
  return part;
}

function mapped(part: object, change: (value: unknown, key: string) => unknown): Part {
  return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, change(value, key)]));
}

/**
 * Converts draft 4's `exclusiveMinimum: true`, which makes `minimum` exclusive, to the numeric form of later drafts.
 * Also used for the maximum.
 */
function rewriteLimit(part: Part, exclusive: string, limit: string): void {
  const isExclusive = part[exclusive];
  if (typeof isExclusive !== 'boolean') return;
  delete part[exclusive];
  if (!isExclusive || !(limit in part)) return;
  part[exclusive] = part[limit];
  delete part[limit];
}

/**
 * Rewrites `nullable` where it has no `type` beside it, which Ajv does not support. Schema generators also write it
 * beside a `$ref`, to allow `null` instead of the referenced type.
 */
function rewriteNullable(part: Part): void {
  const { nullable, type } = part;
  if (typeof nullable !== 'boolean' || (nullable && type !== undefined)) return;
  delete part['nullable'];
  if (!nullable) return;
  const applied = Object.fromEntries(Object.entries(part).filter(([key]) => APPLIED.includes(key)));
  for (const key of APPLIED) delete part[key];
  part['allOf'] = [{ if: { type: 'null' }, else: applied }];
}

/**
 * Matches regular expression syntax of other languages, such as `\p{L}` or `\A`, that JavaScript would read as literal
 * characters without the flag `u`.
 */
const MISREAD = /\\[pPAZzQ]|\\[ux]\{|\[:\w+:\]/;

/** Compiles a pattern so that it matches by code point, not by UTF-16 code unit. @throws SyntaxError */
export function patternOf(pattern: string): RegExp {
  // Rewrite escaped punctuation as code points: many schemas have needless escapes, such as `\-`, which the flag `u`
  // rejects.
  const strict = pattern.replaceAll(/\\(.)/gsu, (escape, sign: string) =>
    /[a-z\d]/i.test(sign) ? escape : `\\u{${sign.codePointAt(0)?.toString(16)}}`,
  );
  try {
    return new RegExp(strict, 'u');
  } catch (error) {
    if (MISREAD.test(pattern)) throw error;
    return new RegExp(pattern);
  }
}
