import type { Msg, MsgHdrs, NatsConnection, Subscription } from '@nats-io/transport-node';
import { isAckSubject } from '#basics/nats/ack-subject.ts';
import { TurnQueue } from '#basics/node/wait/turns.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { LiveSource as SourceSpec } from '../../model/live.ts';
import { parseTemplate } from '../../model/message-template.ts';
import { isForEverything, isProtocolTraffic } from '../../model/passing.ts';
import type { MessageHeaders } from '../message-headers.ts';
import { OrderedReader } from '../ordered-reader.ts';
import { serviceErrorOf } from '../service-error.ts';

export interface LiveServers {
  /** The live session's own connection, on which it receives the messages. */
  connection: NatsConnection;
  /** Returns the current connection to the account, for JetStream API requests. */
  account: () => AccountSession;
}

/** A message from a source. The bytes are valid until the callback returns. */
export interface SourceMessage {
  member: number;
  subject: string;
  reply: string;
  headers: MessageHeaders;
  payload: Uint8Array;
  /** The error that the message reports, if it is a reply. */
  error: string | null;
  /** 0 if the message does not come from a stream. */
  seq: number;
}

/** A running source of a live session: either Core NATS subscriptions, or a consumer that reads a stream. */
export interface OpenSource {
  stop(): void;
}

/**
 * Starts receiving the messages of a source. `onProblem` is called with the text of a problem, such as a refused
 * subscription, and with `null` when the problem is over.
 */
export function openSource(
  servers: LiveServers,
  spec: SourceSpec,
  onMessage: (message: SourceMessage) => void,
  onProblem: (problem: string | null) => void,
): OpenSource {
  return spec.kind === 'stream'
    ? openStream(servers, spec, onMessage, onProblem)
    : openCore(servers.connection, spec, onMessage, onProblem);
}

function openCore(
  connection: NatsConnection,
  spec: Exclude<SourceSpec, { kind: 'stream' }>,
  onMessage: (message: SourceMessage) => void,
  onProblem: (problem: string) => void,
): OpenSource {
  const { queue = null, answers = null } = spec.kind === 'core' ? spec : {};
  const answer = answers === null ? null : parseTemplate(answers);
  let answered = 0;
  let isStopped = false;
  const responses = new TurnQueue();
  const respond = (message: Msg): void => {
    if (answer !== null && !isStopped)
      message.respond(answer.render({ index: answered++, now: Date.now(), random: Math.random }));
  };
  // If the subject begins with a wildcard, such as `>`, leave out deliveries to consumers and protocol traffic, so that
  // each published message is shown once.
  const isPlain = spec.kind === 'core' && isForEverything(spec.subject);
  const subscriptions: Subscription[] = [];
  for (let member = 0; member < (queue?.members ?? 1); member++) {
    subscriptions.push(
      connection.subscribe(spec.subject, {
        ...(queue === null ? {} : { queue: queue.group }),
        callback: (error: Error | null, message: Msg) => {
          if (error) return onProblem(error.message);
          if (isPlain && (isAckSubject(message.reply) || isProtocolTraffic(message.subject))) return;
          onMessage(ofCore(message, member));
          if (answer === null) return;
          responses
            .run(() => respond(message))
            .catch((thrown: unknown) =>
              onProblem(`Jetlab could not answer: ${thrown instanceof Error ? thrown.message : String(thrown)}`),
            );
        },
      }),
    );
  }
  return {
    stop() {
      isStopped = true;
      for (const subscription of subscriptions) subscription.unsubscribe();
    },
  };
}

function ofCore(message: Msg, member: number): SourceMessage {
  const { subject, data: payload } = message;
  const headers = [...(message.headers ?? [])].flatMap(([name, all]) => all.map((value) => [name, value] as const));
  return { member, subject, reply: message.reply ?? '', headers, payload, error: errorOf(message.headers), seq: 0 };
}

/**
 * Returns the error in a reply's headers: a service's error (ADR-32), or the server's 503 if there are no subscribers.
 */
function errorOf(headers: MsgHdrs | undefined): string | null {
  if (headers === undefined) return null;
  if (headers.code > 0) return headers.code === 503 ? 'no responders' : `${headers.code} ${headers.description}`;
  return serviceErrorOf(headers);
}

/**
 * Reads a stream through a consumer that is created for this source. If the consumer's node dies, reading resumes after
 * the last message. If the stream is recreated, reading starts again from its beginning.
 */
function openStream(
  { connection, account }: LiveServers,
  spec: Extract<SourceSpec, { kind: 'stream' }>,
  onMessage: (message: SourceMessage) => void,
  onProblem: (problem: string | null) => void,
): OpenSource {
  const reader = new OrderedReader({
    account: () => ({ api: account().api, pick: () => connection }),
    stream: spec.stream,
    filter: spec.subject ?? '>',
    from: FROM[spec.start],
    headersOnly: false,
    onMessage: ({ subject, headers, data: payload, seq }) =>
      onMessage({ member: 0, subject, reply: '', headers, payload, error: null, seq }),
    onOpen: ({ missed }) =>
      onProblem(
        missed && `${spec.stream} deleted messages ${missed.from} to ${missed.to} before Jetlab could read them.`,
      ),
    onProblem: (error) => onProblem(`${error.message} ${error.help}`),
  });
  return { stop: () => reader.close() };
}

const FROM = { new: 'new', first: 'all', last: 'last' } as const;
