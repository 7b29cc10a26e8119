import { jsonpath } from 'json-p3';
import { RE2JS } from 're2js';
import { asBuffer } from '#basics/node/as-buffer.ts';
import { parseExactJson } from '#basics/text/exact-json.ts';
import { messageError } from '../../model/errors.ts';
import type { SearchQuery } from '../../model/message.ts';
import { payloadJson, valuesAt } from '../json-path.ts';
import type { StoredMessage } from '../stored-message.ts';

/**
 * The result for one message. `unjudged` means that a condition cannot be checked, because the payload is too large or
 * has another format.
 */
export type Verdict = 'match' | 'no match' | 'unjudged';

type Condition = (message: StoredMessage) => Verdict;

/** The largest payload that is checked against a regular expression or parsed as JSON. A larger one is `unjudged`. */
const MAX_JUDGED_BYTES = 4_194_304;

/**
 * Combines all conditions of a query into one function, which evaluates the fastest conditions first.
 *
 * @throws JetlabError `bad-query` with the field and the reason
 */
export function matcherOf(query: SearchQuery, { inSubjects = false } = {}): (message: StoredMessage) => Verdict {
  const conditions = [
    query.size && sizeCondition(query.size),
    query.text && textCondition(query.text, inSubjects),
    query.time && timeCondition(query.time),
    query.header && headerCondition(query.header),
    query.regex && regexCondition(query.regex),
    query.jsonPath && pathCondition(query.jsonPath),
  ].filter((condition) => condition !== null);
  return (message) => {
    let verdict: Verdict = 'match';
    for (const condition of conditions) {
      const match = condition(message);
      if (match === 'no match') return match;
      if (match === 'unjudged') verdict = match;
    }
    return verdict;
  };
}

const yes = (isMatch: boolean): Verdict => (isMatch ? 'match' : 'no match');

function sizeCondition({ min, max }: NonNullable<SearchQuery['size']>): Condition {
  return ({ data }) => yes(data.length >= (min ?? 0) && data.length <= (max ?? Infinity));
}

function timeCondition({ from, to }: NonNullable<SearchQuery['time']>): Condition {
  return (message) => {
    const at = Date.parse(message.time);
    return yes(at >= (from ?? -Infinity) && at <= (to ?? Infinity));
  };
}

function textCondition({ value, isCaseSensitive }: NonNullable<SearchQuery['text']>, inSubjects: boolean): Condition {
  const bytes = Buffer.from(value);
  // For an ASCII search text, read the payload as Latin-1, one character per byte. For any other, decode it as UTF-8.
  const encoding = bytes.length === value.length ? 'latin1' : 'utf8';
  const wanted = isCaseSensitive ? value : value.toLowerCase();
  const isIn = (text: string) => (isCaseSensitive ? text : text.toLowerCase()).includes(wanted);
  const isInPayload = (data: Buffer) => (isCaseSensitive ? data.includes(bytes) : isIn(data.toString(encoding)));
  return ({ data, headers, subject }) =>
    yes(isInPayload(asBuffer(data)) || headers.some(([, header]) => isIn(header)) || (inSubjects && isIn(subject)));
}

function headerCondition({ name, contains }: NonNullable<SearchQuery['header']>): Condition {
  const wanted = name.toLowerCase();
  const part = contains.toLowerCase();
  return (message) =>
    yes(message.headers.some(([match, value]) => match.toLowerCase() === wanted && value.toLowerCase().includes(part)));
}

function regexCondition({ pattern, isCaseSensitive }: NonNullable<SearchQuery['regex']>): Condition {
  const regex = refusing('regex', () => RE2JS.compile(pattern, isCaseSensitive ? 0 : RE2JS.CASE_INSENSITIVE));
  return ({ data }) => {
    if (data.length > MAX_JUDGED_BYTES) return 'unjudged';
    return yes(regex.matcher(asBuffer(data).toString('utf8')).find());
  };
}

function pathCondition({ path, equals }: NonNullable<SearchQuery['jsonPath']>): Condition {
  const compiled = refusing('jsonPath', () => jsonpath.compile(path));
  const wanted = equals === null ? null : wantedValues(equals);
  return ({ data }) => {
    const payload = data.length > MAX_JUDGED_BYTES ? null : payloadJson(data);
    if (payload === null) return 'unjudged';
    const found = valuesAt(compiled, payload);
    if (wanted === null) return yes(found.length > 0);
    return yes(found.some((item) => wanted.has(JSON.stringify(item))));
  };
}

/**
 * Returns the JSON values that the user's input should match. The input always matches as a string. If it is valid
 * JSON, it also matches as that value, so `42` finds both 42 and "42".
 */
function wantedValues(typed: string): ReadonlySet<string> {
  const values = new Set([JSON.stringify(typed)]);
  try {
    values.add(JSON.stringify(parseExactJson(typed, 'value')));
  } catch {
    // The value is not JSON, so it matches only as text.
  }
  return values;
}

function refusing<T>(field: string, compile: () => T): T {
  try {
    return compile();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    throw messageError('bad-query', { field, reason });
  }
}
