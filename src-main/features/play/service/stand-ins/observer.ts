import type { Msg, NatsConnection, Subscription } from '@nats-io/nats-core';
import { ACK_PREFIX, readAckSubject } from '#basics/nats/ack-subject.ts';
import type { Ledger } from '../../model/ledger/ledger.ts';
import type { LineLedger } from '../../model/ledger/line-ledger.ts';
import { idOf } from './identify.ts';
import { STAND_IN_ACK_HEADER } from './protocol.ts';

const MAX_DELIVERIES = '$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>';

/**
 * Subscribes to the events that no stand-in sees: acks from the user's programs, advisories about messages that reached
 * `max_deliver`, and the subjects that mappings choose at random.
 */
export class Observer {
  readonly #connection: NatsConnection;
  readonly #ledger: Ledger;
  readonly #onOwnAck: (service: string) => void;
  readonly #subscriptions = new Map<string, Subscription>();

  constructor(connection: NatsConnection, ledger: Ledger, onOwnAck: (service: string) => void) {
    this.#connection = connection;
    this.#ledger = ledger;
    this.#onOwnAck = onOwnAck;
  }

  /** Updates the subscriptions to match the ledger's current plan. */
  listen(): void {
    const wanted = new Map<string, (message: Msg) => void>([[MAX_DELIVERIES, (message) => this.#gaveUp(message)]]);
    if ([...this.#ledger.lines.values()].some((line) => line.hasOwnReader)) {
      wanted.set(`${ACK_PREFIX}>`, (message) => this.#acked(message));
    }
    for (const pattern of this.#ledger.routes.randomResults) wanted.set(pattern, (message) => this.#mapped(message));
    for (const [subject, subscription] of this.#subscriptions) {
      if (!wanted.has(subject) && this.#subscriptions.delete(subject)) subscription.unsubscribe();
    }
    for (const [subject, take] of wanted) {
      if (this.#subscriptions.has(subject)) continue;
      const callback = (error: Error | null, message: Msg): void => {
        if (!error) take(message);
      };
      this.#subscriptions.set(subject, this.#connection.subscribe(subject, { callback }));
    }
  }

  #mapped({ headers, subject }: Msg): void {
    const id = idOf(this.#ledger, headers);
    if (id !== null) this.#ledger.mapped(id, subject, performance.now());
  }

  #gaveUp(message: Msg): void {
    const {
      stream,
      consumer,
      stream_seq: seq,
    } = message.json<{ stream: string; consumer: string; stream_seq: number }>();
    const { line, id } = this.#find(stream, consumer, seq);
    if (line && id !== null && line.waiting.get(id)?.held === 0) line.lose(id, 'max-deliver');
  }

  #acked(message: Msg): void {
    if (message.headers?.has(STAND_IN_ACK_HEADER)) return;
    const acked = readAckSubject(message.subject);
    if (acked === null) return;
    const { line, id } = this.#find(acked.stream, acked.consumer, acked.streamSeq);
    const [service] = line?.line.readers ?? [];
    if (!line?.hasOwnReader || service === undefined) return;
    const text = message.string();
    if (text.startsWith('+TERM') && id !== null) line.lose(id, 'handler-failed');
    if (!/^(?:$|\+ACK|\+NXT)/.test(text)) return;
    this.#ledger.handled(line, id, service, performance.now());
    this.#onOwnAck(service);
  }

  #find(stream: string, consumer: string, seq: number): { line: LineLedger | undefined; id: number | null } {
    const tracked = this.#ledger.streams.get(stream);
    return {
      line: tracked?.lines.find(({ line }) => line.consumer?.name === consumer),
      id: tracked?.idAt(seq) ?? null,
    };
  }
}
