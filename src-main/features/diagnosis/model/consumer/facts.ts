import type { Figure } from '#domain/check-result.ts';
import { subjectsCollide } from '#domain/subject/subject.ts';
import { formatCount, formatCountOf } from '#domain/text/count.ts';
import { nanosFromWire, writeDuration } from '#domain/text/duration.ts';
import { formatLength } from '#domain/text/elapsed.ts';
import { nameOfClient } from '../clients.ts';
import type { Remedy } from '../finding.ts';
import { action, advice, ago, command, duration, type Evidence } from '../format.ts';
import { hasReset } from '../given-up-remedies.ts';
import { deliversAll, isPush, lastDelivery, tally, type ConsumerCase } from './case.ts';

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
export function repeatsMeanwhile(context: ConsumerCase): Figure {
  const { first, second, apartMs, naks } = context;
  const deliveries = second.delivered.consumer_seq - first.delivered.consumer_seq;
  const passed = second.delivered.stream_seq - first.delivered.stream_seq;
  // The consumer's stream sequence decreases only in a reset. Counters from before and after a reset cannot be
  // compared.
  const counted = passed < 0 ? 0 : deliveries - passed;
  // With a filter, the counters can hide redeliveries, because the stream sequence also advances over other subjects.
  // So also count the naks whose advisory shows a delivery count above 1. Subtract `earlier`, the naks that may be for
  // a redelivery from before the first sample.
  const earlier = Math.min(first.num_redelivered, first.num_ack_pending);
  const refused = naks.filter((nak) => nak.deliveries > 1).length - earlier;
  const least = Math.max(counted, Math.min(deliveries, refused));
  const mayBeHidden = deliveries > 0 && !tally(context).takesAll;
  return {
    label: `Repeated in ${formatLength(apartMs)}`,
    value:
      least > 0 ? `at least ${formatCount(least)}` : mayBeHidden ? 'unknown with a filter' : 'the counters show none',
  };
}

/** Returns evidence about the oldest unacked message. */
export function blocking({ oldest, held }: ConsumerCase): Evidence {
  if (!oldest) return [];
  const deliveries = held?.find(({ seq }) => seq === oldest.seq)?.deliveries;
  const times = deliveries === undefined ? '' : `, ${formatCountOf(deliveries, 'delivery', 'deliveries')}`;
  return [{ label: 'Oldest without an ack', value: `sequence ${oldest.seq} on ${oldest.subject}${times}` }];
}

/**
 * Returns a remedy that edits the consumer. In the window it opens the consumer's form; in a terminal it is a command
 * that changes one field.
 */
export function edit(
  { stream, consumer, config }: Pick<ConsumerCase, 'stream' | 'consumer' | 'config'>,
  text: string,
  ...change: string[]
): Remedy {
  const remedy = command(text, 'consumer', 'edit', stream, consumer, ...change);
  // Offer no `nats` command for an ephemeral consumer, because that CLI edits only durable ones.
  return action('consumer.edit', { stream, consumer }, config.durable_name ? remedy : { ...remedy, nats: null });
}

/**
 * The lowest ack wait to propose, which is the server's default. `moreTime` normally proposes ten times the current
 * wait, but that is still too short if the user gave the wait in the wrong unit.
 */
const MIN_ACK_WAIT_NS = 30e9;
const EXPIRY_RISK = 'A message that expires during the wait is not tried again';

/**
 * Returns a remedy that makes the time until redelivery at least ten times as long. If the consumer has a backoff, the
 * remedy changes the backoff, because the server then ignores ack_wait. It has no command if messages would expire
 * before their redelivery.
 */
export function moreTime(context: ConsumerCase, text: string): Remedy {
  const write = (nanos: number): string => writeDuration(nanosFromWire(nanos));
  const wait = Math.max((context.config.ack_wait ?? 0) * 10, MIN_ACK_WAIT_NS);
  const steps = context.config.backoff ?? [];
  const { max_age: maxAge = 0, allow_msg_ttl: hasTtls } = context.flow?.config ?? {};
  if (maxAge > 0 && maxAge <= (steps.length > 0 ? Math.max(...steps) * 10 : wait))
    return advice(`${text}. Keep the wait well below max_age ${duration(maxAge)}, or raise that too. ${EXPIRY_RISK}`);
  return edit(
    context,
    maxAge > 0 || hasTtls === true ? `${text}. ${EXPIRY_RISK}` : text,
    steps.length > 0 ? `backoff=${steps.map((step) => write(step * 10)).join(',')}` : `ack_wait=${write(wait)}`,
  );
}

/**
 * Returns the remedies that change the consumer's filter. The consumer must also be reset, because it has already
 * skipped the messages that only the new filter matches. A work-queue or interest stream would delete those messages
 * between the edit and the reset, so for such a stream one command does both.
 */
export function editFilter(context: ConsumerCase, text: string, filter: string): Remedy[] {
  const change = `filter_subject=${filter}`;
  if (context.background?.takenFilters?.some((taken) => subjectsCollide(taken, filter)))
    return [
      advice(
        `If you meant ${filter}: another consumer has it, and a work queue allows only one. Let the clients share that one`,
      ),
    ];
  if (context.of.retention === 'limits')
    return [
      edit(
        context,
        isResettable(context) ? text : `${text}. It does not go back to messages that it has passed`,
        change,
      ),
      restart(context, 'Then let it go back to the stored messages'),
    ];
  if (isResettable(context)) return [edit(context, text, change, '--keep-messages')];
  return [createAgain(context, `${text}: create the consumer again with the filter ${filter}`)];
}

/** Returns the advice to replace the consumer, in an order that loses no stored message. */
export function createAgain({ of }: ConsumerCase, text: string): Remedy {
  if (of.retention === 'limits') return advice(`${text}. A new consumer does not know what this one has acked`);
  if (of.retention !== 'interest') return advice(text);
  return advice(
    `${text}. Create the new one first, under another name: deleting this one deletes the messages that no other consumer needs`,
  );
}

/** Returns a remedy that makes the consumer start again at the first stored message. */
export function restart(
  context: ConsumerCase,
  text = 'Let it continue from the first message, or from another one',
): Remedy {
  const { stream, consumer } = context;
  if (!isResettable(context))
    return createAgain(context, 'To get earlier messages, create the consumer again with deliver_policy all');
  return action(
    'consumer.reset',
    { stream, consumer },
    command(text, 'consumer', 'reset', stream, consumer, '--to', 'first'),
  );
}

/**
 * Whether the server can reset the consumer, which requires nats-server 2.14 and the deliver policy `all`
 * (`resetStartingSeq` in server/consumer.go).
 */
export function isResettable(context: ConsumerCase): boolean {
  return deliversAll(context) && (context.serverVersion === undefined || hasReset(context.serverVersion));
}

/** Returns evidence that names the clients whose pull requests were observed. */
export function pullers({ pulls }: ConsumerCase): Evidence {
  const names = new Set((pulls ?? []).flatMap(({ client }) => (client === null ? [] : nameOfClient(client))));
  return [...names].map((value) => ({ label: 'Asks', value }));
}
