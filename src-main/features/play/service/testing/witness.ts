import { jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/nats-core';
import { subjectMatches } from '#basics/subject/subject.ts';
import { until } from '#broker/testing/index.ts';
import { readClientLog, seenOf, type Seen } from './client-log.ts';

export type Figures = Record<'sent' | 'stored' | 'handled' | 'waiting' | 'lost' | 'twice', number | null>;

const SUBJECTS = ['data.>', '_INBOX.>', '$JS.ACK.>', '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>'];

/**
 * Computes a balance independently of the ledger, by subscribing to the account's traffic and reading the streams. The
 * design's subjects must begin with `data`, and its core NATS subjects must be requests.
 *
 * The witness misses a message if a node dies before forwarding it. It takes such messages from the stand-ins' client
 * log, but only for connections that broke.
 */
export class Witness {
  readonly #connection: NatsConnection;
  readonly #logFile: string;
  readonly #heard: Seen[] = [];

  private constructor(connection: NatsConnection, logFile: string) {
    this.#connection = connection;
    this.#logFile = logFile;
  }

  /** Subscribes, and resolves when the subscriptions have reached the nodes of the connections in `others`. */
  static async listen(
    connection: NatsConnection,
    others: readonly NatsConnection[],
    logFile: string,
  ): Promise<Witness> {
    const witness = new Witness(connection, logFile);
    for (const subject of SUBJECTS) {
      connection.subscribe(subject, {
        callback: (error, message) => {
          // Ignore consumer deliveries on the inbox subscription. They can be recognized because they keep their
          // original subject.
          if (error || (subject === '_INBOX.>' && !message.subject.startsWith('_INBOX.'))) return;
          witness.#heard.push(seenOf(message));
        },
      });
    }
    connection.subscribe('probe', { callback: (_, message) => void message.respond() });
    for (const other of others) await until('a probe arrives', () => other.request('probe').catch(() => null));
    return witness;
  }

  /** Returns a snapshot of the messages observed so far, from which the expected figures are computed. */
  async evidence(): Promise<Evidence> {
    const manager = await jetstreamManager(this.#connection, { checkAPI: false });
    const { published, received } = readClientLog(this.#logFile);
    const keyOf = ({ subject, reply, body }: Seen) => `${subject} ${reply} ${body}`;
    const heard = Map.groupBy(this.#heard, keyOf);
    const unheard = published
      .filter(({ message }) => SUBJECTS.some((pattern) => subjectMatches(message.subject, pattern)))
      .toSorted((a, b) => Number(a.isAtRisk) - Number(b.isAtRisk))
      .filter(({ message, isAtRisk }) => heard.get(keyOf(message))?.pop() === undefined && isAtRisk)
      .map(({ message }) => message);
    return new Evidence(manager, this.#heard, unheard, received);
  }
}

class Evidence {
  /**
   * The messages that a stand-in published but the witness never received, because the publisher's connection broke.
   */
  readonly unheard: readonly Seen[];
  readonly #manager: JetStreamManager;
  readonly #messages: readonly Seen[];
  readonly #received: readonly Seen[];

  constructor(manager: JetStreamManager, heard: readonly Seen[], unheard: readonly Seen[], received: readonly Seen[]) {
    this.unheard = unheard;
    this.#manager = manager;
    this.#messages = [...heard, ...unheard];
    this.#received = received;
  }

  /** Computes the balance figures of a core NATS line: the requests on `pattern`, and the replies of `readers`. */
  core(pattern: string, readers: readonly string[]): Figures {
    const requests = new Set(this.#published([pattern]).map(({ reply }) => reply));
    const replies = this.#messages.filter(
      ({ subject, body }) =>
        requests.has(subject) && readers.includes((JSON.parse(body) as { handledBy: string }).handledBy),
    );
    const handled = new Set(replies.map(({ subject }) => subject)).size;
    const [sent, twice] = [requests.size, countRepeated(replies.map(({ subject }) => subject))];
    return { sent, stored: null, handled, waiting: 0, lost: sent - handled, twice };
  }

  /**
   * Computes the balance figures of a consumer, or of the stream itself if `consumer` is `null`.
   *
   * @param patterns the subjects of the messages to count
   */
  async stream(stream: string, consumer: string | null, patterns: readonly string[]): Promise<Figures> {
    const present = await this.#read(stream, patterns);
    const everStored = new Map([...this.#acked(stream, patterns), ...this.#delivered(stream, patterns), ...present]);
    const sent = new Set([...this.#published(patterns).map(({ id }) => id), ...everStored.values()]).size;
    const stored = new Set(everStored.values()).size;
    const kept = new Set(present.values()).size;
    if (consumer === null) return { sent, stored: kept, handled: null, waiting: 0, lost: sent - kept, twice: null };
    const answers = this.#messages.filter(({ subject }) => subject.startsWith(`$JS.ACK.${stream}.${consumer}.`));
    const acks = answers.filter(({ body }) => body === '+ACK').map(({ subject }) => everStored.get(seqOf(subject)));
    const handled = new Set(acks);
    const { config, ack_floor: floor } = await this.#manager.consumers.info(stream, consumer);
    const givenUp = new Set([
      ...answers.flatMap(({ subject }) => (Number(subject.split('.')[4]) === config.max_deliver ? seqOf(subject) : [])),
      ...this.#messages
        .filter(({ subject }) => subject.endsWith(`MAX_DELIVERIES.${stream}.${consumer}`))
        .map(({ body }) => (JSON.parse(body) as { stream_seq: number }).stream_seq),
    ]);
    const isDue = ([seq, id]: [number, string]) => seq > floor.stream_seq && !handled.has(id) && !givenUp.has(seq);
    const waiting = new Set([...present].filter(isDue).map(([, id]) => id)).size;
    const lost = sent - handled.size - waiting;
    return { sent, stored, handled: handled.size, waiting, lost, twice: countRepeated(acks) };
  }

  #published(patterns: readonly string[]): Seen[] {
    return this.#messages.filter(({ subject }) => matches(subject, patterns));
  }

  /**
   * Returns the sequence and id of each message that the stream has acked. It also searches what the stand-ins
   * received, because a killed node may have sent an ack to the publisher but not to the witness.
   */
  #acked(stream: string, patterns: readonly string[]): [number, string][] {
    const byReply = new Map(this.#published(patterns).map(({ reply, id }) => [reply, id]));
    return [...this.#messages, ...this.#received].flatMap(({ subject, body }): [number, string][] => {
      const id = byReply.get(subject);
      if (id === undefined || body === '') return [];
      const ack = JSON.parse(body) as { stream?: string; seq?: number; error?: object };
      return ack.stream === stream && ack.seq && !ack.error ? [[ack.seq, id]] : [];
    });
  }

  /** Returns the sequence and id of each message that a consumer of the stream has delivered. */
  #delivered(stream: string, patterns: readonly string[]): [number, string][] {
    return this.#received
      .filter(({ subject, reply }) => reply.startsWith(`$JS.ACK.${stream}.`) && matches(subject, patterns))
      .map(({ reply, id }) => [seqOf(reply), id]);
  }

  async #read(stream: string, patterns: readonly string[]): Promise<Map<number, string>> {
    const { streams } = this.#manager;
    const { first_seq: first, last_seq: last } = (await streams.info(stream)).state;
    const sequences = Array.from({ length: last - first + 1 }, (_, at) => first + at).filter((seq) => seq > 0);
    const messages = await Promise.all(sequences.map((seq) => streams.getMessage(stream, { seq })));
    return new Map(
      messages.flatMap((message) =>
        message && matches(message.subject, patterns)
          ? [[message.seq, message.header.get('Jetlab-Play')] as const]
          : [],
      ),
    );
  }
}

/** How many different items occur more than once. */
function countRepeated(items: readonly unknown[]): number {
  return [...Map.groupBy(items, (item) => item).values()].filter(({ length }) => length > 1).length;
}

function matches(subject: string, patterns: readonly string[]): boolean {
  return patterns.some((pattern) => subjectMatches(subject, pattern));
}

/** The sequence in the stream, from the subject of an ack. */
function seqOf(ackSubject: string): number {
  return Number(ackSubject.split('.')[5]);
}
