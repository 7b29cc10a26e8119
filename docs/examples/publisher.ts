import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, JetStreamApiError, type JetStreamClient, type PubAck } from '@nats-io/jetstream';
import type { MsgHdrs, NatsConnection } from '@nats-io/transport-node';

/**
 * How long to retry. Shorter than the stream's `duplicate_window` (2 minutes by default), so that no retry is stored
 * twice.
 */
const GIVE_UP_MS = 90_000;

/**
 * Publishes until the stream has stored the message. Every attempt has the same id, and the stream drops repeats. So a
 * lost ack neither loses the message nor stores it twice.
 */
export class Publisher {
  readonly #client: JetStreamClient;

  constructor(connection: NatsConnection) {
    this.#client = jetstream(connection);
  }

  /** @param id identifies the message, even after a restart: use an order number, for example, not a random id */
  async publish(subject: string, data: string | Uint8Array, id: string, headers?: MsgHdrs): Promise<PubAck> {
    const deadline = Date.now() + GIVE_UP_MS;
    for (let pause = 50; ; pause = Math.min(2 * pause, 1_000)) {
      try {
        return await this.#client.publish(subject, data, { msgID: id, timeout: 2_000, ...(headers && { headers }) });
      } catch (error) {
        // The stream has read the message and refused it, so it would refuse a retry too.
        const isRefused = error instanceof JetStreamApiError && error.status < 500;
        if (isRefused || Date.now() > deadline) throw error;
        await delay(pause);
      }
    }
  }
}
