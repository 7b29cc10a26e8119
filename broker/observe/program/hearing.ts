import type { CallRecord } from '../call/record.ts';

/** At most this many pairs of a connection and a subject are counted. */
const MAX_COUNTED = 50_000;

/** What one connection has published to a subject. */
export interface ObservedPublish {
  link: string;
  /** The connection's remote port as the server sees it, and lists it in /connz. */
  port: number;
  /** Empty for the messages on further subjects, which are only counted. */
  subject: string;
  messages: number;
  bytes: number;
}

/** Counts the publishes of all connections, Jetlab's own too, by connection and subject. */
export class Hearing {
  #heard = new Map<string, ObservedPublish>();

  count({ client, subject: published, size }: CallRecord, port: number): void {
    const isCounted = this.#heard.size < MAX_COUNTED || this.#heard.has(`${client.number} ${published}`);
    const subject = isCounted ? published : '';
    const key = `${client.number} ${subject}`;
    const sums = this.#heard.get(key) ?? { link: `client-${client.node}`, port, subject, messages: 0, bytes: 0 };
    if (sums.messages++ === 0) this.#heard.set(key, sums);
    sums.bytes += size;
  }

  /** Returns the counts, and begins anew. */
  take(): ObservedPublish[] {
    const heard = [...this.#heard.values()];
    this.#heard = new Map();
    return heard;
  }
}
