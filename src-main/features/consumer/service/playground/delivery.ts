import { Buffer } from 'node:buffer';
import type { Msg } from '@nats-io/transport-node';
import type { DeliveryInfo } from '#basics/nats/ack-subject.ts';
import { waitForAck } from '#features/config/model/consumer/redeliveries.ts';
import { payloadHead } from '#features/message/service/live/payload-head.ts';
import type { Delivery, PlaygroundState } from '../../model/playground.ts';

const MAX_PAYLOAD = 64 * 1024;

/** Milliseconds that the server waits for the ack of a delivery; `null` if the consumer needs no acks. */
export function waitOf(config: PlaygroundState['config'], attempt: number): number | null {
  if (config.ackPolicy === 'none' || config.ackWaitMs === null) return null;
  return waitForAck(attempt, config.ackWaitMs, config.backoffMs);
}

export function deliveryOf(
  message: Msg,
  { attempt, streamSeq, consumerSeq, storedAt, pending }: DeliveryInfo,
  about: { id: number; now: number; config: PlaygroundState['config'] },
): Delivery {
  const wait = waitOf(about.config, attempt);
  const { headers, data } = message;
  return {
    id: about.id,
    attempt,
    streamSeq,
    consumerSeq,
    storedAt,
    pending,
    subject: message.subject,
    size: data.length,
    head: payloadHead(data),
    headers: headers?.keys().flatMap((name) => headers.values(name).map((v): [string, string] => [name, v])) ?? [],
    payload: Buffer.from(data.subarray(0, MAX_PAYLOAD)).toString('base64'),
    deliveredAt: about.now,
    deadline: wait === null ? null : about.now + wait,
    state: { at: 'open' },
  };
}
