import { createContext, Script } from 'node:vm';
import type { Ajv, ErrorObject, ValidateFunction } from 'ajv';
import { utf8 } from '../formats/format-value.ts';
import { patternOf, readableByAjv, validatorFor } from './dialects.ts';
import { asSentIn, exactKeywords, type AsSent } from './exact-keywords.ts';
import { replaceUnevaluated } from './unevaluated.ts';

/** A schema with everything that it refers to. */
export interface WholeSchema {
  schema: unknown;
  /** The parts of its file that a `$ref` can name. */
  shared: Record<string, unknown>;
  /** The URI of the schema's file. `files` has the other files by their URIs. */
  uri: string;
  files: Record<string, unknown>;
  /** The numbers in these files, as they are written. Parsing loses the last digits of a number above 2^53. */
  numbers?: readonly string[];
}

/** Thrown if the verdict on a payload can depend on a `$dynamicRef` or `$recursiveRef`. The schema stays usable. */
export class DynamicReference extends Error {}

/**
 * The options for Ajv. Formats count only as annotations, and unknown keywords are ignored, because they belong to
 * other tools.
 */
const OPTIONS = {
  allErrors: true,
  ownProperties: true,
  strict: false,
  validateFormats: false,
  logger: false,
  meta: false,
  validateSchema: false,
} as const;

/** The time limit for one validation, because a schema's regular expression can take hours for a short text. */
const TIMEOUT_MS = 1_000;
const TIMED = new Script('run()');
/** Matches the keywords that can fail because a skipped subschema has accepted a value. */
const FAILS_BY_MATCH = /^(?:not|oneOf|if|contains|unevaluated\w+)$/;

/**
 * Returns a function that lists the problems of a payload. The list is empty if the payload matches any of the schemas.
 * Otherwise it has the problems for the closest schema, which is the one with the fewest.
 *
 * @throws Error if a schema cannot be used. The returned function can throw the same error, `InexactNumber` or
 * `DynamicReference`
 */
export function jsonChecker(schemas: readonly WholeSchema[]): (payload: Uint8Array) => string[] {
  const validators = schemas.map(compiled);
  return (payload) => {
    const json = utf8(payload) ?? '';
    let value: unknown;
    try {
      value = JSON.parse(json);
    } catch {
      return ['it is not JSON'];
    }
    const asSent = asSentIn(json);
    return validators.map((problemsOf) => problemsOf(value, asSent)).toSorted((a, b) => a.length - b.length)[0] ?? [];
  };
}

/** Merges a schema with the shared parts of its file into one document, so that every local `$ref` (`#/…`) resolves. */
export function documentOf({ schema, shared }: WholeSchema): unknown {
  return typeof schema === 'object' && schema !== null ? { ...shared, ...schema } : schema;
}

function compiled(whole: WholeSchema): (value: unknown, asSent: AsSent) => string[] {
  let hasPatterns = false;
  const regExp = Object.assign(
    (pattern: string) => {
      hasPatterns = true;
      return patternOf(pattern);
    },
    { code: 'new RegExp' },
  );
  const files = { ...whole.files, [whole.uri]: documentOf(whole) };
  const ajv = validatorFor(whole.schema, Object.values(files), { ...OPTIONS, code: { regExp } });
  let present: AsSent | undefined;
  /** Why keywords have accepted a value of the present payload without checking it. */
  const skipped: Error[] = [];
  const skip = (reason: Error): boolean => skipped.push(reason) > 0;
  for (const definition of exactKeywords(whole.numbers ?? [], (parsed, pointer) => present?.(parsed, pointer), skip))
    ajv.removeKeyword(definition.keyword).addKeyword(definition);
  const readable = Object.fromEntries(Object.entries(files).map(([uri, file]) => [uri, readableByAjv(file)]));
  replaceUnevaluated(ajv, readable);
  checkTuplesLast(ajv);
  // Ajv often resolves these to the wrong schema, so they accept anything.
  for (const keyword of ['$dynamicRef', '$recursiveRef']) {
    const reason = new DynamicReference(`Jetlab cannot follow the ${keyword} of its schema`);
    ajv.removeKeyword(keyword).addKeyword({ keyword, validate: () => skip(reason) });
  }
  for (const [uri, file] of Object.entries(readable)) ajv.addSchema(file, uri);
  const validate = ajv.getSchema(whole.uri) as ValidateFunction;
  const fits = hasPatterns ? inTime(validate) : validate;
  return (value, asSent) => {
    present = asSent;
    skipped.length = 0;
    const all = fits(value) ? [] : (validate.errors ?? []);
    const [reason] = skipped;
    const errors = reason === undefined ? all : certainAmong(all);
    if (reason !== undefined && errors.length === 0) throw reason;
    // Leave out the errors of `if`, which only say that its `then` or `else` branch has errors. Also those
    // inside `propertyNames`, which would read as errors of the object.
    const telling = errors.filter(({ keyword, propertyName }) => keyword !== 'if' && propertyName === undefined);
    return [...new Set((telling.length > 0 ? telling : errors).map(formatProblem))];
  };
}

/** The errors that hold whatever the skipped keywords would have said. */
function certainAmong(errors: readonly ErrorObject[]): ErrorObject[] {
  if (!errors.some(({ keyword }) => FAILS_BY_MATCH.test(keyword))) return [...errors];
  // An alternative can have failed only by such a keyword, so the errors of the others prove nothing either.
  const open = errors.filter(({ keyword }) => FAILS_BY_MATCH.test(keyword) || keyword === 'anyOf');
  const paths = [...new Set(open.map(({ instancePath }) => `${instancePath}/`))];
  return errors.filter(({ instancePath }) => !paths.some((path) => `${instancePath}/`.startsWith(path)));
}

/** Inside `not` and `if`, Ajv skips the keywords after a tuple if the list is shorter than the tuple. */
function checkTuplesLast(ajv: Ajv): void {
  for (const keyword of ['items', 'prefixItems']) {
    const known = ajv.getKeyword(keyword);
    if (typeof known !== 'object') continue;
    const { before: _before, ...definition } = known;
    ajv.removeKeyword(keyword).addKeyword(definition);
  }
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
    case 'propertyNames':
      return `${at(params['propertyName'])} has a name that the schema does not allow`;
    case 'false schema':
      return `${at()} is not allowed`;
    case 'type':
      return `${at()} must be ${String(params['type']).split(',').map(withArticle).join(' or ')}`;
    case 'enum':
    case 'const':
      return `${at()} ${message}`;
    default:
      return `${at()} ${message.replace('NOT', 'not')}`;
  }
}

function withArticle(type: string): string {
  return type === 'null' ? type : `${/^[aeiou]/.test(type) ? 'an' : 'a'} ${type}`;
}
