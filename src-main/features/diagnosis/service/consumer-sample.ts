import { setTimeout as delay } from 'node:timers/promises';
import { natsError } from '#basics/errors/nats-errors.ts';
import { consumerGroupId } from '#broker/cluster/raft/model/raft-view.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import { consumerDetail } from '#features/stream/service/consumer-info.ts';
import { isCutOff, optional, SAMPLE_MS } from './servers.ts';
import type { Sources } from './sources.ts';

export interface Key {
  stream: string;
  consumer: string;
}

export interface Sample {
  detail: ConsumerDetail;
  /** The answer as the server sent it. */
  info: Record<string, unknown>;
  at: number;
}

/** Whether a consumer was reset or created again, so that its counters cannot be compared. */
export function hasStartedOver(before: ConsumerDetail, after: ConsumerDetail): boolean {
  const wentBack = (of: 'delivered' | 'ack_floor'): boolean =>
    after.figures[of].consumer_seq < before.figures[of].consumer_seq ||
    after.figures[of].stream_seq < before.figures[of].stream_seq;
  return after.created !== before.created || wentBack('delivered') || wentBack('ack_floor');
}

/** Reads a consumer. Throws `no-leader` if the answer comes from a leader that is cut off. */
export async function sampleConsumer(
  { target }: Pick<Sources, 'target'>,
  { stream, consumer }: Key,
  timeoutMs = SAMPLE_MS,
): Promise<Sample> {
  const context = { request: `the state of ${consumer}`, stream, consumer, timeoutMs };
  const info = await target.run.account.api.consumerInfo(stream, consumer, context);
  const detail = consumerDetail(info);
  if (isCutOff(target, consumerGroupId(stream, consumer), detail.cluster.leader))
    throw natsError('no-leader', { asset: `${stream}/${consumer}` });
  return { detail, info, at: performance.now() };
}

const TAKEN_BACK_MS = 15;

/**
 * Like `sampleConsumer`, but without redeliveries that the server takes back. It counts one for a moment even if nobody
 * subscribes to the inbox, which would look like a late ack.
 */
export async function sampleSettled(sources: Pick<Sources, 'target'>, key: Key, timeoutMs?: number): Promise<Sample> {
  const sample = await sampleConsumer(sources, key, timeoutMs);
  const { figures } = sample.detail;
  if (figures.num_redelivered === 0 || figures.num_ack_pending === 0) return sample;
  await delay(TAKEN_BACK_MS);
  const later = await optional(sampleConsumer(sources, key), sample);
  const { num_redelivered: redelivered, num_ack_pending: open, delivered } = later.detail.figures;
  const hasNoAck = open === figures.num_ack_pending && delivered.stream_seq === figures.delivered.stream_seq;
  return redelivered === 0 && hasNoAck ? later : sample;
}
