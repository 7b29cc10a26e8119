import { createContext, Script } from 'node:vm';
import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { utf8 } from '../formats/format-value.ts';

/** A schema with everything that it refers to. */
export interface WholeSchema {
  schema: unknown;
  /** The parts of its file that a `$ref` can name. */
  shared: Record<string, unknown>;
  /** The URI of the schema's file. `files` has the other files by their URIs. */
  uri: string;
  files: Record<string, unknown>;
}

/**
 * The options for Ajv. Formats count only as annotations, and unknown keywords are ignored, because they belong to
 * other tools.
 */
const OPTIONS = {
  allErrors: true,
  strict: false,
  validateFormats: false,
  logger: false,
  meta: false,
  validateSchema: false,
} as const;

/** The time limit for one validation, because a schema's regular expression can take hours for a short text. */
const TIMEOUT_MS = 1_000;
const TIMED = new Script('run()');

/**
 * Returns a function that lists the problems of a payload. The list is empty if the payload matches any of the schemas.
 * Otherwise it has the problems for the closest schema, which is the one with the fewest.
 *
 * @throws Error if a schema cannot be used. The returned function can throw this too
 */
export function jsonChecker(schemas: readonly WholeSchema[]): (payload: Uint8Array) => string[] {
  const validators = schemas.map(compiled);
  return (payload) => {
    let value: unknown;
    try {
      value = JSON.parse(utf8(payload) ?? '');
    } catch {
      return ['it is not JSON'];
    }
    return validators.map((problemsOf) => problemsOf(value)).toSorted((a, b) => a.length - b.length)[0] ?? [];
  };
}

/** Merges a schema with the shared parts of its file into one document, so that every local `$ref` (`#/…`) resolves. */
export function documentOf({ schema, shared }: WholeSchema): unknown {
  return typeof schema === 'object' && schema !== null ? { ...shared, ...schema } : schema;
}

function compiled(whole: WholeSchema): (value: unknown) => string[] {
  const { $schema = '' } = (whole.schema ?? {}) as { $schema?: unknown };
  let hasPatterns = false;
  const regExp = Object.assign(
    (pattern: string, flags: string) => {
      hasPatterns = true;
      // Use the flag `u` only for patterns that need it. Many schemas have unnecessary escapes, which that flag
      // refuses.
      return new RegExp(pattern, /\\[pP]\{/.test(pattern) ? flags : '');
    },
    { code: 'new RegExp' },
  );
  const options = { ...OPTIONS, code: { regExp } };
  const ajv = /2019-09|2020-12/.test(String($schema)) ? new Ajv2020(options) : new Ajv(options);
  for (const [uri, file] of Object.entries({ ...whole.files, [whole.uri]: documentOf(whole) }))
    ajv.addSchema(withoutDialect(file), uri);
  const validate = ajv.getSchema(whole.uri) as ValidateFunction;
  const fits = hasPatterns ? inTime(validate) : validate;
  return (value) => (fits(value) ? [] : [...new Set((validate.errors ?? []).map(formatProblem))]);
}

function inTime(validate: ValidateFunction): (value: unknown) => boolean {
  const context = createContext({});
  return (value) => {
    context['run'] = () => validate(value);
    try {
      return TIMED.runInContext(context, { timeout: TIMEOUT_MS }) as boolean;
    } catch (cause) {
      if ((cause as { code?: unknown }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw cause;
      throw new Error(`one of its patterns took longer than ${TIMEOUT_MS / 1_000} s`, { cause });
    }
  };
}

/** Removes `$schema`, `id` and `$async` from a schema, so that Ajv reads the unsupported drafts 4 and 6 as draft 7. */
function withoutDialect(schema: unknown): object {
  if (typeof schema === 'boolean') return schema ? {} : { not: {} };
  if (typeof schema !== 'object' || schema === null) throw new Error('it is not a JSON Schema');
  const { $schema: _dialect, id: _id, $async: _async, ...rest } = schema as Record<string, unknown>;
  return rest;
}

/** Formats a validation error: "order.total must be a number". */
function formatProblem({ instancePath, keyword, message = 'is wrong', params }: ErrorObject): string {
  const path = instancePath.split('/').slice(1);
  const at = (...more: unknown[]): string =>
    [...path.map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~')), ...more].join('.') || 'it';
  switch (keyword) {
    case 'required':
      return `${at(params['missingProperty'])} is missing`;
    case 'additionalProperties':
      return `${at(params['additionalProperty'])} is not in the schema`;
    case 'type':
      return `${at()} must be ${String(params['type']).split(',').map(withArticle).join(' or ')}`;
    case 'enum':
      return `${at()} must be one of ${(params['allowedValues'] as unknown[]).map((item) => JSON.stringify(item)).join(', ')}`;
    case 'const':
      return `${at()} must be ${JSON.stringify(params['allowedValue'])}`;
    default:
      return `${at()} ${message.replace('NOT', 'not')}`;
  }
}

function withArticle(type: string): string {
  return type === 'null' ? type : `${/^[aeiou]/.test(type) ? 'an' : 'a'} ${type}`;
}
