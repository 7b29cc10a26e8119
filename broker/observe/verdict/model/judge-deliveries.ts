import { subjectMatches } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { isKeyWrite, type Delivery } from '../../program/model/ledger.ts';
import type { ConsumerReading, Evidence } from './evidence.ts';
import type { Tally } from './tally.ts';

/** All deliveries of one message by one consumer, oldest first. */
export type Deliveries = [Delivery, ...Delivery[]];

/**
 * Groups the deliveries to the programs by message and consumer. The groups are in the order of their first deliveries.
 */
export function deliveriesOf({ ledger, programs }: Pick<Evidence, 'ledger' | 'programs'>): Deliveries[] {
  const own = ledger.taken.filter(({ program }) => programs.includes(program));
  return [
    ...Map.groupBy(own, (taken) => `${taken.stream} ${taken.consumer} ${taken.sequence}`).values(),
  ] as Deliveries[];
}

/** Finds deliveries that were lost, never acked or handled out of order. */
export function judgeDeliveries(all: Deliveries[], evidence: Evidence, tally: Tally): void {
  const { from, to, ledger } = evidence;
  const judged = all.filter(([{ at }]) => at >= from && at <= to);
  const arrived = new Set(ledger.taken.flatMap((taken) => (taken.hasArrived ? keysOf(taken) : [])));
  const newestOfKey = new Map<string, number>();
  for (const taken of ledger.taken)
    if (taken.hasArrived && isKeyWrite(taken)) newestOfKey.set(`${taken.program} ${taken.subject}`, taken.sequence);
  for (const consumer of [...evidence.consumers, ...replacedConsumers(all, evidence)]) {
    const isOwn = ([taken]: Deliveries) => taken.stream === consumer.stream && taken.consumer === consumer.name;
    const own = all.filter(isOwn);
    const acks = own.some((deliveries) => deliveries.some(({ reply }) => reply !== null));
    for (const deliveries of judged.filter(isOwn)) judgeAck(deliveries, { ...evidence, consumer, acks }, tally);
    for (const missed of missedOf(own, consumer, evidence)) {
      if (keysOf(missed).some((key) => arrived.has(key))) continue;
      // Skip a missed KV write if a newer write of the same key has arrived: a watcher needs only the newest value.
      if ((newestOfKey.get(`${missed.program} ${missed.subject}`) ?? 0) > missed.sequence) continue;
      if (evidence.now - Math.max(missed.at, to) < evidence.patienceMs) tally.open++;
      else tally.add('never-delivered-again', missed, formatMissed(consumer));
    }
    judgeOrder(own, evidence, tally);
  }
}

/**
 * Returns a placeholder for each consumer that no longer exists and never got an ack, so that its deliveries are still
 * judged. Such a consumer is taken to be an ordered consumer. When a client misses a message, it replaces its ordered
 * consumer, and the new consumer must then deliver the missed message.
 */
function replacedConsumers(all: Deliveries[], { consumers, unread }: Evidence): ConsumerReading[] {
  if (unread.length > 0) return [];
  return [...Map.groupBy(all.flat(), ({ stream, consumer }) => `${stream} ${consumer}`).values()].flatMap((own) => {
    const [{ stream, consumer: name }] = own as Deliveries;
    if (consumers.some((item) => item.stream === stream && item.name === name) || own.some(({ reply }) => reply))
      return [];
    const filters = [...new Set(own.map(({ subject }) => subject))];
    return [{ stream, name, ackPolicy: 'none', ackWaitMs: 0, maxDeliver: 1, filters, ackFloor: 0 }];
  });
}

/**
 * Returns two lookup keys for a delivery: one combines the message with the consumer, the other combines it with the
 * program. A missed message still counts as delivered if a delivery that did arrive has either key.
 */
function keysOf({ stream, consumer, program, sequence }: Delivery): string[] {
  return [`${stream} ${sequence} by ${consumer}`, `${stream} ${sequence} to ${program}`];
}

/** Whether the consumer will not deliver this message again. */
export function isOver({ ackPolicy, ackFloor, maxDeliver }: ConsumerReading, { sequence, attempt }: Delivery): boolean {
  return ackPolicy === 'none' || ackFloor >= sequence || (maxDeliver > 0 && attempt >= maxDeliver);
}

