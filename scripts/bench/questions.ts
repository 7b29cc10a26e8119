import { writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { CliLab } from '#cli/testing/run-cli.ts';
import { madeUp } from './made-up-design.ts';
import type { Ratio } from './ratio.ts';
import { spread } from './statistics.ts';

interface Size {
  connections: number;
  subscriptions: number;
  consumers: number;
  /** Each is published and handled. 70,000 fill the call log. */
  messages: number;
}

const AT_ONCE = 100;
/** A command that does not ask the links. It runs in the rounds without a question, because it takes a core too. */
const NO_QUESTION = ['--version'];

/** Measures a publisher's p99 while commands ask the links of a crowded lab, against its p99 while none does. */
export async function questions({ rounds, seconds, ...size }: Size & { rounds: number; seconds: number }) {
  await using lab = await CliLab.single();
  const servers = [`127.0.0.1:${lab.firstPort}`];
  await using _crowd = await crowd(servers, size);
  await using publisher = await connect({ servers, name: 'publisher' });
  const plan = join(lab.workspace, 'plan.yaml');
  writeFileSync(plan, JSON.stringify(madeUp(10, 1, 1)));
  const asked = {
    calls: ['calls', '--search', 'o-47"'],
    trace: ['trace', 'ORDERS', String(size.messages)],
    why: ['why', 'ORDERS/work', '--for', '100ms'],
    discover: ['design', 'discover', '--for', '100ms', '--out', join(lab.workspace, 'heard.yaml')],
    role: ['design', 'role', plan, 'maker'],
  };

  const beside = async (command: string[]) => {
    const asking = { isOver: false };
    const ask = async () => {
      for (const end = performance.now() + seconds * 1_000; performance.now() < end;) {
        const { code, err } = await lab.run(...command);
        await rm(join(lab.workspace, 'heard.yaml'), { force: true });
        if (code !== 0 && code !== 10) throw new Error(`jetlab ${command.join(' ')} ended with ${code}: ${err}`);
      }
    };
    const [times] = await Promise.all([ackTimes(publisher, asking), ask().finally(() => (asking.isOver = true))]);
    return { p99: times.at(-Math.ceil(times.length / 100)) ?? Number.NaN, longest: times.at(-1) ?? Number.NaN };
  };
  const figures: Record<string, Ratio & { longestMs: ReturnType<typeof spread> }> = {};
  for (const [name, command] of Object.entries(asked)) {
    const pairs: Record<'bare' | 'own', { p99: number; longest: number }>[] = [];
    for (let round = 0; round < rounds; round++)
      pairs.push({ bare: await beside(NO_QUESTION), own: await beside(command) });
    const of = (figure: (pair: (typeof pairs)[number]) => number) => spread(pairs.map(figure), 2);
    figures[name] = {
      bareMs: of(({ bare }) => bare.p99),
      jetlabMs: of(({ own }) => own.p99),
      ratio: of(({ bare, own }) => bare.p99 / own.p99),
      atLeast: 0.5,
      longestMs: of(({ own }) => own.longest),
    };
  }
  return figures;
}

/** Publishes with a short pause after each ack. Returns the times until the acks, shortest first. */
async function ackTimes(publisher: NatsConnection, until: { isOver: boolean }): Promise<number[]> {
  const js = jetstream(publisher, { timeout: 60_000 });
  const times: number[] = [];
  for (; !until.isOver; await delay(1)) {
    const startedAt = performance.now();
    await js.publish('timed', 'x');
    times.push(performance.now() - startedAt);
  }
  return times.toSorted((a, b) => a - b);
}

async function crowd(servers: string[], size: Size): Promise<AsyncDisposable> {
  const ends = new AsyncDisposableStack();
  const open = async (name: string) => ends.use(await connect({ servers, name, timeout: 60_000 }));
  const inParts = async (count: number, work: (n: number) => Promise<unknown>) => {
    for (let from = 0; from < count; from += AT_ONCE)
      await Promise.all(Array.from({ length: Math.min(AT_ONCE, count - from) }, (_, i) => work(from + i)));
  };
  const [maker, listener, shop] = [await open('maker'), await open('listener'), await open('shop')];
  const { streams, consumers } = await jetstreamManager(maker, { timeout: 60_000 });
  for (const name of ['MANY', 'ORDERS', 'TIMED'])
    await streams.add({ name, subjects: [name.toLowerCase()], storage: 'memory' });
  await jetstream(maker).publish('many', 'x');
  await inParts(size.consumers, async (n) => {
    const info = await consumers.add('MANY', { durable_name: `c${n}`, ack_policy: 'explicit', mem_storage: true });
    (await jetstream(maker).consumers.getConsumerFromInfo(info).next())?.ack();
  });
  await inParts(size.connections, (n) => open(`idle-${n % 50}`));
  for (let n = 0; n < size.subscriptions; n++) listener.subscribe(`news.${n}.*`, { callback: () => undefined });
  await listener.flush();

  const js = jetstream(shop, { timeout: 60_000 });
  const work = await consumers.add('ORDERS', { durable_name: 'work', ack_policy: 'explicit' });
  await js.consumers.getConsumerFromInfo(work).consume({ callback: (message) => message.ack() });
  await inParts(size.messages, (n) => js.publish('orders', `{"order":"o-${n}"}`));
  return ends;
}
