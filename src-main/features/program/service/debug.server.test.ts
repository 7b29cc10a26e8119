import { once } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { OTHER_CLIENTS, PRESENT_CLIENT, type Driver } from '#broker/observe/call/testing/drivers.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { reachableUrl } from '#features/cluster/model/client-urls.ts';
import { workersOn, type How } from './testing/workers.ts';

const ACK_WAIT_MS = 1_500;
const LONG_MS = 600_000;
const SIX = [1, 2, 3, 4, 5, 6];

let lab: TestCore;
beforeAll(async () => void (lab = await TestCore.ready()));
afterAll(() => lab[Symbol.asyncDispose]());

const debug = (program: string) => lab.call('debug.set', { program, mode: 'while-silent' });
const node = () => PRESENT_CLIENT.build('', 'worker');

async function again(program: string, sequence: number) {
  const { calls } = await lab.call('calls.list', { filter: { program, kind: 'handle' }, limit: 100 });
  return lab.call('debug.deliverAgain', { call: calls.find((call) => call.sequence === sequence)?.id ?? 0 });
}

// Windows has no signal that stops a process.
describe.skipIf(process.platform === 'win32').each([PRESENT_CLIENT, ...OTHER_CLIENTS])('$client', (driver) => {
  const ways: How[] = driver.client.startsWith('JavaScript') ? ['consume', 'fetch', 'push'] : ['fetch', 'push'];
  let built: ReturnType<Driver['build']>;
  beforeAll(() => {
    const dir = join(lab.workspace, driver.client);
    mkdirSync(dir);
    if (driver.isHere) built = driver.build(dir, 'worker');
  });

  test.skipIf(!driver.isHere).concurrent.for(ways)(
    '%s: a stopped worker handles each message once, beside a second one',
    async (how, { expect: expectOwn }) => {
      await using workers = await workersOn(lab, built, how, ACK_WAIT_MS);
      const first = await workers.start();
      await debug(workers.name);
      first.once('handling', () => first.kill('SIGSTOP'));
      await workers.publish(6);
      await workers.untilSilentFor(0);
      await workers.start();

      await workers.untilSilentFor(5 * ACK_WAIT_MS);
      first.kill('SIGCONT');

      await workers.untilAcked(6);
      expectOwn(workers.sequences()).toEqual(SIX);
    },
  );

  test.skipIf(!driver.isHere).concurrent.for(ways)(
    '%s: its successor gets at once what a killed worker held, and gets messages again without the server',
    async (how, { expect: expectOwn }) => {
      await using workers = await workersOn(lab, built, how, LONG_MS);
      const first = await workers.start();
      await debug(workers.name);
      first.once('handling', () => first.kill('SIGSTOP'));
      await workers.publish(6, 6_000);
      await workers.untilSilentFor(300);
      first.kill('SIGKILL');
      await once(first, 'exit');
      await workers.start();
      await workers.untilAcked(6);
      const { delivered } = await workers.info();
      workers.handled.length = 0;

      for (const sequence of SIX) await again(workers.name, sequence);

      await until('six repeats', () => workers.handled.length === 6);
      expectOwn(workers.handled).toEqual(SIX.map((seq) => ({ seq, size: 6_000 })));
      expectOwn((await workers.info()).delivered.consumer_seq).toBe(delivered.consumer_seq);
      await workers.publish(6);
      await workers.untilAcked(12);
      expectOwn(workers.sequences().slice(6)).toEqual(SIX.map((seq) => seq + 6));
    },
  );
});

test.for([
  [1, 1],
  [2, 1],
  [3, 3],
] as const)('a fetch of %i with %i repeats loses no new message', async ([batch, repeats]) => {
  await using workers = await workersOn(lab, node(), 'fetch', LONG_MS);
  const url = reachableUrl(await lab.waitForLab('a snapshot', () => true));
  await using client = await connect({ servers: url.split(','), name: workers.name });
  const consumer = await jetstream(client).consumers.get(workers.name, 'work');
  async function fetch(max_messages: number, work?: Promise<void>): Promise<number[]> {
    return Array.fromAsync(await consumer.fetch({ max_messages, expires: 30_000 }), async (message) => {
      await work;
      await message.ackAck();
      return message.seq;
    });
  }
  await workers.publish(1);
  await fetch(1);

  const work = Promise.withResolvers<void>();
  const filled = fetch(batch, work.promise);
  await until('the server has the pull', async () => (await workers.info()).num_waiting === 1);
  for (let i = 0; i < repeats; i += 1) await again(workers.name, 1);
  await workers.publish(4);
  await until('the server has filled the pull', async () => (await workers.info()).num_ack_pending === batch);
  work.resolve();

  const expected = [...Array<number>(repeats).fill(1), 2, 3, 4, 5];
  expect(await filled).toEqual(expected.splice(0, batch));
  for (const sequence of expected) expect(await fetch(1)).toEqual([sequence]);
  await until('all is acked', async () => (await workers.info()).ack_floor.stream_seq === 5);
  expect((await workers.info()).delivered.consumer_seq).toBe(5);
});

test.skipIf(process.platform === 'win32')('without the mode, a stopped worker gets its messages again', async () => {
  await using workers = await workersOn(lab, node(), 'push', 300);
  const worker = await workers.start([], 1_000);
  worker.once('handling', () => worker.kill('SIGSTOP'));
  await workers.publish(2);
  await until('a redelivery', async () => (await workers.info()).num_redelivered > 0);
  worker.kill('SIGCONT');

  await until('a repeat', () => workers.handled.length > 2);
  expect(new Set(workers.sequences())).toEqual(new Set([1, 2]));
});

