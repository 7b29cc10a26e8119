import { subjectsCollide } from '#basics/subject/subject.ts';
import type { Target } from '#features/target/service/target.ts';
import { isOfRow } from '../../model/traffic/against-plan.ts';
import { publishersOf, subscribersOf } from '../rename/name-users.ts';

const EVERY_MS = 15_000;
const LISTEN_MS = 1_000;
const MAX_KEPT = 5_000;

/** Tracks the clients that publish and subscribe, by polling every 15 s. */
export class SeenClients {
  knowsPublishers = false;
  knowsSubscribers = false;
  readonly #target: Target;
  readonly #subject: string;
  readonly #uses = new Map<string, { does: 'publishes' | 'subscribes'; client: string; subject: string }>();
  readonly #timer: NodeJS.Timeout;
  /** Resolves after the current poll. */
  #looking: Promise<void>;

  constructor(target: Target, subject: string) {
    this.#target = target;
    this.#subject = subject;
    this.#looking = this.#poll();
    this.#timer = setInterval(() => void (this.#looking = this.#poll()), EVERY_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#looking;
  }

  /** Returns the names of the clients that publish on, or subscribe to, the design's subject `row`. */
  of(row: string, does: 'publishes' | 'subscribes'): string[] {
    const uses = [...this.#uses.values()].filter((use) => use.does === does && isOfRow(row, use.subject));
    return [...new Set(uses.map(({ client }) => client))].toSorted();
  }

  async #poll(): Promise<void> {
    const matters = (subject: string): boolean => subjectsCollide(subject, this.#subject);
    const [publishers, subscribers] = await Promise.all([
      publishersOf(this.#target, LISTEN_MS, matters).catch(() => null),
      subscribersOf(this.#target, matters).catch(() => null),
    ]);
    this.knowsPublishers ||= publishers !== null;
    this.knowsSubscribers ||= subscribers !== null;
    for (const { does, client, subject } of [...(publishers ?? []), ...(subscribers ?? [])]) {
      if (client === null || this.#uses.size >= MAX_KEPT) continue;
      // Keep only one example of subjects that differ in their ids.
      const key = `${does} ${client} ${subject.replaceAll(/[^.]*\d[^.]*/g, '*')}`;
      if (!this.#uses.has(key)) this.#uses.set(key, { does, client, subject });
    }
  }
}
