import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { history as historyPart } from '#features/history/contract.ts';
import { HistoryService } from '#features/history/service/history-service.ts';
import { HistoryStore } from '#features/history/service/history-store.ts';
import type { SampleSource } from '#features/history/service/sample-lab.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { openDatabase } from '#platform/workspace/database.ts';
import type { RemoteTarget } from './remote-target.ts';

/** The history treats the servers as stopped if their last complete list of streams is older than this. */
const FRESH_MS = 90_000;
/** The name of a made-up node to which the history attributes the reports of all stream leaders of a remote account. */
const ANSWERER = 'leaders';

interface RemoteHistoryOptions {
  target: RemoteTarget;
  /** The database of this cluster's history. It is created at the first write or read. */
  file: string;
  onTrouble(error: unknown): void;
}

/**
 * Records the history of a remote cluster's streams and their changes, while a window is open on the cluster or the
 * user has marked it as watched. Jetlab then polls the list of streams every 30 s, or more often while a screen shows
 * the list.
 */
export class RemoteHistory implements Disposable {
  readonly served: Served<typeof historyPart>;
  readonly #options: RemoteHistoryOptions;
  #opened: { service: HistoryService; close(): void } | null = null;

  /** @param keeps whether this process records history. If not, it only reads what another process has recorded */
  constructor(options: RemoteHistoryOptions, keeps: boolean) {
    const { target } = options;
    this.#options = options;
    if (keeps) {
      target.watch.pollSlowlyWhile(() => target.isHeld);
      target.watch.onAssets(() => target.watch.completeAt !== null && this.#service());
    }
    this.served = serve(historyPart, {
      'history.things': (input, caller) => this.#service().served['history.things'].handler(input, caller),
      'history.series': (input, caller) => this.#service().served['history.series'].handler(input, caller),
      'history.changes': (input, caller) => this.#service().served['history.changes'].handler(input, caller),
    });
  }

  /** Whether any history of these servers has been recorded. */
  get exists(): boolean {
    return existsSync(this.#options.file);
  }

  [Symbol.dispose](): void {
    this.#opened?.service[Symbol.dispose]();
    this.#opened?.close();
  }

  #service(): HistoryService {
    if (this.#opened === null) {
      const { target, file, onTrouble } = this.#options;
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      const { database } = openDatabase(file);
      const service = new HistoryService({
        lab: sampleSourceOf(target),
        store: new HistoryStore(database),
        onTrouble,
        events: () => [],
      });
      this.#opened = { service, close: () => void database.close() };
    }
    return this.#opened.service;
  }
}

/**
 * Presents remote servers as a `SampleSource`, the interface through which the history reads the lab. This source lists
 * no nodes, and merges the reports of all stream leaders into one report.
 */
function sampleSourceOf({ state, watch, status }: RemoteTarget): SampleSource {
  return {
    status: {
      get intent() {
        const isFresh = watch.completeAt !== null && Date.now() - watch.completeAt < FRESH_MS;
        return state.value.at === 'open' && isFresh ? 'running' : 'stopped';
      },
      nodes: [],
      vitals: new Map(),
      state: () => ({ at: 'ready' }),
      groups: {
        get value(): RaftGroup[] {
          const streams = status.groups.value.filter(({ kind }) => kind === 'stream');
          return streams.map((stream) => ({ ...stream, leader: stream.leader === null ? null : ANSWERER }));
        },
      },
    },
    watch: {
      get answers() {
        const now = new Date(watch.completeAt ?? 0).toISOString();
        return watch.answers.map((answer) => ({
          ...answer,
          node: ANSWERER,
          jsz: answer.jsz && { ...answer.jsz, now },
        }));
      },
    },
  };
}