test.skipIf(process.platform === 'win32')(
  'what a killed worker held comes again in its order, from any leader',
  async () => {
    await using workers = await workersOn(lab, node(), 'consume', LONG_MS, 3);
    await workers.publish(3);
    for (let round = 0; round < 5; round += 1) {
      workers.handled.length = 0;
      const worker = await workers.start([], LONG_MS);
      await debug(workers.name);
      await until(
        'it holds all',
        async () => (await workers.info()).delivered.consumer_seq >= 3 * (round + 1) && workers.handled.length > 0,
      );
      await expect(again(workers.name, 1)).rejects.toThrow(/still has it/);
      worker.kill('SIGKILL');
      await once(worker, 'exit');
      await until('it has gone', async () => (await workers.connections()) === 0);

      expect(workers.handled[0]?.seq).toBe(1);
    }
  },
);

test('a worker stands at a breakpoint of node --inspect, and the timeline has the mode', async () => {
  await using workers = await workersOn(lab, node(), 'consume', ACK_WAIT_MS);
  const worker = await workers.start(['--inspect=127.0.0.1:0']);
  const [banner] = (await once(worker.stderr!, 'data')) as [Buffer];
  const inspector = new WebSocket(/ws:\S+/.exec(String(banner))?.[0] ?? '');
  await once(inspector, 'open');
  const answers: string[] = [];
  inspector.addEventListener('message', ({ data }) => answers.push(String(data)));
  const ask = async (method: string, params = {}) => {
    const id = answers.length + 1;
    inspector.send(JSON.stringify({ id, method, params }));
    await until(method, () => answers.some((text) => text.startsWith(`{"id":${id},`)));
  };
  await ask('Debugger.enable');
  await ask('Debugger.setBreakpointByUrl', { urlRegex: 'drivers/worker\\.mjs$', lineNumber: 14 });
  await debug(workers.name);

  await workers.publish(6);
  await until('the breakpoint', () => answers.some((text) => text.includes('"Debugger.paused"')));
  await workers.untilSilentFor(5 * ACK_WAIT_MS);
  await ask('Debugger.disable');

  await workers.untilAcked(6);
  expect(workers.sequences()).toEqual(SIX);
  expect(await workers.info()).toMatchObject({ delivered: { consumer_seq: 6 } });
  const { events } = await lab.call('timeline.range', { from: 0, to: Date.now(), limit: 1_000 });
  expect(events).toContainEqual(expect.objectContaining({ title: `Debugging ${workers.name}`, open: true }));
});

test.skipIf(process.platform === 'win32')(
  'the link reads on for a stopped worker, past the buffers of its socket',
  async () => {
    // On a busy machine, 27 MB take seconds to reach the link.
    const ackWaitMs = 4 * ACK_WAIT_MS;
    await using workers = await workersOn(lab, node(), 'push', ackWaitMs);
    const worker = await workers.start();
    await debug(workers.name);
    await workers.publish(1);
    await workers.untilAcked(1);
    worker.kill('SIGSTOP');

    await workers.publish(30, 900_000);

    const all = lab.topic('debug.list', null);
    await until('all are kept alive', () => all.value?.some(({ keptAlive }) => keptAlive === 30));
    await workers.untilSilentFor(2 * ackWaitMs);
    expect(await workers.info()).toMatchObject({ num_ack_pending: 30, num_redelivered: 0 });
  },
);

test('a slow handler keeps its message until it answers, but not while a trial judges', async () => {
  await using workers = await workersOn(lab, node(), 'consume', ACK_WAIT_MS);
  const { ports } = (await lab.waitForLab('a snapshot', () => true)).nodes[0]!;
  const slow = await connect({ port: ports.client, name: workers.name });
  await lab.call('debug.set', { program: workers.name, mode: 'until-answered' });
  await workers.publish(1);
  const got: number[] = [];
  await (
    await jetstream(slow).consumers.get(workers.name, 'work')
  ).consume({ callback: () => void got.push(Date.now()) });

  await until('twice the ack_wait', () => Date.now() - (got[0] ?? Infinity) > 2 * ACK_WAIT_MS);
  expect(got).toHaveLength(1);
  const stop = lab.host.watch('program.ledger', null, () => undefined);
  await until('a redelivery', () => got.length > 1);
  stop();
  await slow.close();
});

test('a request is repeated without its reply passing, and an ordered consumer is refused', async () => {
  await using workers = await workersOn(lab, node(), 'consume', LONG_MS);
  const { ports } = (await lab.waitForLab('a snapshot', () => true)).nodes[0]!;
  const [service, caller] = [await connect({ port: ports.client, name: 'service' }), await lab.connect()];
  const [asked, heard]: [string[], string[]] = [[], []];
  service.subscribe('price', { callback: (_, message) => void (asked.push(message.string()), message.respond('12')) });
  await service.flush();
  await caller.request('price', 'A-1');
  for (const pattern of ['_INBOX.*', 'last'])
    caller.subscribe(pattern, { callback: (_, { subject }) => void heard.push(subject) });
  await caller.flush();
  const newest = async (operation: string) =>
    (await lab.call('calls.list', { filter: { program: 'service' }, limit: 100 })).calls.findLast(
      (call) => call.operation === operation,
    )?.id ?? 0;

  await lab.call('debug.deliverAgain', { call: await newest('receive') });

  await until('the repeat', () => asked.length === 2);
  service.publish('last');
  await until('a later message', () => heard.length > 0);
  expect({ asked, heard }).toEqual({ asked: ['A-1', 'A-1'], heard: ['last'] });

  await workers.publish(1);
  await (await jetstream(service).consumers.get(workers.name)).next();
  await expect(lab.call('debug.deliverAgain', { call: await newest('receive') })).rejects.toThrow(/ordered consumer/);
  await service.close();
});
