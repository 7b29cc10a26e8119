import { setTimeout as delay } from 'node:timers/promises';
import type { NatsConnection } from '@nats-io/nats-core';
import type { Design } from '#features/design/model/document.ts';
import { placeholdersByName, sampleSubject } from '#features/design/model/placeholder.ts';
import { DEFAULT_SIZE, paddedPayload, payloadText } from '#features/design/model/sample-payload.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { Simulation } from '../../model/reports.ts';

/** The timeout of the final flush. Without it, the flush would wait forever if no server is reachable. */
const FLUSH_MS = 1_000;
const TICK_MS = 20;
/** The maximum number of messages in one tick, so that the host can still respond to other requests. */
const MAX_PER_TICK = 2_000;
const MAX_BYTES_PER_TICK = 4_000_000;
const NOTIFY_MS = 250;
const MAX_REPORTED_SUBJECTS = 2_000;

interface Publication {
  subject: string;
  perSecond: number;
  payload: Uint8Array;
  due: number;
  published: number;
  seed: number;
}

/**
 * Simulates a design's traffic over one client connection. Publishes on each subject at its planned rate and size, with
 * generated values for the placeholders. Unlike Play, it publishes into the user's own account and streams.
 */
export class SimulationRun {
  readonly status: Cell<Simulation> = new Cell<Simulation>({ at: 'idle' });
  #publications: Publication[] = [];
  #timer: NodeJS.Timeout | null = null;
  #connection: NatsConnection | null = null;
  #startedAt = 0;
  #endAt = 0;
  #factor = 1;
  #lastTick = 0;
  #reportedAt = 0;
  #reportedCount = 0;
  #perSecond = 0;

  get isRunning(): boolean {
    return this.#timer !== null;
  }

  start(
    connection: NatsConnection,
    design: Design,
    options: { subjects?: readonly string[] | undefined; factor: number; seconds: number },
  ): void {
    const placeholders = placeholdersByName(design.placeholders);
    const wanted = options.subjects === undefined ? null : new Set(options.subjects);
    this.#publications = design.subjects
      .filter((subject) => (subject.rate ?? 0) > 0 && (wanted === null || wanted.has(subject.subject)))
      .map((subject) => ({
        subject: subject.subject,
        perSecond: (subject.rate ?? 0) * options.factor,
        payload: paddedPayload(payloadText(design, subject), subject.size ?? DEFAULT_SIZE),
        due: 0,
        published: 0,
        seed: 0,
      }));
    this.#connection = connection;
    this.#factor = options.factor;
    this.#startedAt = Date.now();
    this.#endAt = this.#startedAt + options.seconds * 1_000;
    this.#lastTick = this.#reportedAt = performance.now();
    this.#reportedCount = 0;
    this.#perSecond = 0;
    this.#timer = setInterval(() => this.#tick(placeholders), TICK_MS);
    this.#notify(null, null);
  }

  /** Stops the simulation, and resolves when the client has flushed its messages or the flush has timed out. */
  async stop(failure: string | null = null): Promise<void> {
    if (this.#timer === null) return;
    clearInterval(this.#timer);
    this.#timer = null;
    this.#notify(Date.now(), failure);
    const connection = this.#connection;
    this.#connection = null;
    // Flush before closing. Otherwise the messages of the last tick would be dropped, although they are counted as
    // published.
    await Promise.race([connection?.flush().catch(() => undefined), delay(FLUSH_MS, null, { ref: false })]);
    await connection?.close().catch(() => undefined);
  }

  #tick(placeholders: Parameters<typeof sampleSubject>[1]): void {
    const now = performance.now();
    const seconds = Math.min(1, (now - this.#lastTick) / 1_000);
    this.#lastTick = now;
    let left = MAX_PER_TICK;
    let bytes = MAX_BYTES_PER_TICK;
    try {
      for (const publication of this.#publications) {
        publication.due = Math.min(publication.due + publication.perSecond * seconds, publication.perSecond + 1);
        while (publication.due >= 1 && left > 0 && bytes > 0) {
          this.#connection?.publish(
            sampleSubject(publication.subject, placeholders, publication.seed),
            publication.payload,
          );
          publication.seed += 1;
          publication.due -= 1;
          publication.published += 1;
          left -= 1;
          bytes -= publication.payload.length;
        }
      }
    } catch (error) {
      void this.stop(error instanceof Error ? error.message : String(error));
      return;
    }
    if (Date.now() >= this.#endAt) void this.stop();
    else if (now - this.#reportedAt >= NOTIFY_MS) {
      const count = this.#published();
      this.#perSecond = ((count - this.#reportedCount) * 1_000) / (now - this.#reportedAt);
      this.#reportedCount = count;
      this.#reportedAt = now;
      this.#notify(null, null);
    }
  }

  #published(): number {
    return this.#publications.reduce((sum, publication) => sum + publication.published, 0);
  }

  #notify(endedAt: number | null, failure: string | null): void {
    this.status.set({
      at: endedAt === null ? 'running' : 'ended',
      startedAt: this.#startedAt,
      endedAt,
      factor: this.#factor,
      wantedPerSecond: this.#publications.reduce((sum, publication) => sum + publication.perSecond, 0),
      perSecond: endedAt === null ? Math.round(this.#perSecond) : 0,
      published: this.#published(),
      subjects: this.#publications
        .slice(0, MAX_REPORTED_SUBJECTS)
        .map(({ subject, published }) => ({ subject, published })),
      failure,
    });
  }
}
