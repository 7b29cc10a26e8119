import type { PublishResult } from '#features/message/model/publish.ts';
import { ANY, hasAny } from './fill-in.ts';
import { jsonOr, partAt, type Json } from './json-value.ts';

const HEADERS = 'headers.';

/**
 * Returns the value at a path of a step's `keep`, such as `answer.id`, `ack.seq` or `headers.Trace`, or why it cannot
 * be kept.
 *
 * @param answer the body of the reply; `null` if there is none, or if it is no text
 */
export function valueToKeep(
  path: string,
  result: PublishResult,
  answer: string | null,
): { value: Json } | { problem: string } {
  if (result.at === 'replied' && answer === null && /^answer\b/.test(path)) return { problem: 'the answer is no text' };
  const value = valueAt(path, result, answer ?? '');
  if (value === undefined) return { problem: `there is no value at ${path}` };
  return hasAny(value) ? { problem: `its text ${ANY} would match anything` } : { value };
}

function valueAt(path: string, result: PublishResult, answer: string): Json | undefined {
  // `val` is the server's name for the value of a counter.
  if (result.at === 'acked') return partAt({ ack: result.ack as Json }, path === 'ack.val' ? 'ack.value' : path);
  if (result.at !== 'replied') return undefined;
  // The name of a header can have dots.
  if (path.startsWith(HEADERS)) return new Map(result.headers).get(path.slice(HEADERS.length));
  return partAt({ answer: jsonOr(answer), headers: Object.fromEntries(result.headers) }, path);
}
