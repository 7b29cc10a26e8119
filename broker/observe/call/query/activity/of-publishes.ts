import type { StreamActivity } from '../../model/activity.ts';
import type { CallRecord } from '../../record.ts';
import { payloadKeyOf } from '../receipts.ts';
import { idOf, isUnacked } from '../tally.ts';
import { sumUp } from './summaries.ts';

const MAX_IDS = 3;
/** After this many stored publishes in a row, a program has stopped reusing ids. */
const IN_A_ROW = 20;

/** Sums up the publishes, oldest first, that a stream has dropped for their ids. */
export function duplicatesIn(publishes: readonly CallRecord[]): StreamActivity['duplicates'] {
  if (!publishes.some(({ outcome }) => outcome === 'duplicate')) return null;
  const stored = publishes.filter(({ outcome }) => outcome === 'stored');
  const bySequence = new Map(stored.map((call) => [call.sequence, call]));
  // A program is right to send a message again whose ack it did not get.
  const retried = new Set(publishes.filter((call) => isUnacked(call) || call.rare?.trip !== undefined).map(idOf));
  const dropped = publishes.filter((call) => call.outcome === 'duplicate' && !retried.has(idOf(call)));
  const differs = (call: CallRecord): boolean => {
    const first = bySequence.get(call.sequence);
    return first !== undefined && (first.subject !== call.subject || payloadKeyOf(first) !== payloadKeyOf(call));
  };
  const programs = new Set(dropped.map(({ client }) => client.program));
  const own = stored.filter(({ client }) => programs.has(client.program));
  return sumUp(dropped, ({ id, subject, client }) => {
    const later = own.filter((call) => call.id > id && call.subject === subject);
    return {
      subject,
      ids: [...new Set(dropped.slice(-100).map(idOf).toReversed())].slice(0, MAX_IDS),
      different: dropped.filter(differs).length,
      stored: own.length,
      isOver: later.length >= IN_A_ROW || (client.closedAt !== null && later.some((call) => call.client !== client)),
    };
  });
}

/** Sums up the publishes, oldest first, that a stream has refused. */
export function refusalsIn(publishes: readonly CallRecord[]): StreamActivity['refusals'] {
  const turns = publishes.filter((call, at) => call.outcome === 'refused' && publishes[at - 1]?.outcome === 'stored');
  return sumUp(
    publishes.filter(({ outcome, rare }) => outcome === 'refused' && rare?.trip === undefined),
    ({ id, subject, rare }) => ({
      subject,
      code: rare?.code ?? 0,
      text: rare?.text ?? '',
      isRecurring: turns.length > 2,
      isOver: publishes.some((call) => call.id > id && call.subject === subject && call.outcome === 'stored'),
    }),
  );
}
