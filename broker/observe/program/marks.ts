import { readIds, TIME_STAMP } from '../correlation/model/ids.ts';
import { printOf } from './hash.ts';
import { MAX_MARKS, MAX_READ_BYTES, type Observed } from './model/ledger.ts';

const TIME_STAMPS = new RegExp(TIME_STAMP, 'g');

/**
 * Returns the hashes by which related messages, such as an input and its result, are matched: one of the payload
 * without time stamps (`gist`), and one of each word that can be an id (`marks`). See `Observed`.
 */
export function marksOf(
  { subject, headers, print }: { subject: string; headers: string; print: number },
  payload: Buffer,
): Pick<Observed, 'gist' | 'marks' | 'fields'> {
  const whole = payload.toString('latin1', 0, MAX_READ_BYTES);
  const text = whole.replaceAll(TIME_STAMPS, ' ');
  const rest = payload.subarray(MAX_READ_BYTES);
  return {
    gist: text === whole ? print : printOf(Buffer.concat([Buffer.from(text, 'latin1'), rest])),
    ...readIds({ subject, headers, payload: whole }, MAX_MARKS),
  };
}
