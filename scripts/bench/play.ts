import { globSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { PlayStatus } from '#features/play/model/status.ts';
import { spread } from './statistics.ts';

const RATE = 5_000;
const STAGES = 3;
const MANY_SUBJECTS = 500;

/**
 * Measures the playing of designs: the time until each sample design handles its first message, the time until an edit
 * takes effect, playing at a high rate through one stage and through three, and the status of a large design.
 */
export async function play({ rounds, seconds }: { rounds: number; seconds: number }): Promise<object> {
  await using lab = await TestCore.ready();
  const status = lab.topic('play.status', null);
  const start = async (text: string): Promise<number> => {
    const startedAt = performance.now();
    await lab.call('play.start', { source: { text } });
    const hasFlow = ({ state, balance }: PlayStatus) => state === 'playing' && balance.some(({ handled }) => handled);
    await until('the first flow', () => status.value && hasFlow(status.value), { everyMs: 2 });
    return performance.now() - startedAt;
  };
  const stop = () => lab.call('play.stop', null);

  const firstFlowMs: Record<string, object> = {};
  for (const file of globSync(join(import.meta.dirname, '../../resources/designs/*.yaml'))) {
    const times: number[] = [];
    for (let round = 0; round < rounds; round += 1) {
      times.push(await start(readFileSync(file, 'utf8')));
      await stop();
    }
    firstFlowMs[basename(file)] = spread(times, 0);
  }

  await start(designOf(2, 20, 1));
  const editMs: number[] = [];
  for (let round = 0; round < rounds; round += 1) {
    const editedAt = performance.now();
    await lab.call('play.update', { source: { text: designOf(2, 20, round + 2) } });
    editMs.push(performance.now() - editedAt);
    if (status.value?.refusedEdit) throw new Error(status.value.refusedEdit.message);
  }
  await stop();

  await start(designOf(MANY_SUBJECTS, 1, 5));
  await until('every subject has flow', () => Object.keys(status.value?.flows ?? {}).length > MANY_SUBJECTS);
  const statusBytes = JSON.stringify(status.value).length;
  await stop();

  await start(chainOf(STAGES, RATE));
  await delay(seconds * 1_000);
  const chain = await stop();

  await start(designOf(2, RATE / 2, 1));
  await delay(seconds * 1_000);
  const playedMs = Date.now() - (status.value?.startedAt ?? 0);
  const { balance = [], unchecked, scaledDown } = (await stop()) ?? {};
  const [{ sent, stored, handled, waiting, lost, twice } = {}] = balance;
  return {
    firstFlowMs,
    newConsumerInEffectMs: spread(editMs, 0),
    largeDesign: { subjects: MANY_SUBJECTS, statusBytes },
    highRate: {
      perSecond: Math.round((Number(sent) * 1_000) / playedMs),
      sent,
      stored,
      handled,
      waiting,
      lost,
      twice,
      unchecked,
      scaledDown,
    },
    chain: {
      stages: chain?.balance.map((row) => ({
        sent: row.sent,
        handled: row.handled,
        waiting: row.waiting,
        lost: row.lost,
      })),
      endToEndMs: chain?.times.ways[0]?.totalMs,
      unchecked: chain?.unchecked,
      scaledDown: chain?.scaledDown,
    },
    wanted: `first flow < 2,000 ms; edit < 500 ms; ${RATE} a second, with sent = stored = handled + waiting and nothing unchecked`,
  };
}

/**
 * Returns a design with one stream of three replicas that stores all subjects. Each reading service has its own
 * consumer for all subjects.
 */
function designOf(subjects: number, rate: number, readers: number): string {
  const names = Array.from({ length: readers }, (_, at) => `reader${at}`);
  return JSON.stringify({
    version: 1,
    name: 'bench',
    services: names.map((name) => ({ name })),
    subjects: Array.from({ length: subjects }, (_, at) => ({
      subject: `bench.topic${at}.changed`,
      rate,
      publishers: ['source'],
    })),
    streams: [{ name: 'BENCH', subjects: ['bench.>'], num_replicas: 3 }],
    consumers: names.map((name) => ({ stream: 'BENCH', durable_name: name, ack_policy: 'explicit' })),
  });
}

/** Returns a design in which each stage reads a stream of three replicas, and publishes to that of the next. */
function chainOf(length: number, rate: number): string {
  const stages = Array.from({ length }, (_, at) => `stage${at}`);
  return JSON.stringify({
    version: 1,
    name: 'chain',
    services: stages.map((name, at) => ({
      name,
      handles: [{ input: `${name}.in`, publishes: stages.slice(at + 1, at + 2).map((next) => `${next}.in`) }],
    })),
    subjects: stages.map((name, at) => ({ subject: `${name}.in`, ...(at === 0 && { rate, publishers: ['source'] }) })),
    streams: stages.map((name) => ({ name: name.toUpperCase(), subjects: [`${name}.>`], num_replicas: 3 })),
    consumers: stages.map((name) => ({ stream: name.toUpperCase(), durable_name: name, ack_policy: 'explicit' })),
  });
}
