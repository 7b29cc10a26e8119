import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Jsz } from '#broker/cluster/monitor/index.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import type { Vitals } from '#features/cluster/service/vitals.ts';
import { RESOLUTIONS } from '#features/history/model/resolution.ts';
import { HistoryService, MAX_CHANGING } from '#features/history/service/history-service.ts';
import { HistoryStore } from '#features/history/service/history-store.ts';
import type { SampleSource } from '#features/history/service/sample-lab.ts';
import { openDatabase } from '#platform/workspace/database.ts';

const TICK_MS = 5_000;
const HOUR_MS = 3_600_000;
const BEGAN = Date.UTC(2026, 0, 1);

/**
 * Measures the cost of the history feature, using the production service and database with a simulated cluster and a
 * fast clock. In the `busy` runs, every figure of the cluster changes between two polls.
 */
export function history(options: { hours: number }): Promise<object> {
  const small = { streams: 5, consumers: 10 };
  const large = { streams: 1_000, consumers: 5_000 };
  return Promise.resolve({
    ...options,
    ...small,
    idle: costOf({ ...small, isBusy: false, hours: options.hours }),
    busy: costOf({ ...small, isBusy: true, hours: options.hours }),
    large: {
      ...large,
      idle: costOf({ ...large, isBusy: false, hours: options.hours }),
      busy: costOf({ ...large, isBusy: true, hours: options.hours }),
    },
    fullMB: fullSize(large.streams + large.consumers),
  });
}

/** Fills the history with samples of `count` assets, and returns the size of the database. */
function fullSize(count: number): number {
  using folder = tempFolder('jetlab-history-');
  const path = join(folder.path, 'jetlab.db');
  const { database } = openDatabase(path);
  const store = new HistoryStore(database);
  const assets = Array.from({ length: count }, (_, i) => ({ thing: `consumer/S${i}/c`, about: '', goneAt: null }));
  store.write({ kept: [], things: assets, changes: [] });
  let stepMs = TICK_MS;
  for (const [resolution, { of, keptMs }] of RESOLUTIONS.entries()) {
    stepMs *= of;
    const times = Math.ceil((MAX_CHANGING * keptMs) / stepMs / count);
    for (let i = 0; i < times; i += 1) {
      const at = BEGAN + (i * keptMs) / times;
      const values = assets.map(({ thing }, n) => ({ thing, at, values: [i * 1.5, n * 1_000, n * 1_000_000, i] }));
      store.write({ kept: [{ resolution, looked: { from: BEGAN, to: at }, values }], things: [], changes: [] });
    }
  }
  database.pragma('wal_checkpoint(TRUNCATE)');
  database.close();
  return megabytes(statSync(path).size);
}

interface Shape {
  streams: number;
  consumers: number;
  isBusy: boolean;
  hours: number;
}

function costOf(shape: Shape): object {
  using folder = tempFolder('jetlab-history-');
  const path = join(folder.path, 'jetlab.db');
  const { database } = openDatabase(path);
  let now = BEGAN;
  const lab = madeUpLab(shape, () => now);
  const onTrouble = (error: unknown): never => {
    throw error;
  };
  const store = new HistoryStore(database);
  const service = new HistoryService({ lab, store, events: () => [], now: () => now, onTrouble });
  const used = { cpuMs: 0, bytes: 0, longestMs: 0 };
  const ticks = (shape.hours * HOUR_MS) / TICK_MS;
  for (let tick = 0; tick < ticks; tick += 1) {
    now += TICK_MS;
    lab.madeUpMs = 0;
    const [cpu, bytes] = [process.cpuUsage(), writtenBytes()];
    service.tick();
    const { user, system } = process.cpuUsage(cpu);
    const cpuMs = (user + system) / 1_000 - lab.madeUpMs;
    used.cpuMs += cpuMs;
    used.longestMs = Math.max(used.longestMs, cpuMs);
    used.bytes += writtenBytes() - bytes;
  }
  service[Symbol.dispose]();
  database.pragma('wal_checkpoint(TRUNCATE)');
  const keptMB = megabytes(statSync(path).size);
  database.close();
  return {
    cpuSecondsPerHour: Number((used.cpuMs / 1_000 / shape.hours).toFixed(2)),
    writtenMBPerHour: megabytes(used.bytes / shape.hours),
    longestTickCpuMs: Math.round(used.longestMs),
    keptMB,
  };
}

