import { Buffer } from 'node:buffer';
import type { Msg } from '@nats-io/transport-node';
import { payloadHead } from '#features/message/service/live/payload-head.ts';
import { waitForAck } from '../../model/config/redeliveries.ts';
import type { Delivery, PlaygroundState } from '../../model/playground.ts';

const MAX_PAYLOAD = 64 * 1024;

/**
 * The delivery details that the server encodes in a message's reply subject, `$JS.ACK.…` (ADR-15). The newer form of
 * that subject also has the domain and the account.
 */
export interface AckFacts {
  attempt: number;
  streamSeq: number;
  consumerSeq: number;
  storedAt: number;
  pending: number;
}

/** Parses an ack subject; `null` if the subject is not the ack subject of a delivery. */
export function parseAckSubject(subject: string): AckFacts | null {
  const tokens = subject.split('.');
  if (tokens[0] !== '$JS' || tokens[1] !== 'ACK' || tokens.length < 9) return null;
  // The old form of the ack subject has nine tokens. The new form also has a domain and an account hash after `ACK`,
  // and can have a random token at the end.
  const from = tokens.length >= 11 ? 6 : 4;
  const [attempt, streamSeq, consumerSeq, nanos, pending] = tokens.slice(from, from + 5).map(Number);
  if (![attempt, streamSeq, consumerSeq, nanos, pending].every((item) => Number.isFinite(item))) return null;
  return {
    attempt: attempt ?? 1,
    streamSeq: streamSeq ?? 0,
    consumerSeq: consumerSeq ?? 0,
    storedAt: (nanos ?? 0) / 1e6,
    pending: pending ?? 0,
  };
}

/** Milliseconds that the server waits for the ack of a delivery; `null` if the consumer needs no acks. */
export function waitOf(config: PlaygroundState['config'], attempt: number): number | null {
  if (config.ackPolicy === 'none' || config.ackWaitMs === null) return null;
  return waitForAck(attempt, config.ackWaitMs, config.backoffMs);
}

export function deliveryOf(
  message: Msg,
  facts: AckFacts,
  about: { id: number; now: number; config: PlaygroundState['config'] },
): Delivery {
  const wait = waitOf(about.config, facts.attempt);
  const { headers, data } = message;
  return {
    id: about.id,
    ...facts,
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
