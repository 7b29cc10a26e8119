import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, createInbox, headers, type NatsConnection } from '@nats-io/transport-node';
import { DEFAULT_LOG_MB } from '#broker/observe/call/model/call-log.ts';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { cpuTicks } from './processes.ts';
import { median, spread } from './statistics.ts';

const RATE = 20_000;
const WINDOW = 2_000;
const SYNC_PUBLISHES = 3_000;

/** Measures what the call log costs a program, in rounds with the log on and off. */
export async function calls({ rounds, seconds }: { rounds: number; seconds: number }): Promise<object> {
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
  const log = lab.host.calls;

  /** Runs the work in pairs, each pair in the other order. Switching the log off also empties it. */
  const compare = async (work: () => Promise<number>) => {
    const run = async (isOn: boolean) => {
      await log.configure({ isOn, megabytes: DEFAULT_LOG_MB });
      const [ticks, startedAt] = [await cpuTicks(lab.host.pid), performance.now()];
      const figure = await work();
      const core = (((await cpuTicks(lab.host.pid)) - ticks) * 10) / (performance.now() - startedAt);
      const skipped = (await log.overview()).programs[0]?.skipped ?? 0;
      await log.configure({ isOn: false, megabytes: DEFAULT_LOG_MB });
      return { figure, core, skipped };
    };
    await run(true);
    const pairs: Record<'on' | 'off', Awaited<ReturnType<typeof run>>>[] = [];
    for (let round = 0; round < rounds; round++)
      pairs.push(
        round % 2 === 0
          ? { off: await run(false), on: await run(true) }
          : { on: await run(true), off: await run(false) },
      );
    return pairs;
  };
  const rates = async (work: () => Promise<number>, wanted: string) => {
    const pairs = await compare(work);
    const both = (figure: 'figure' | 'core', digits: number) => ({
      off: spread(
        pairs.map(({ off }) => off[figure]),
        digits,
      ),
      on: spread(
        pairs.map(({ on }) => on[figure]),
        digits,
      ),
    });
    return {
      perSecond: both('figure', 0),
      ratio: spread(
        pairs.map(({ on, off }) => on.figure / off.figure),
        2,
      ),
      shareOfACoreForTheLinks: both('core', 2),
      mostSkipped: Math.max(...pairs.map(({ on }) => on.skipped)),
      wanted,
    };
  };

  const sync = await compare(async () => {
    const times: number[] = [];
    for (let n = 0; n < SYNC_PUBLISHES; n++) {
      const startedAt = performance.now();
      await js.publish('bench', new Uint8Array(128));
      times.push(performance.now() - startedAt);
    }
    return median(times);
  });
  const figures = {
    syncPublishMs: {
      off: spread(
        sync.map(({ off }) => off.figure),
        3,
      ),
      longer: spread(
        sync.map(({ on, off }) => on.figure - off.figure),
        3,
      ),
      wanted: 'longer ≤ 0.1',
    },
    paced: await rates(() => publish(nc, RATE, seconds), 'ratio ≥ 0.95, none skipped'),
    flatOutStream: await rates(() => publish(nc, Infinity, seconds), 'ratio ≥ 0.85'),
    flatOutCore: await rates(() => flood(nc, 128, seconds), 'ratio ≥ 0.85'),
    flatOutCore64kB: await rates(() => flood(nc, 65_536, seconds), 'ratio ≥ 0.85'),
  };
  await nc.close();
  return figures;
}

/**
 * Publishes 128 B with ids to the stream, and returns the acks per second. It sends the frames of `js.publish` by itself,
 * because that method alone takes a whole core before 20,000 messages a second.
 */
async function publish(nc: NatsConnection, rate: number, seconds: number): Promise<number> {
  const [inbox, payload] = [createInbox(), new Uint8Array(128).fill(120)];
  const acks = nc.subscribe(`${inbox}.*`, { callback: () => undefined });
  const startedAt = performance.now();
  const elapsed = () => (performance.now() - startedAt) / 1_000;
  let sent = 0;
  for (; elapsed() < seconds; await delay(1)) {
    for (; sent < rate * elapsed() && sent - acks.getReceived() < WINDOW; sent++) {
      const withId = headers();
      withId.set('Nats-Msg-Id', `${startedAt}-${sent}`);
      nc.publish('bench', payload, { reply: `${inbox}.${sent}`, headers: withId });
    }
  }
  const perSecond = acks.getReceived() / elapsed();
  await until('the last acks', () => acks.getReceived() === sent);
  acks.unsubscribe();
  return perSecond;
}

/** Publishes core messages to a subscription of the same connection, and returns how many came back per second. */
async function flood(nc: NatsConnection, size: number, seconds: number): Promise<number> {
  const payload = new Uint8Array(size).fill(120);
  const window = Math.min(5_000, Math.floor(2e6 / size));
  const subscription = nc.subscribe('flood', { callback: () => undefined });
  const startedAt = performance.now();
  for (let sent = 0; performance.now() - startedAt < seconds * 1_000; await nextTurn()) {
    for (; sent - subscription.getReceived() < window; sent++) nc.publish('flood', payload);
    await nc.flush();
  }
  const perSecond = (subscription.getReceived() * 1_000) / (performance.now() - startedAt);
  await subscription.drain();
  return perSecond;
}
