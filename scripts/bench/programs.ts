import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type JetStreamClient } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { startTestCluster } from '#broker/testing/index.ts';
import { cpuTicks, familyOf } from './processes.ts';
import { median, spread } from './statistics.ts';

const RATE = 20_000;
const WINDOW = 2_000;

/**
 * Measures what the ledger of a trial costs on top of the call log. The program publishes with message ids to one node, at 20,000 messages a
 * second and at full speed, in rounds with and without watching.
 */
export async function programs({ rounds, seconds }: { rounds: number; seconds: number }): Promise<object> {
  await using lab = await startTestCluster({ servers: 1 });
  const nc = await connect({ servers: lab.urls, name: 'bench' });
  const { streams } = await jetstreamManager(nc);
  await streams.add({
    name: 'BENCH',
    subjects: ['bench'],
    storage: 'memory',
    max_msgs: 100_000,
    duplicate_window: 1e9,
  });
  const js = jetstream(nc, { timeout: 60_000 });
  const measure = async (isWatched: boolean, rate: number) => {
    const stop = isWatched ? await lab.host.programs.watch() : null;
    const before = await cpuTicks(lab.host.pid);
    const perSecond = await publish(js, rate, seconds);
    const memoryMB = Math.round(
      (familyOf(lab.host.pid).find(({ pid }) => pid === lab.host.pid)?.residentBytes ?? Number.NaN) / 1e6,
    );
    const figures = { perSecond, core: ((await cpuTicks(lab.host.pid)) - before) / seconds / 100, memoryMB };
    stop?.();
    return figures;
  };
  await measure(false, RATE);
  const figures: Record<string, object> = {};
  for (const [name, rate] of Object.entries({ paced: RATE, flatOut: Infinity })) {
    const pairs: Record<'off' | 'on', Awaited<ReturnType<typeof measure>>>[] = [];
    for (let round = 0; round < rounds; round++)
      pairs.push({ off: await measure(false, rate), on: await measure(true, rate) });
    const both = (figure: 'perSecond' | 'core', digits: number) => ({
      off: spread(
        pairs.map(({ off }) => off[figure]),
        digits,
      ),
      watched: spread(
        pairs.map(({ on }) => on[figure]),
        digits,
      ),
    });
    figures[name] = {
      perSecond: both('perSecond', 0),
      ratio: Number(median(pairs.map(({ on, off }) => on.perSecond / off.perSecond)).toFixed(2)),
      shareOfACoreForTheLinks: both('core', 2),
      brokerHostMB: { before: pairs[0]?.off.memoryMB, most: Math.max(...pairs.map(({ on }) => on.memoryMB)) },
    };
  }
  await nc.close();
  return { ...figures, wanted: 'paced ratio ≥ 0.9' };
}

/** Publishes for `seconds`, and returns the acked messages per second. */
async function publish(js: JetStreamClient, rate: number, seconds: number): Promise<number> {
  const begun = performance.now();
  const elapsed = () => (performance.now() - begun) / 1_000;
  let [sent, acked] = [0, 0];
  for (; elapsed() < seconds; await delay(1)) {
    while (sent < rate * elapsed() && sent - acked < WINDOW) {
      const id = `${begun}-${sent++}`;
      void js.publish('bench', id.padEnd(128), { msgID: id }).then(() => acked++);
    }
  }
  const perSecond = acked / elapsed();
  while (acked < sent) await delay(1);
  return perSecond;
}
