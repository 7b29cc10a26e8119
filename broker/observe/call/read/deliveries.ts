import type { DeliveryInfo } from '#basics/nats/ack-subject.ts';
import type { Frame } from '#broker/cluster/link/index.ts';
import type { CallLog } from '../call-log.ts';
import { remember } from '../open-calls.ts';
import type { Operation } from '../operations.ts';
import type { CallRecord, Client } from '../record.ts';
import type { Ack } from './wire.ts';

const OUTCOMES = { ack: 'acked', next: 'acked', nak: 'naked', term: 'terminated' } as const;
/**
 * A message that is never answered can be delivered without end, so only some of its deliveries are searched: as many
 * as the buffer of a client holds, but few of those that the log has dropped.
 */
const [MAX_EARLIER, MAX_DROPPED] = [1_000, 20];

/** Records a delivery of a consumer. */
export function recordDelivery(log: CallLog, client: Client, frame: Frame, info: DeliveryInfo): CallRecord {
  const consumer = log.open.consumer(info.stream, info.consumer);
  const { subject } = frame;
  const isOrdered = consumer.config?.isOrdered === true;
  const needsAck = consumer.config?.ackPolicy !== 'none';
  const operation = needsAck ? 'handle' : receiveOf(subject, isOrdered);
  const call = log.begin(client, operation, subject, needsAck ? 'waiting' : 'received', frame);
  call.consumer = consumer;
  call.stream = consumer.stream;
  call.sequence = info.streamSeq;
  call.count = info.attempt;
  consumer.lastSeq = info.consumerSeq;
  call.isFolded = operation === 'receive object' && subject.includes('.C.');
  if (isOrdered || (!needsAck && operation !== 'receive')) return call;

  const earlier = consumer.open.get(info.streamSeq);
  if (earlier !== undefined) {
    call.note({ earlier });
    cutChain(call);
    if (earlier.count < info.attempt && isOpen(earlier)) {
      earlier.outcome = 'redelivered';
      // A message also comes again after a program has ended, and that is no fault of its handler.
      if (earlier.client.closedAt === null) noteOutlasted(earlier, call.at);
      log.touch(earlier);
    }
  }
  remember(consumer.open, info.streamSeq, call);
  if (consumer.config?.ackPolicy === 'all') consumer.unacked.add(call);
  return call;
}

/** Records a program's answer to a delivery. Returns the delivery, or a row of its own if that is not open. */
export function recordAck(log: CallLog, client: Client, frame: Frame, info: DeliveryInfo, ack: Ack): CallRecord {
  const consumer = log.open.consumer(info.stream, info.consumer);
  const latest = consumer.open.get(info.streamSeq);
  let call = latest;
  while (call !== undefined && (call.count !== info.attempt || call.endedAt !== null)) call = call.rare?.earlier;
  if (call === undefined) {
    call = log.begin(client, 'ack', frame.subject, ack.is === 'progress' ? 'sent' : OUTCOMES[ack.is], frame);
    Object.assign(call, { consumer, stream: consumer.stream, sequence: info.streamSeq, count: info.attempt });
    // After skipped messages, an ack without a delivery says nothing about the program.
    call.isFolded = (log.programOf(client)?.skippedUntil ?? 0) > 0;
    return noteAnswer(call, ack);
  }
  const at = log.add(call, frame);
  noteOutlasted(call, at);
  if (ack.is === 'progress') return call.note({ progress: (call.rare?.progress ?? 0) + 1, progressAt: at });

  call.operation = 'handle';
  call.outcome = OUTCOMES[ack.is];
  call.endedAt = at;
  if (call === latest) {
    const { earlier } = call.rare ?? {};
    if (earlier?.endedAt === null) consumer.open.set(info.streamSeq, earlier);
    else consumer.open.delete(info.streamSeq);
  }
  if (call.outcome === 'acked' && consumer.config?.ackPolicy === 'all' && !call.rare?.isRepeat) ackEarlier(log, call);
  return noteAnswer(call, ack);
}

/** Notes it if a delivery has been without an answer for longer than its consumer allows. */
export function noteOutlasted(call: CallRecord, now: number): void {
  const { ackWaitMs, at, rare, outcome } = call;
  // The server's timer begins a little before the delivery passes the link.
  const allowedMs = outcome === 'redelivered' ? 0.9 * ackWaitMs : ackWaitMs || Infinity;
  if (now - (rare?.progressAt ?? at) > allowedMs && rare?.isWithheld !== true) call.note({ outlastedMs: ackWaitMs });
}

function receiveOf(subject: string, isOrdered: boolean): Operation {
  if (subject.startsWith('$KV.')) return 'receive key';
  return isOrdered && subject.startsWith('$O.') ? 'receive object' : 'receive';
}

function isOpen({ outcome }: CallRecord): boolean {
  return outcome === 'waiting' || outcome === 'unanswered';
}

function noteAnswer(call: CallRecord, ack: Ack): CallRecord {
  if (ack.is === 'nak') return call.note({ delayMs: ack.delayMs });
  return ack.is === 'term' ? call.note({ text: ack.reason }) : call;
}

function cutChain(latest: CallRecord): void {
  let call: CallRecord | undefined = latest;
  for (let depth = 0; call !== undefined && depth < (call.page === null ? MAX_DROPPED : MAX_EARLIER); depth++)
    call = call.rare?.earlier;
  if (call?.rare) delete call.rare.earlier;
}

/** Under `ack_policy: all`, an ack is also that of each earlier message. These have no `endedAt`: no frame is theirs. */
function ackEarlier(log: CallLog, { consumer, sequence }: CallRecord): void {
  for (const call of consumer?.unacked ?? []) {
    if ((call.sequence ?? 0) > (sequence ?? 0)) break;
    consumer?.unacked.delete(call);
    if (!isOpen(call)) continue;
    call.outcome = 'acked';
    log.touch(call);
  }
}
