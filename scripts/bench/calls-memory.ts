import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { startTestCluster } from '#broker/testing/index.ts';
import { cpuTicks, familyOf } from './processes.ts';
import { median } from './statistics.ts';

const PARTS = 6;

/**
 * Measures the memory of the broker host while about 2,000 calls a second pass, and the log is read once a second. The
 * calls are those that could leave something behind: requests and deliveries without an answer, new subjects, ordered
 * consumers, and short connections without a name.
 */
export async function callsMemory({ minutes }: { minutes: number }): Promise<object> {
  await using lab = await startTestCluster({ servers: 1 });
  const nc = await connect({ servers: lab.urls, name: 'bench' });
  const [js, manager] = [jetstream(nc, { timeout: 60_000 }), await jetstreamManager(nc)];
  await manager.streams.add({ name: 'BENCH', subjects: ['bench.>'], storage: 'memory', max_msgs: 1_000 });
  await manager.consumers.add('BENCH', { durable_name: 'work', ack_policy: 'explicit', max_ack_pending: -1 });
  const reading = await (
    await js.consumers.get('BENCH', 'work')
  ).consume({
    callback: (message) => {
      if (message.seq % 2) message.ack();
    },
  });
  nc.subscribe('silent.*', { callback: () => undefined });
  const stop = await lab.host.programs.watch('counts');

  const samples: number[] = [];
  for (const until = performance.now() + minutes * 60_000; performance.now() < until;) {
    for (let tenth = 0; tenth < 10; tenth++, await delay(100)) {
      for (let n = 0; n < 40; n++) {
        const id = crypto.randomUUID();
        void js.publish(`bench.${id}`, id.repeat(4));
        nc.publish(`silent.${id}`, id, { reply: `_INBOX.${id}` });
        nc.publish(`unheard.${id}`, id);
      }
    }
    const short = await connect({ servers: lab.urls });
    await (await jetstream(short).consumers.get('BENCH', { inactive_threshold: 1_000 })).next();
    await short.close();
    await Promise.all([lab.host.calls.overview(), lab.host.calls.page({ filter: {}, limit: 100 })]);
    samples.push(familyOf(lab.host.pid).find(({ pid }) => pid === lab.host.pid)?.residentBytes ?? Number.NaN);
  }
  const { lastId, bytes } = await lab.host.calls.overview();
  const ticks = await cpuTicks(lab.host.pid);
  stop();
  reading.stop();
  await nc.close();
  const part = Math.ceil(samples.length / PARTS);
  const medianMB = Array.from({ length: PARTS }, (_, at) =>
    Math.round(median(samples.slice(at * part, (at + 1) * part)) / 1e6),
  );
  return {
    calls: lastId,
    logMB: Math.round(bytes / 1e6),
    medianMBOfEachSixth: medianMB,
    mostMB: Math.round(Math.max(...samples) / 1e6),
    cpuMicrosecondsPerCall: Math.round((ticks * 10_000) / lastId),
    wanted: '< 250 MB',
  };
}
