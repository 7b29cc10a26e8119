import type { Connection } from './connection.ts';
import { FrameReader, type Frame } from './frame-reader.ts';

/** At most this many different subjects are counted for each connection. */
const MAX_SUBJECTS = 500;

/** What one connection has published to a subject. */
export interface ObservedPublish {
  link: string;
  /** The connection's remote port as the server sees it, and lists it in /connz. */
  port: number;
  subject: string;
  messages: number;
  bytes: number;
}

/** Counts what the connections of a link publish. */
export class PublishLog {
  readonly #link: string;
  readonly #observed = new Map<Connection, Map<string, { messages: number; bytes: number }>>();
  readonly #stops: (() => void)[] = [];

  constructor(link: string) {
    this.#link = link;
  }

  observe(connection: Connection): void {
    const subjects = new Map<string, { messages: number; bytes: number }>();
    this.#observed.set(connection, subjects);
    const reader = new FrameReader();
    const count = ({ verb, words: [, subject = ''], headersAt, payloadEnd }: Frame): void => {
      if (verb !== 'PUB' && verb !== 'HPUB') return;
      const size = payloadEnd - headersAt;
      const before = subjects.get(subject);
      if (before === undefined && subjects.size >= MAX_SUBJECTS) return;
      subjects.set(subject, { messages: (before?.messages ?? 0) + 1, bytes: (before?.bytes ?? 0) + size });
    };
    this.#stops.push(connection.observe((chunk) => reader.read(chunk, count)));
  }

  end(): ObservedPublish[] {
    for (const stop of this.#stops) stop();
    return [...this.#observed].flatMap(([{ port }, subjects]) =>
      port === null ? [] : [...subjects].map(([subject, sums]) => ({ link: this.#link, port, subject, ...sums })),
    );
  }
}