/**
 * Simulates a lab for the history to poll. One node leads every group, because more nodes would only return the same
 * data.
 *
 * @returns `madeUpMs` sums the CPU time of the simulation itself, which is not a cost of the history
 */
function madeUpLab({ streams, consumers, isBusy }: Shape, clock: () => number): SampleSource & { madeUpMs: number } {
  const perStream = Math.ceil(consumers / streams);
  const created = '2025-12-31T00:00:00Z';
  const groupOf = (id: string): RaftGroup => ({
    id,
    kind: 'stream',
    label: id,
    stream: id,
    consumer: null,
    replicas: 1,
    leader: 'n1',
    term: null,
    quorum: { needed: 1, online: 1, held: true },
    members: [],
  });
  const raw = {
    account_details: [
      {
        name: 'LAB',
        stream_detail: Array.from({ length: streams }, (_, s) => ({
          name: `S${s}`,
          created,
          state: { messages: 5, bytes: 500, last_seq: 5 },
          config: { name: `S${s}`, subjects: [`s${s}.>`], retention: 'limits', storage: 'file', num_replicas: 3 },
          consumer_detail: Array.from({ length: perStream }, (__, c) => ({
            name: `c${c}`,
            stream_name: `S${s}`,
            created,
            delivered: { consumer_seq: 5, stream_seq: 5 },
            config: { durable_name: `c${c}`, ack_policy: 'explicit', ack_wait: 30e9, max_deliver: -1 },
          })),
        })),
      },
    ],
  };
  // Polls alternate between two copies, so that consecutive answers are different objects, as they are when nats-server
  // is polled.
  const copies = [Jsz.parse(raw), Jsz.parse(raw)] as const;
  const ids = copies[0].account_details.flatMap((account) =>
    account.stream_detail.flatMap(({ name, consumer_detail }) => [
      `stream/${name}`,
      ...consumer_detail.map((consumer) => `consumer/${name}/${consumer.name}`),
    ]),
  );
  const vitals = new Map<string, Vitals | null>();
  let polls = 0;
  const answer = (): Jsz => {
    const jsz = copies[++polls % 2] ?? copies[0];
    jsz.now = new Date(clock()).toISOString();
    const moved = isBusy ? polls * polls : 0;
    for (const { state, consumer_detail } of jsz.account_details.flatMap((account) => account.stream_detail)) {
      Object.assign(state, { messages: 5 + moved, bytes: 500 + moved * 100, last_seq: 5 + moved });
      for (const consumer of consumer_detail) {
        consumer.num_pending = moved % 977;
        consumer.delivered = { consumer_seq: 5 + moved, stream_seq: 5 + moved, last_active: null };
      }
    }
    vitals.set('n1', {
      serverId: 'N1',
      version: '2.15.1',
      startedAt: 0,
      connections: 3,
      slowConsumers: 0,
      storedBytes: 0,
      cpuPercent: polls % 5,
      memoryBytes: 20e6 + (polls % 97) * 4_096,
      messagesPerSecond: moved,
    });
    return jsz;
  };
  const lab = {
    madeUpMs: 0,
    status: {
      intent: 'running',
      nodes: ['n1'],
      vitals,
      groups: { value: ids.map(groupOf) },
      state: () => ({ at: 'ready' as const }),
    },
    watch: {
      get answers() {
        const begun = process.cpuUsage();
        const answers = [{ node: 'n1', jsz: answer() }];
        const { user, system } = process.cpuUsage(begun);
        lab.madeUpMs += (user + system) / 1_000;
        return answers;
      },
    },
  };
  return lab;
}

/** The bytes that this process has written. Linux only. */
function writtenBytes(): number {
  return Number(/^wchar: (\d+)$/m.exec(readFileSync('/proc/self/io', 'utf8'))?.[1] ?? 0);
}

function megabytes(bytes: number): number {
  return Number((bytes / 1e6).toFixed(1));
}
