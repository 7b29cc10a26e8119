import type { ConsumerSummary } from '../model/consumer.ts';
import type { Losses, Purge, StreamDetail } from '../model/stream.ts';

/**
 * The actions that can delete messages: a deletion, a seal or a purge. The functions in this file compute their losses
 * from the known state of the stream, without requests.
 */
export type Loss = { kind: 'remove' } | { kind: 'seal' } | { kind: 'purge'; purge: Purge };

/**
 * Returns how many messages would be deleted, or `null` if they cannot be counted, as for a purge of one subject up to
 * a sequence.
 *
 * @param matching number of messages that match the subject of a purge
 * @param holesBefore number of deleted sequences before the sequence of a purge
 */
export function lostMessages(
  what: Loss,
  state: StreamDetail['state'],
  known: { matching: number | null; holesBefore: number | null },
): number | null {
  if (what.kind === 'seal') return 0;
  if (what.kind === 'remove') return state.messages;
  const { subject, before, keep } = what.purge;
  const all = subject === undefined || subject === '' ? state.messages : known.matching;
  if (all === null) return null;
  if (keep !== undefined) return Math.max(0, all - keep);
  if (before === undefined) return all;
  if (before <= state.first_seq) return 0;
  if (before > state.last_seq) return all;
  if (subject !== undefined && subject !== '') return null;
  return known.holesBefore === null ? null : before - state.first_seq - known.holesBefore;
}

/** Returns the consumer with the most unprocessed messages, and their number. */
export function maxUnprocessed(consumers: readonly ConsumerSummary[]): Losses['unprocessed'] {
  const [most, ...others] = consumers
    .map(({ name, figures }) => ({ consumer: name, messages: figures.num_pending + figures.num_ack_pending }))
    .filter(({ messages }) => messages > 0)
    .toSorted((a, b) => b.messages - a.messages);
  return most === undefined ? null : { ...most, others: others.length };
}
