import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatMoment } from '#basics/text/elapsed.ts';
import type { NextDelivery } from './next-delivery.ts';

/** Describes the next delivery in one sentence. */
export function describeNext(next: NextDelivery, now = Date.now()): string {
  const group = next.gets === 'messages' && next.groups ? ` and names the group ${next.groups.join(' or ')}` : '';
  const who = `A client that starts now${group}`;
  switch (next.gets) {
    case 'messages': {
      const { least, most, first } = next;
      if (next.mayStall)
        return `${who} gets ${countOf(least, most)}. It may have to ask again: with last_per_subject, the server can stop at deleted messages.`;
      if (next.unlessPurged) return `${who} gets ${countOf(1, most)}, unless a purge has cancelled the redelivery.`;
      const from = first === null ? '' : `, from sequence ${first} on`;
      return `${who} gets ${countOf(least, most)}${least === 0 ? ', at the pace that its rate limit or replay policy sets' : from}.`;
    }
    case 'nothing': {
      const end = next.until === null ? '' : ` until ${formatMoment(next.until, now)}`;
      const unless = next.mayExpire ? ', unless max_age or a TTL deletes a held message first' : '';
      const what = next.because === 'held' || next.because === 'nothing-left' ? 'only new messages' : 'nothing';
      const isByAcks = next.until !== null && (next.because === 'window' || next.because === 'held');
      const moves = isByAcks ? ' An ack, a nak or a report of progress changes that.' : '';
      return `${who} gets ${what}${end}${unless}: ${REASON_LABELS[next.because]}.${moves}${next.unknown === null ? '' : ` Until when is unknown, because ${next.unknown}.`}`;
    }
    case 'unknown':
      return `What a client that starts now gets is unknown, because ${next.because}.`;
  }
}

function countOf(min: number, max: number | null): string {
  if (max === null) return min === 0 ? 'messages' : `at least ${formatCountOf(min, 'message')}`;
  if (min === max) return formatCountOf(max, 'message');
  return min === 0
    ? `up to ${formatCountOf(max, 'message')}`
    : `${formatCount(min)} to ${formatCountOf(max, 'message')}`;
}

const REASON_LABELS: Record<Extract<NextDelivery, { gets: 'nothing' }>['because'], string> = {
  'no-stream': 'the stream does not exist',
  'no-consumer': 'the consumer does not exist',
  silent: 'no leader answers',
  paused: 'the consumer is paused',
  pinned: 'another client is pinned',
  window: 'clients hold as many messages without an ack as they may',
  held: 'the stored ones are delivered, and clients have not acked all of them',
  'future-start': 'the consumer begins after the last message',
  unmatchable: 'no message that a client publishes to the stream can match its filter',
  'nothing-left': 'no stored one is left for it',
};
