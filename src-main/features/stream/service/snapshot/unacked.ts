import { setTimeout as delay } from 'node:timers/promises';
import { ACK_PREFIX } from '#basics/nats/ack-subject.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { readConsumer, type ConsumerKey } from '../consumer-requests.ts';

/*
 * No API of a cluster lists the messages that wait for an ack. But an in-progress ack (+WPI) moves the consumer's
 * `delivered.last_active` only if its message waits for one (`progressUpdate` in server/consumer.go). It delivers and
 * acks nothing; it only starts the ack wait of that message again.
 *
 * That time also moves with each delivery, and when the replicas commit an earlier in-progress ack. So a test can take
 * an acked message for unacked, but never the reverse. The consumer's count shows whether that has happened.
 */

/** How many sequences are tested at once. A group with an unacked message is halved. */
const GROUP = 256;
const ACK_TIMEOUT_MS = 2_000;
/** For each further round of tests, how long the replicas get to commit after a hit. */
const PAUSES_MS = [0, 1, 5, 25, 100];

/**
 * Finds out which of the messages that were delivered up to a sequence wait for an ack. `unacked` has all that do. At most `surplus` of them
 * are acked in truth, because the consumer was too busy or the deadline came.
 *
 * @param deadline on the clock of `performance.now`
 * @throws if the consumer does not answer, or the login may not ack
 */
export async function findUnacked(
  account: AccountSession,
  key: ConsumerKey,
  { delivered, upTo }: { delivered: readonly number[]; upTo: number },
  deadline: number,
): Promise<{ unacked: number[]; surplus: number }> {
  const connection = account.pick(`the acks of ${key.name}`);
  const subjectOf = (seq: number) => `${ACK_PREFIX}${key.stream}.${key.name}.1.${seq}.0.0.0`;
  let { figures } = await readConsumer(account, key);

  const search = async (group: number[], pauseMs = 0): Promise<number[]> => {
    const last = group.at(-1) ?? 0;
    if (last <= figures.ack_floor.stream_seq) return [];
    if (performance.now() > deadline) return group;
    const before = figures.delivered.last_active;
    // The consumer handles acks in order, so the reply to the last one confirms all.
    for (const seq of group.slice(0, -1)) connection.publish(subjectOf(seq), '+WPI');
    await connection.request(subjectOf(last), '+WPI', { timeout: ACK_TIMEOUT_MS });
    if (pauseMs > 0) await delay(pauseMs);
    ({ figures } = await readConsumer(account, key));
    if (figures.delivered.last_active === before) return [];
    if (group.length === 1) return group;
    const half = group.length >> 1;
    return [...(await search(group.slice(0, half))), ...(await search(group.slice(half)))];
  };

  let unacked: number[] = [];
  for (let at = 0; at < delivered.length; at += GROUP) unacked.push(...(await search(delivered.slice(at, at + GROUP))));
  const surplus = () => unacked.length - unackedUpTo(figures, upTo);
  for (const pauseMs of PAUSES_MS) {
    if (surplus() <= 0) break;
    const confirmed: number[] = [];
    // The order changes with each round, because a false hit follows a true one.
    for (const seq of unacked.toReversed()) confirmed.push(...(await search([seq], pauseMs)));
    unacked = confirmed;
  }
  if (surplus() < 0) throw new Error('a test got lost: the consumer counts more unacked messages than were found');
  return { unacked: unacked.toSorted((a, b) => a - b), surplus: surplus() };
}

/** The least number of unacked messages up to a sequence. It is exact if the consumer has delivered no later one. */
export function unackedUpTo(figures: { num_ack_pending: number; delivered: { stream_seq: number } }, seq: number) {
  return Math.max(0, figures.num_ack_pending - Math.max(0, figures.delivered.stream_seq - seq));
}
