import { Ajv, type Options } from 'ajv';
import { Ajv2019 } from 'ajv/dist/2019.js';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { WHOLE_NUMBER } from './exact-keywords.ts';

type Part = Record<string, unknown>;

/** The keywords whose fields are names, and not keywords. */
const NAMED = new Set(['properties', 'patternProperties', 'definitions', '$defs', 'dependentSchemas', 'schemas']);
/** The keywords that have no schema in them. */
const VALUES = new Set(['const', 'enum', 'dependentRequired']);
const APPLIED = ['$ref', 'allOf', 'anyOf', 'oneOf', 'enum'];

/**
 * Returns the validator for the draft that a schema names. Without one, the keywords of later drafts count too, because
 * to ignore them would let wrong payloads pass.
 */
export function validatorFor(schema: unknown, files: readonly unknown[], options: Options) {
  const draft = String((schema as Part | null)?.['$schema']);
  if (/draft-0\d/.test(draft)) return new Ajv({ ...options, ignoreKeywordsWithRef: true });
  if (draft.includes('2019-09')) return new Ajv2019(options);
  const isNewest = draft.includes('2020-12') || JSON.stringify(files).includes('"prefixItems":[');
  return isNewest ? new Ajv2020(options) : new Ajv2019(options);
}

/** Rewrites what only draft 4 and OpenAPI have, so that Ajv can read a file. */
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
  const types = [part['type']].flat();
  if (types.includes('integer') && !types.includes('number')) part[WHOLE_NUMBER] = true;
  return part;
}

function mapped(part: object, change: (value: unknown, key: string) => unknown): Part {
  return Object.fromEntries(Object.entries(part).map(([key, value]) => [key, change(value, key)]));
}

/** In draft 4, `exclusiveMinimum: true` changes the sense of `minimum`. */
function rewriteLimit(part: Part, exclusive: string, limit: string): void {
  const isExclusive = part[exclusive];
  if (typeof isExclusive !== 'boolean') return;
  delete part[exclusive];
  if (!isExclusive || !(limit in part)) return;
  part[exclusive] = part[limit];
  delete part[limit];
}

/** Ajv knows `nullable` only beside `type`. Generators also write it beside a reference, to allow null in its place. */
function rewriteNullable(part: Part): void {
  const { nullable, type } = part;
  if (typeof nullable !== 'boolean' || (nullable && type !== undefined)) return;
  delete part['nullable'];
  if (!nullable) return;
  const applied = Object.fromEntries(Object.entries(part).filter(([key]) => APPLIED.includes(key)));
  for (const key of APPLIED) delete part[key];
  part['allOf'] = [{ if: { type: 'null' }, else: applied }];
}

/** Matches what other languages have in patterns, and JavaScript without the flag `u` would take for plain letters. */
const MISREAD = /\\[pPAZzQ]|\\[ux]\{|\[:\w+:\]/;

/** Compiles a pattern so that it counts characters, and not their UTF-16 halves. @throws SyntaxError */
export function patternOf(pattern: string): RegExp {
  // Many schemas have needless escapes, such as `\-`, which the flag `u` refuses.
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
