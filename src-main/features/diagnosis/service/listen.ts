import type { Msg, NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';
import { readAckSubject } from '#basics/nats/ack-subject.ts';
import { apiSubjects } from '#basics/nats/api-subjects.ts';
import { ackSubjects } from '#basics/nats/reply-subjects.ts';
import { domainIn, isOfOtherDomain } from '#platform/nats/jetstream-domain.ts';
import { MAX_HEARD } from '../model/clients.ts';

const maybe = z.number().nullable().catch(null);

/** The body of a request for messages (`JSApiConsumerGetNextRequest`): empty, a number, or an object. */
const Request = z.object({
  batch: maybe.default(null),
  /** The request's expiry, in nanoseconds. */
  expires: maybe.default(null),
  max_bytes: maybe.default(null),
  no_wait: z.boolean().catch(false).default(false),
  group: z.string().nullable().catch(null).default(null),
  min_pending: maybe.default(null),
  min_ack_pending: maybe.default(null),
});

const Nak = z.object({ stream_seq: z.number(), deliveries: z.number().catch(1) });

export interface ObservedPull {
  reply: string;
  /** When Jetlab heard the request, by `performance.now()`. */
  at: number;
  body: z.infer<typeof Request>;
}

/** What the clients of a consumer send during the diagnosis: pull requests, acks and naks. */
export interface Observed {
  /** The observed pull requests; `null` if the login may not subscribe to them. */
  pulls: ObservedPull[] | null;
  naks: { seq: number; deliveries: number }[];
  areNaksDenied?: true;
  /** The number of observed acks; `null` if Jetlab did not subscribe to them. */
  acks: number | null;
  /** The number of observed in-progress acks. */
  inProgress: number;
  /** The ack subjects of the repeated deliveries that clients have answered. Each delivery has its own. */
  repeats: Set<string>;
  stop(): void;
}

/**
 * Observes the pull requests and naks of a consumer's clients. It uses plain subscriptions, so the server still
 * receives everything that the clients send.
 *
 * @param withAcks also observes the acks, which can be many
 */
export function listen(
  connection: NatsConnection,
  apiPrefix: string | null,
  { stream, consumer }: { stream: string; consumer: string },
  withAcks: boolean,
): Observed {
  const observed: Observed = {
    pulls: [],
    naks: [],
    acks: withAcks ? 0 : null,
    inProgress: 0,
    repeats: new Set(),
    stop: () => subscriptions.forEach((subscription) => subscription.unsubscribe()),
  };
  const on = (subject: string, take: (text: string, message: Msg) => void, refused: () => void) =>
    connection.subscribe(subject, {
      callback: (error, message) => (error ? refused() : take(message.string(), message)),
    });
  const subscriptions = [
    on(
      apiSubjects.nextMessage(stream, consumer),
      (text, { reply = '' }) => {
        if (observed.pulls !== null && observed.pulls.length < MAX_HEARD)
          observed.pulls.push({ reply, at: performance.now(), body: requestOf(text) });
      },
      () => void (observed.pulls = null),
    ),
    on(
      `$JS.EVENT.ADVISORY.CONSUMER.MSG_NAKED.${stream}.${consumer}`,
      (text) => {
        const sent = jsonOf(text);
        const nak = isOfOtherDomain(sent, connection, apiPrefix) ? undefined : Nak.safeParse(sent).data;
        if (nak && observed.naks.length < MAX_HEARD)
          observed.naks.push({ seq: nak.stream_seq, deliveries: nak.deliveries });
      },
      () => void (observed.areNaksDenied = true),
    ),
    ...(withAcks ? ackSubjects(stream, consumer) : []).map((pattern) =>
      on(
        pattern,
        (text, { subject }) => {
          const deliveryCount = readAckSubject(subject)?.attempt ?? 0;
          if (deliveryCount > 1 && observed.repeats.size < MAX_HEARD) observed.repeats.add(subject);
          if (observed.acks !== null && (text === '' || text.startsWith('+ACK'))) observed.acks += 1;
          if (text.startsWith('+WPI')) observed.inProgress += 1;
        },
        () => void (observed.acks = null),
      ),
    ),
  ];
  return observed;
}

/**
 * Whether the JetStream behind this API prefix is in another domain or account. If so, this connection does not see the
 * pull requests of its clients, so seeing none proves nothing.
 */
export function isOutsideOf(connection: NatsConnection, apiPrefix: string | null): boolean {
  return apiPrefix !== null && apiPrefix !== `$JS.${domainIn(connection.info)}.API`;
}

export function requestOf(text: string): ObservedPull['body'] {
  const json = jsonOf(text);
  return Request.safeParse(typeof json === 'number' ? { batch: json } : json).data ?? Request.parse({});
}

/** Parses what a client or a server has sent; `undefined` if it is no JSON. */
export function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
