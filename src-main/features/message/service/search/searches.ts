import { randomUUID } from 'node:crypto';
import type { ValueSource } from '#platform/rpc/serve.ts';
import { messageError } from '../../model/errors.ts';
import type { SearchQuery, SearchState } from '../../model/message.ts';
import { matcherOf } from './matcher.ts';
import type { SearchPlan } from './plan.ts';
import type { SearchAccess } from './protocol.ts';
import { SearchRun } from './search-run.ts';

const MAX_KEPT = 10;
/** A search stops after this time without a subscribed window. It can be continued later. */
const UNWATCHED_MS = 30_000;

/** The searches of this host. Keeps at most ten; the oldest is dropped first. */
export class Searches {
  readonly #runs = new Map<string, SearchRun>();
  readonly #entry: string;

  constructor(entry: string) {
    this.#entry = entry;
  }

  /** Starts a search and returns its id. @throws JetlabError `bad-query` */
  start(plan: SearchPlan, query: SearchQuery, access: SearchAccess): string {
    // Build the matcher here only to throw for an invalid query before a thread is started.
    matcherOf(query);
    const id = randomUUID();
    const run = new SearchRun({ id, entry: this.#entry, plan, query });
    this.#runs.set(id, run);
    for (const [oldest, run] of this.#runs) {
      if (this.#runs.size <= MAX_KEPT) break;
      run.close();
      this.#runs.delete(oldest);
    }
    run.start(access);
    return id;
  }

  stop(id: string): void {
    this.#find(id).stop();
  }

  resume(id: string, accessFor: (stream: string | null) => SearchAccess): void {
    const run = this.#find(id);
    run.start(accessFor(run.state.value.stream));
  }

  watch(id: string): ValueSource<SearchState | null> {
    const run = this.#runs.get(id);
    if (run === undefined) return { subscribe: (deliver) => (deliver(null), () => undefined) };
    return {
      subscribe(deliver) {
        const leave = run.state.subscribe(deliver);
        return () => {
          leave();
          if (run.state.isWatched) return;
          setTimeout(() => {
            if (!run.state.isWatched) run.stop();
          }, UNWATCHED_MS).unref();
        };
      },
    };
  }

  close(): void {
    for (const run of this.#runs.values()) run.close();
    this.#runs.clear();
  }

  #find(id: string): SearchRun {
    const run = this.#runs.get(id);
    if (run === undefined) throw messageError('search-unknown', { id });
    return run;
  }
}
