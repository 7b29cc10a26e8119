import { toErrorData } from '#basics/errors/to-error-data.ts';
import { matchesFilters } from '#basics/subject/subject.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { createConsumer, listConsumers, nameOf } from '#features/stream/service/consumer-requests.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import { addProblem, type Copying } from './copy-stream.ts';

/** A consumer that was copied into the lab, with the position of the remote consumer that it was copied from. */
export interface CopiedConsumer {
  config: ConsumerConfig;
  /** The ack floor of the original consumer, as a sequence of the original stream. */
  ackFloor: number;
  /**
   * The same ack floor as a sequence of the lab's stream, which numbers the messages differently. It is updated while
   * the messages are copied.
   */
  floorInLab: number;
  /** How far the original consumer has delivered, and for how many acks it waits. */
  delivered: number;
  unacked: number;
  /** How many of the copied messages the original consumer has delivered above its ack floor. */
  aboveFloor: number;
}

/**
 * Copies the stream's durable consumers into the lab. Call it before copying the messages, because an interest stream
 * drops messages that no consumer matches. If the lab refuses a consumer, that is recorded as a problem of the stream.
 */
export async function copyConsumers(
  { source, config: { name }, state }: Copying,
  lab: AccountSession,
): Promise<CopiedConsumer[]> {
  const copied: CopiedConsumer[] = [];
  for (const info of await listConsumers(source, name, 'LIST')) {
    const { config, figures: position } = consumerDetail(info);
    if ((config.durable_name ?? '') === '') continue;
    const { opt_start_seq: _seq, opt_start_time: _time, num_replicas: _replicas, ...rest } = config;
    const isFixed = config.deliver_policy === 'by_start_sequence' || config.deliver_policy === 'by_start_time';
    const fitted = { ...rest, ...(isFixed && { deliver_policy: 'all' as const }) };
    // Without pending acks, use the last delivered sequence instead of the ack floor. A consumer that starts in the
    // middle of the stream has no ack floor before its first ack, although it has skipped the earlier messages.
    const { stream_seq: ackFloor } = position.num_ack_pending === 0 ? position.delivered : position.ack_floor;
    try {
      await createConsumer(lab, name, fitted);
      state.consumers += 1;
      copied.push({
        config: fitted,
        ackFloor,
        floorInLab: 0,
        delivered: position.delivered.stream_seq,
        unacked: position.num_ack_pending,
        aboveFloor: 0,
      });
    } catch (error) {
      addProblem(state, `Consumer ${nameOf(config)}: ${toErrorData(error, 'copy.start').message}`);
    }
  }
  return copied;
}

/** Updates a consumer's position for a message that the lab has stored. */
export function noteCopied(
  consumer: CopiedConsumer,
  { seq, subject }: { seq: number; subject: string },
  seqInLab: number,
): void {
  if (seq <= consumer.ackFloor) consumer.floorInLab = Math.max(consumer.floorInLab, seqInLab);
  else if (seq <= consumer.delivered && matchesFilters(subject, filtersOf(consumer.config))) consumer.aboveFloor += 1;
}

/**
 * Moves each copied consumer past the ack floor of the original. Records a problem for each consumer that cannot be
 * moved, or that has later acks: the servers do not list those, and a copy may only read.
 */
export async function restorePositions(
  { config: stream, state }: Copying,
  consumers: readonly CopiedConsumer[],
  lab: AccountSession,
): Promise<void> {
  // A work queue holds only unacked messages, so its consumers already start at the right position.
  if (stream.retention === 'workqueue') return;
  const isCopyOfOthers = Boolean(stream.mirror) || (stream.sources ?? []).length > 0;
  for (const { config, ackFloor, floorInLab, delivered, unacked, aboveFloor } of consumers) {
    const name = nameOf(config);
    const report = (text: string): void => addProblem(state, `Consumer ${name} ${text}`);
    // A partial copy may lack the unacked messages.
    const acked =
      state.copied < state.messages ? Math.min(aboveFloor, delivered - ackFloor - unacked) : aboveFloor - unacked;
    if (acked > 0 && config.ack_policy === 'explicit')
      report(`gets up to ${formatCountOf(acked, 'acked message')} again, because it goes on after its ack floor.`);
    if (ackFloor === 0) continue;
    if (isCopyOfOthers) {
      report(`begins at the first message, not after ${ackFloor}: the lab fills this stream in its own order.`);
      continue;
    }
    if (floorInLab === 0) continue;
    const [seq, context] = [floorInLab + 1, { request: `the position of ${name}`, stream: stream.name }];
    try {
      await lab.api.resetConsumer(stream.name, name, { seq }, context);
    } catch (error) {
      // The reset fails on old servers, and for a consumer that delivers only new or last messages. Create the consumer
      // again with a start sequence instead, except on an interest stream, where deleting the consumer could delete
      // messages.
      if (stream.retention === 'interest') {
        report(`begins at the first message. ${toErrorData(error, 'copy.start').message}`);
        continue;
      }
      await lab.api.deleteConsumer(stream.name, name, context);
      await createConsumer(lab, stream.name, { ...config, deliver_policy: 'by_start_sequence', opt_start_seq: seq });
      report('has the deliver policy by_start_sequence in the lab, to keep its position.');
    }
  }
}
