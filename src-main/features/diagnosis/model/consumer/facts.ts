import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { nameOfClient } from '../clients.ts';
import { ago, waiting, type Evidence } from '../format.ts';
import { isPush, isSingle, lastDelivery, seenOf, tally, type ConsumerCase } from './case.ts';

/** Returns the consumer's counters as evidence for a finding, labelled with their names in the JetStream API. */
export function figures(context: ConsumerCase): Evidence {
  const { second } = context;
  return [
    { label: 'num_pending', value: String(second.num_pending) },
    { label: 'num_ack_pending', value: String(second.num_ack_pending) },
    { label: 'num_redelivered', value: String(second.num_redelivered) },
    isPush(context)
      ? { label: 'push_bound', value: String(second.push_bound ?? 'unknown') }
      : { label: 'num_waiting', value: String(second.num_waiting) },
    {
      label: 'delivered',
      value: `${formatCountOf(second.delivered.consumer_seq, 'time')}, position at sequence ${second.delivered.stream_seq}`,
    },
    { label: 'delivered.last_active', value: ago(lastDelivery(context), context.now, 'not reported') },
  ];
}

/**
 * Returns evidence of how many deliveries were repeated between the two samples. It distinguishes a current problem
 * from a past one.
 */
export function repeatsMeanwhile(context: ConsumerCase): Evidence {
  if (isSingle(context)) return [];
  const { first, second, apartMs, naks, repeatsHeard = 0 } = context;
  const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
  const passed = second.delivered.stream_seq - first.delivered.stream_seq;
  // The consumer's stream sequence decreases only in a reset. Counters from before and after a reset cannot be
  // compared.
  const counted = passed < 0 ? 0 : deliveries - passed;
  // With a filter, the counters can hide redeliveries, because the stream sequence also advances over other subjects.
  // So also count the naks and acks that show a delivery count above 1. Subtract `earlier`, those that may be for a
  // redelivery from before the first sample.
  const earlier = Math.min(first.num_redelivered, first.num_ack_pending);
  const answered = Math.max(naks.filter((nak) => nak.deliveries > 1).length, repeatsHeard) - earlier;
  const least = Math.max(counted, Math.min(deliveries, answered), context.watched?.repeats ?? 0);
  const mayBeHidden = deliveries > 0 && !tally(context).takesAll;
  return [
    {
      label: `Repeated in ${formatLength(apartMs)}`,
      value:
        least > 0 ? `at least ${formatCount(least)}` : mayBeHidden ? 'unknown with a filter' : 'the counters show none',
    },
  ];
}

/** Returns evidence about the oldest unacked message. */
export function blocking({ oldest, held }: ConsumerCase): Evidence {
  if (!oldest) return [];
  const deliveries = held?.find(({ seq }) => seq === oldest.seq)?.deliveries;
  const times = deliveries === undefined ? '' : `, ${formatCountOf(deliveries, 'delivery', 'deliveries')}`;
  return [{ label: 'Oldest without an ack', value: `sequence ${oldest.seq} on ${oldest.subject}${times}` }];
}

/** Returns evidence that names the clients whose pull requests were observed. */
export function pullers({ pulls }: ConsumerCase): Evidence {
  const names = new Set((pulls ?? []).flatMap(({ client }) => (client === null ? [] : nameOfClient(client))));
  return [...names].map((value) => ({ label: 'Asks', value }));
}

/** Counts the outstanding messages: "5 messages wait, 3 of them for an ack". */
export function outstanding({ second: { num_pending: pending, num_ack_pending: open } }: ConsumerCase): string {
  if (open === 0) return waiting(pending);
  return `${waiting(pending + open)}${pending === 0 ? '' : `, ${formatCount(open)} of them`} for an ack`;
}

/** Returns evidence about the program that last got or asked for messages, if the call log has one. */
export function lastWorker(context: ConsumerCase): Evidence {
  const [worker] = seenOf(context)?.workers ?? [];
  if (worker === undefined) return [];
  const { program, closedAt, pull } = worker;
  const since = (at: number) => formatUptime(Math.max(0, context.now - at));
  const state =
    closedAt !== null
      ? `disconnected ${since(closedAt)} ago`
      : pull && !pull.isOpen
        ? `connected, its last pull ended ${since(pull.at)} ago`
        : 'connected';
  return [{ label: 'Last client', value: `${program}, ${state}` }];
}
