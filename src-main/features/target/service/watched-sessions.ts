import type { Target } from './target.ts';

/**
 * Holds sessions that windows open on the lab, such as live message views. A session closes a while after its last
 * window has unsubscribed, and all close when the lab stops.
 */
export class WatchedSessions<S extends { close(): Promise<void> }> {
  readonly #target: Target;
  readonly #unwatchedMs: number;
  readonly #unknown: () => Error;
  readonly #sessions = new Map<string, S>();
  readonly #endings = new Map<string, NodeJS.Timeout>();

  /** @param options.unknown creates the error that is thrown for an unknown session id */
  constructor(options: { target: Target; unwatchedMs: number; unknown(): Error }) {
    this.#target = options.target;
    this.#unwatchedMs = options.unwatchedMs;
    this.#unknown = options.unknown;
    options.target.beforeStop(async () => {
      await Promise.all([...this.#sessions.keys()].map((id) => this.close(id)));
    });
  }

  /** All sessions, oldest first. */
  get all(): S[] {
    return [...this.#sessions.values()];
  }

  /** @throws the error for an unknown id */
  get(id: string): S {
    const session = this.#sessions.get(id);
    if (session === undefined) throw this.#unknown();
    return session;
  }

  add(id: string, session: S): void {
    this.#sessions.set(id, session);
    this.watched(id, false);
    this.#target.run.over.signal.addEventListener('abort', () => void this.close(id), { once: true });
  }

  async close(id: string): Promise<void> {
    this.#cancelEnding(id);
    const session = this.#sessions.get(id);
    this.#sessions.delete(id);
    await session?.close();
  }

  /** Call this when the first window begins to watch the session, and when the last one has left. */
  watched(id: string, isWatched: boolean): void {
    this.#cancelEnding(id);
    if (isWatched || !this.#sessions.has(id)) return;
    const ending = setTimeout(() => void this.close(id), this.#unwatchedMs);
    ending.unref();
    this.#endings.set(id, ending);
  }

  #cancelEnding(id: string): void {
    clearTimeout(this.#endings.get(id));
    this.#endings.delete(id);
  }
}
