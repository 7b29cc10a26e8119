import { join } from 'node:path';
import { expect, test } from 'vitest';
import { Jsz } from '#broker/cluster/monitor/model/jsz.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { tempFolder } from '#core/testing/temp-folder.ts';
import { openDatabase } from '#platform/workspace/database.ts';
import { HistoryService } from './history-service.ts';
import { HistoryStore } from './history-store.ts';
import type { SampleSource } from './sample-lab.ts';

const BEGAN = Date.UTC(2026, 0, 1);
const SECOND = 1_000;
const CONFIG = { subjects: ['x'], retention: 'limits', storage: 'file', num_replicas: 1 };

/**
 * Creates a history service on a fake lab with one node. `streams` gives the last sequence and the limits of each
 * stream. The test advances the clock.
 */
function labWith(streams: Record<string, { last: number; max_msgs?: number; created?: string }>) {
  const folder = tempFolder();
  const { database } = openDatabase(join(folder.path, 'jetlab.db'));
  const clock = { now: BEGAN };
  const status = { intent: 'running', nodes: ['n1'], vitals: new Map(), groups: { value: [] as RaftGroup[] } };
  const lab: SampleSource = {
    status: { ...status, state: () => ({ at: 'ready' }) },
    watch: {
      get answers() {
        const stream_detail = Object.entries(streams).map(([name, { last, created, ...limits }]) => ({
          name,
          created: created ?? '2025-01-01T00:00:00Z',
          state: { last_seq: last },
          config: { ...CONFIG, name, ...limits },
        }));
        const now = new Date(clock.now).toISOString();
        return [{ node: 'n1', jsz: Jsz.parse({ now, account_details: [{ name: 'LAB', stream_detail }] }) }];
      },
    },
  };
  const open = () =>
    new HistoryService({
      lab,
      store: new HistoryStore(database),
      events: () => [],
      now: () => clock.now,
      onTrouble: (error) => {
        throw error;
      },
    });
  const state = { service: open() };
  const caller = { actor: 'app' as const };
  return {
    /** Takes a sample every five seconds for this long. */
    run(seconds: number) {
      status.groups.value = Object.keys(streams).map(
        (name) => ({ id: `stream/${name}`, kind: 'stream', leader: 'n1', members: [] }) as unknown as RaftGroup,
      );
      for (let i = 0; i < seconds; i += 5) {
        clock.now += 5 * SECOND;
        state.service.tick();
      }
    },
    sleep: (seconds: number) => void (clock.now += seconds * SECOND),
    restart() {
      state.service[Symbol.dispose]();
      state.service = open();
    },
    async rates(thing: string, steps = 1_000) {
      const input = { thing, from: BEGAN, to: clock.now, steps };
      return (await state.service.served['history.series'].handler(input, caller)).figures[0];
    },
    async changes() {
      const report = await state.service.served['history.changes'].handler({ from: BEGAN, to: clock.now }, caller);
      return report.changes.map(({ text, at }) => `${(at - BEGAN) / SECOND} ${text}`);
    },
    [Symbol.dispose]() {
      state.service[Symbol.dispose]();
      database.close();
      folder[Symbol.dispose]();
    },
  };
}

test('a sleep is a gap, and a stream made anew has no negative rate', async () => {
  const ORDERS = { last: 0, created: '2025-01-01T00:00:00Z' };
  using lab = labWith({ ORDERS });

  lab.run(5);
  ORDERS.last = 500;
  lab.run(10);
  lab.sleep(20);
  lab.run(10);
  Object.assign(ORDERS, { last: 10, created: new Date(BEGAN + 47 * SECOND).toISOString() });
  lab.run(5);
  ORDERS.last = 20;
  lab.run(5);

  // One rate for every 5 s. It is unknown at the start, during the sleep, and right after the stream was recreated.
  expect(await lab.rates('stream/ORDERS')).toEqual([null, 100, 0, null, null, null, null, null, 0, null, 2]);
  expect(await lab.changes()).toEqual(['47 Stream ORDERS was created.', '47 Stream ORDERS was deleted.']);
});

test('remembers across a restart what existed, and tells what changed meanwhile', async () => {
  const streams: Parameters<typeof labWith>[0] = { ORDERS: { last: 5, max_msgs: 10 }, OLD: { last: 1 } };
  using lab = labWith(streams);

  lab.run(60);
  streams['ORDERS'] = { last: 5, max_msgs: 20 };
  lab.run(5);
  lab.restart();
  lab.sleep(600);
  delete streams['OLD'];
  lab.run(5);

  expect(await lab.changes()).toEqual([
    expect.stringMatching(/^670 Stream OLD was deleted, at some time after 2026-01-01 \d\d:01:05\.$/),
    expect.stringMatching(/^65 Stream ORDERS: .* \(max_msgs\) changed from 10 to 20\.$/),
  ]);
});

test('looks less often while very many things change', async () => {
  const streams = Object.fromEntries(Array.from({ length: 450 }, (_, i) => [`S${i}`, { last: 0 }]));
  using lab = labWith(streams);

  for (let i = 0; i < 24; i += 1) {
    for (const stream of Object.values(streams)) stream.last += i * i;
    lab.run(5);
  }

  const rates = (await lab.rates('stream/S0')) ?? [];
  const different = new Set(rates.slice(12).filter((rate) => rate !== null));
  expect(different.size).toBe(4);
});
