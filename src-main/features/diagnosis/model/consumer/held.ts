import { formatCount, formatCountOf, formatFew } from '#basics/text/count.ts';
import { formatLength, formatUptime } from '#basics/text/elapsed.ts';
import { byConnection, nameOfClient } from '../clients.ts';
import type { Finding, Remedy } from '../finding.ts';
import { advice, messages, type Evidence } from '../format.ts';
import { STUCK_MS } from './blocked.ts';
import { isFull, isPush, isWaiting, seenOf, subscribers, type ConsumerCase } from './case.ts';
import { inspectMessage } from './remedies.ts';

/* Facts about the messages that clients hold without an ack. */

/**
 * Returns evidence about the clients that may hold the unacked messages. For a push consumer these are its subscribers,
 * but a client that has ended can hold messages too.
 */
export function holders(context: ConsumerCase): Evidence {
  const seen = (seenOf(context)?.workers ?? [])
    .filter(({ holds }) => holds > 0)
    .map(
      ({ program, holds, closedAt }) =>
        `${program} (${formatCount(holds)}${closedAt === null ? '' : ', disconnected'})`,
    );
  if (seen.length > 0) return [{ label: 'Held by', value: formatFew(seen, 3) }];
  if (!isPush(context)) return [];
  return byConnection(subscribers(context)).map((listener) => ({
    label: 'Subscriber',
    value: `${nameOfClient(listener)}, has got ${messages(listener.messages)}${context.config.idle_heartbeat ? ', heartbeats included' : ''}`,
  }));
}

/** Returns the remedy that shows the oldest message without an ack, if that is known. */
export function inspectBlocking(context: ConsumerCase): Remedy[] {
  return context.oldest ? [inspectMessage(context, context.oldest.seq)] : [];
}

/**
 * Returns an upper bound for the number of redelivered messages that still wait for an ack. `num_redelivered` also
 * counts messages that reached `max_deliver`, and only the consumer's state file (`held`) shows which messages are
 * still waiting.
 */
export function retried({ second, held }: ConsumerCase): number {
  const recorded = held?.filter(({ deliveries }) => deliveries > 1).length ?? Infinity;
  return Math.min(second.num_redelivered, second.num_ack_pending, recorded);
}

/** Returns a sentence, after a space, about the in-progress acks that Jetlab heard; empty if there were none. */
export function describeProgress({ inProgress, apartMs }: ConsumerCase): string {
  return inProgress
    ? ` Clients reported progress ${formatCountOf(inProgress, 'time')} in ${formatLength(apartMs)}, which keeps a message held, also if its work hangs.`
    : '';
}

/** The `inList` of a rule that finds repeated deliveries. Earlier ones are left out, because a list shows the present. */
export function redelivers(_: Finding, context: ConsumerCase) {
  if (isFull(context) && context.second.num_pending > 0) return atLimit(context);
  return context.second.num_redelivered > 0 ? { rank: 3, text: 'Redelivers' } : null;
}

/** The words of a list for a consumer at its `max_ack_pending`. It is not "full" if a redelivery may be due. */
export function atLimit(context: ConsumerCase) {
  const { second, config } = context;
  const text = isWaiting(context, 'window')
    ? 'Full: waits for acks'
    : `${second.num_ack_pending} of ${config.max_ack_pending} without an ack`;
  return { rank: 1, text };
}

/** A message in work for this many times as long as any before it probably hangs. */
const TIMES_AS_LONG = 10;

/** Says that a program has held a message for far longer than any other; `null` if none has. */
export function describeHanging(context: ConsumerCase): { sentence: string; way: Remedy } | null {
  const { workers = [], workMs = 0, acks = null } = seenOf(context) ?? {};
  const longMs = Math.max(STUCK_MS, TIMES_AS_LONG * workMs);
  const quietMs = context.now - (acks?.lastAt ?? Infinity);
  const { program, oldest } =
    workers.find((each) => each.closedAt === null && context.now - (each.oldest?.at ?? Infinity) > longMs) ?? {};
  if (!oldest || (quietMs < longMs && workers.length === 1) || acks === null) return null;
  return {
    sentence: `${program} has held message ${oldest.seq} for ${formatUptime(context.now - oldest.at)}. Earlier ones took up to ${formatLength(workMs)}.`,
    way: advice(`Look whether the handler of ${program} hangs. Give its work a timeout`),
  };
}