/**
 * Judges whether a delivered message was acked. The message stays undecided until its consumer's ack floor has passed
 * it, or the time for an ack is over.
 */
function judgeAck(deliveries: Deliveries, e: Evidence & { consumer: ConsumerReading; acks: boolean }, tally: Tally) {
  const last = deliveries.at(-1) ?? deliveries[0];
  if (isOver(e.consumer, last)) return;
  const got = deliveries.filter(({ hasArrived }) => hasArrived);
  if (!e.acks && got.length > 1) {
    const did = `It got this message ${formatCountOf(got.length, 'time')}, and has acked no message of ${last.consumer}.`;
    return tally.add('never-acks', last, did);
  }
  // A message that the program acked can still be above the ack floor, because an older message is still unacked. That
  // older message is judged on its own.
  const isDone = (last.reply === 'ack' || last.reply === 'term') && last.trip === null;
  const waited = e.now - Math.max(deliveries[0].at, e.to);
  if (waited < (isDone ? 0 : e.consumer.ackWaitMs) + e.patienceMs) tally.open++;
  else if (!isDone) tally.cannotTell(`what becomes of it: ${last.consumer} has no ack after ${formatLength(waited)}`);
}

/**
 * Finds the messages that the consumer will not deliver again but that may never have reached the program. Either a
 * fault dropped them on the client link, or the link never saw them.
 */
function missedOf(own: Deliveries[], consumer: ConsumerReading, { streams, from, to }: Evidence): Delivery[] {
  const [oldest] = own[0] ?? [];
  if (oldest === undefined) return [];
  const observed = new Set(own.map(([{ sequence }]) => sequence));
  const newest = own.reduce((max, [{ sequence }]) => Math.max(max, sequence), 0);
  const unobserved = (streams.find(({ name }) => name === consumer.stream)?.entries ?? [])
    .filter(({ sequence }) => sequence > oldest.sequence && sequence < newest && !observed.has(sequence))
    .filter(
      ({ subject }) =>
        consumer.filters.length === 0 || consumer.filters.some((filter) => subjectMatches(subject, filter)),
    )
    .map((entry): Delivery => ({ ...oldest, ...entry, attempt: 0, hasArrived: false }));
  const dropped = own.flatMap((deliveries) =>
    deliveries.some((delivery) => delivery.hasArrived) ? [] : deliveries.slice(-1),
  );
  return [...dropped, ...unobserved].filter((taken) => taken.at >= from && taken.at <= to && isOver(consumer, taken));
}

function formatMissed({ name, ackPolicy, maxDeliver }: ConsumerReading): string {
  const why =
    ackPolicy === 'explicit'
      ? `has given it up (max_deliver is ${maxDeliver}), got an ack from somebody else, or was created after it`
      : `counts it as done (ack_policy is ${ackPolicy})`;
  return `This message never reached the program, and ${name} ${why}.`;
}

/**
 * Finds messages that the program handled out of order. Checks only redeliveries, because a consumer makes all first
 * deliveries in order. A message is reported only if its first delivery failed within the judged period.
 */
function judgeOrder(own: Deliveries[], { from, to }: Evidence, tally: Tally): void {
  const acks = own.flatMap((deliveries) => {
    const ack = deliveries.find(({ reply }) => reply === 'ack');
    return ack === undefined ? [] : [{ ack, failedAt: deliveries[0].repliedAt ?? deliveries[0].at }];
  });
  const newest = new Map<string, number>();
  for (const { ack, failedAt } of acks.toSorted((a, b) => (a.ack.repliedAt ?? 0) - (b.ack.repliedAt ?? 0))) {
    const before = newest.get(ack.subject) ?? 0;
    newest.set(ack.subject, Math.max(before, ack.sequence));
    if (before < ack.sequence || ack.attempt === 1 || failedAt < from || failedAt > to) continue;
    tally.add(
      'redelivery-overtaken',
      ack,
      `It got this message again, and had acked #${before} on the same subject by then.`,
    );
  }
}
