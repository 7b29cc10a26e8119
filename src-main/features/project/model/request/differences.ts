import { formatCountOf } from '#basics/text/count.ts';
import { ANY } from './fill-in.ts';
import { hasParts, isSame, jsonOr, type Json } from './json-value.ts';
import { judged, type RequestCheck } from './outcome.ts';

const MAX_DIFFERENCES = 20;
/** Matches the signs with which two different texts look equal, such as a byte order mark. */
const INVISIBLE = /[\u00a0\u00ad\u200b\u202f\u2060\ufeff]/g;

/**
 * Lists how a value differs from the expected one: "total: expected 12, got 13". In an object only the expected fields
 * are compared. A list must have the same length.
 */
export function differences(expected: Json, found: Json | undefined, path = ''): string[] {
  const at = path === '' ? '' : `${path}: `;
  if (found === undefined) return [`${at}missing`];
  if (expected === ANY) return [];
  const differs = (): string[] => [`${at}expected ${shortJson(expected)}, got ${shortJson(found)}`];
  if (Array.isArray(expected)) {
    if (!Array.isArray(found)) return differs();
    if (found.length !== expected.length)
      return [`${at}expected ${formatCountOf(expected.length, 'item')}, got ${found.length}`];
    return expected.flatMap((item, i) => differences(item, found[i], `${path}[${i}]`)).slice(0, MAX_DIFFERENCES);
  }
  if (!hasParts(expected)) return isSame(expected, found) ? [] : differs();
  if (!hasParts(found) || Array.isArray(found)) return differs();
  return Object.entries(expected)
    .flatMap(([key, one]) =>
      differences(one, Object.hasOwn(found, key) ? found[key] : undefined, path === '' ? key : `${path}.${key}`),
    )
    .slice(0, MAX_DIFFERENCES);
}

/**
 * Lists how one header differs from its expected value, or list of values.
 *
 * @param owner what has the headers, such as "the answer"
 */
export function headerDifferences(
  name: string,
  expected: string | string[],
  headers: readonly (readonly [string, string])[],
  owner: string,
): string[] {
  const values = headers.flatMap(([other, value]) => (other === name ? value : []));
  const wrong = differences(expected, Array.isArray(expected) || values.length > 1 ? values : values[0]);
  // Point out a header that differs only in letter case, because header names are case-sensitive in NATS clients.
  const [similar] = headers.find(([other]) => other.toLowerCase() === name.toLowerCase()) ?? [];
  return values.length === 0 && similar !== undefined ? [...wrong, `${owner} has ${similar}`] : wrong;
}

function shortJson(value: Json): string {
  const escaped = (sign: string): string => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const text = JSON.stringify(value).replaceAll(INVISIBLE, escaped);
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}

/**
 * Checks a received body against the expected value. If `expected` is a string, it is compared with the body's text.
 * Otherwise the body is parsed as JSON first.
 *
 * @param what the words that begin the result's sentence, such as "The answer"
 * @param text the body; `null` if it is not text
 */
export function compareBody(what: string, expected: Json, text: string | null): RequestCheck {
  const found = text === null || typeof expected === 'string' ? text : jsonOr(text);
  const wrong = text === null && expected !== ANY ? ['it is no text'] : differences(expected, found);
  const texts = [`${what} is as expected`, `${what} is not as expected`] as const;
  return judged(wrong.length === 0, texts, wrong.join('; ') || 'no difference');
}
