import { jetstream, jetstreamManager, type ConsumerConfig, type JsMsg, type StreamConfig } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { expect, onTestFinished, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ShownReport } from '#features/health/model/report.ts';
import type { Shown, ShownVerdict } from '../model/for-target.ts';
import type { Troubles } from '../model/troubles.ts';

/*
 * Everyday mistakes of programs. Each test reads the first three lines of the answer, does what the third says, and
 * sees the trouble end.
 */
const lab = forAllTests(async () => {
  const cli = await CliLab.up();
  return { cli, [Symbol.asyncDispose]: () => cli[Symbol.asyncDispose]() };
});

/** Connects as a program with this name, until the test ends. */
async function program(name: string) {
  const nc = await connect({ port: lab.cli.firstPort, name });
  onTestFinished(() => nc.close());
  return { nc, js: jetstream(nc, { timeout: 20_000 }), jsm: await jetstreamManager(nc, { timeout: 20_000 }) };
}

/** Creates a stream on the subject of its name, with the consumer `w` and some messages. */
async function setUp(
  name: string,
  messages: number,
  consumer: Partial<ConsumerConfig> | null,
  stream: Partial<StreamConfig> = {},
) {
  const ops = await program('set-up');
  await ops.jsm.streams.add({ name, subjects: [name], num_replicas: 3, ...stream });
  if (consumer) await ops.jsm.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', ...consumer });
  for (let n = 1; n <= messages; n += 1) await ops.js.publish(name, String(n));
  const info = () => ops.jsm.consumers.info(name, 'w');
  const isDone = async () => (({ num_pending, num_ack_pending }) => num_pending + num_ack_pending === 0)(await info());
  return { ...ops, info, untilDone: () => until('all messages are done', isDone) };
}

/** Runs a program with this handler. `stop` ends it. */
async function worker(name: string, stream: string, handle: (message: JsMsg) => void, consumer = 'w') {
  const { nc, js } = await program(name);
  const messages = await (await js.consumers.get(stream, consumer)).consume({ callback: handle });
  return { stop: () => messages.close().then(() => nc.drain()) };
}

async function why(...words: string[]) {
  const { out, code } = await lab.cli.run('why', ...words, '--for', '300ms');
  const lines = out.trimEnd().split('\n');
  expect(lines.length, out).toBeLessThanOrEqual(12);
  const [cause = '', effect = '', action = ''] = lines;
  return { cause, effect, action, code };
}

/** Runs the commands of an action. */
async function run(action: string): Promise<void> {
  expect(await lab.cli.shell(action.slice(action.indexOf(': jetlab ') + 2))).toMatchObject({ code: 0 });
}

test('a client that never acks is told to ack, and nothing is given up', async () => {
  const { info, untilDone } = await setUp('RECORDS', 40, { ack_policy: 'all', ack_wait: nanos(500) });
  const reader = await worker('reader', 'RECORDS', () => undefined);
  await until('they came three times', async () => (await info()).delivered.consumer_seq >= 120);

  const { cause, action, code } = await why('RECORDS/w');
  expect(cause).toBe(
    '40 messages of RECORDS/w came again: reader has acked none of them, and the ack floor has never moved.',
  );
  expect(action).toMatch(/^Let reader ack each message/);
  expect(code).toBe(10);
  expect((await lab.cli.run('why', 'RECORDS/w', '--verbose')).out).not.toMatch(/max_deliver=|ack_wait=/);

  await reader.stop();
  await worker('reader', 'RECORDS', (message) => message.ack());
  await untilDone();
  expect((await why('RECORDS/w')).code).toBe(0);
});

test('a fetch that outlasts ack_wait gets a longer one', async () => {
  const { js, info, untilDone } = await setUp('BATCHES', 2, { ack_wait: nanos(1_500) });
  const consumer = await (await program('collector')).js.consumers.get('BATCHES', 'w');
  const collect = async () => {
    const batch = await Array.fromAsync(await consumer.fetch({ max_messages: 10, expires: 2_000 }));
    for (const message of batch) message.ack();
    await untilDone();
  };
  await collect();

  const { cause, action } = await why('BATCHES/w');
  expect(cause).toBe('2 messages of BATCHES/w came again: collector fetches for 2 s, but ack_wait is 1 s 500 ms.');
  expect(action).toContain('jetlab consumer edit BATCHES w ack_wait=30s');

  await run(action);
  const before = (await info()).delivered.consumer_seq;
  await js.publish('BATCHES');
  await collect();
  expect((await info()).delivered.consumer_seq).toBe(before + 1);
  expect((await why('BATCHES/w')).code).toBe(0);
  expect((await lab.cli.run('why', 'message', 'BATCHES', '3')).out).not.toContain('after ack_wait');
});

test('a loop of naks names the message, and ends with a term', async () => {
  const { info, untilDone } = await setUp('STATS', 20, {});
  const looping = await worker('dispatcher', 'STATS', (message) => (message.seq === 7 ? message.nak() : message.ack()));
  await until('it loops', async () => (await info()).delivered.consumer_seq > 100);

  const { cause, action } = await why('STATS/w');
  expect(cause).toMatch(/dispatcher sent (at least )?[\d,]+ naks for message 7, without a delay\.$/);
  expect(action).toMatch(/^Let dispatcher end a message .* with term\. Give other naks a delay/);
  expect((await why('message', 'STATS', '7')).cause).toMatch(/^STATS #7: .*dispatcher/);

  await looping.stop();
  await worker('dispatcher', 'STATS', (message) => message.term());
  await untilDone();
  expect((await why('STATS/w')).cause).toBe('dispatcher ended message 7 with term.');
});

test('idle workers get work once max_ack_pending is raised', async () => {
  const { info } = await setUp(
    'FILES',
    20,
    { ack_wait: nanos(900_000), max_ack_pending: 1 },
    { retention: 'workqueue' },
  );
  const busy: string[] = [];
  for (const name of ['worker-1', 'worker-2', 'worker-3']) {
    const consumer = await (await program(name)).js.consumers.get('FILES', 'w');
    void consumer.next({ expires: 120_000 }).then(
      () => busy.push(name),
      () => undefined,
    );
  }
  await until('two wait', async () => (await info()).num_waiting === 2 && busy.length === 1);

  const { cause, effect, action } = await why('FILES/w');
  expect(cause).toBe('2 workers are idle while 19 messages wait: max_ack_pending of FILES/w is 1.');
  expect(effect).toBe('max_ack_pending counts for all clients together.');

  await run(action);
  await until('all work', () => busy.length === 3);
});

test('a rate limit in the wrong unit is removed, and its wait is ended', async () => {
  const { js } = await setUp('EXPORTS', 0, { deliver_subject: 'to.exporter', rate_limit_bps: 5 });
  const { nc } = await program('exporter');
  const received = new Set<string>();
  nc.subscribe('to.exporter', {
    callback: (_, message) => void (received.add(message.string().slice(0, 2)), message.respond()),
  });
  await nc.flush();
  for (let n = 10; n < 40; n += 1) await js.publish('EXPORTS', String(n).padEnd(100_000, '.'));

  const { cause, effect, action } = await why('EXPORTS/w');
  expect(cause).toContain('rate_limit_bps is 5, which counts bits a second');
  expect(effect).toContain('a message of 100 kB takes 1 d 20 h');
  expect(received.size).toBeLessThan(30);

  await run(action);
  await until('the rest has come', () => received.size === 30);
});

test('publishes that are dropped for a reused id are named in each answer', async () => {
  const { untilDone } = await setUp('SYNC', 0, {}, { retention: 'workqueue' });
  await worker('sync-worker', 'SYNC', (message) => message.ack());
  const sync = async (idOf: (change: number) => string) => {
    const { nc, js } = await program('catalog');
    for (let change = 0; change < 12; change += 1) await js.publish('SYNC', `price ${change}`, { msgID: idOf(change) });
    await nc.drain();
    await untilDone();
  };
  await sync((change) => `product-${change % 3}`);

  for (const question of [['SYNC'], ['SYNC/w'], ['publish', 'SYNC']])
    expect(await why(...question)).toMatchObject({
      cause: 'SYNC dropped 9 of 12 publishes of catalog: their Nats-Msg-Id was used before.',
      action: expect.stringMatching(/^Let catalog give each message an id of its own/),
      code: 10,
    });

  await sync((change) => `change-${change}`);
  expect((await why('SYNC')).code).toBe(0);
});

test('a program with a new consumer at each start is told to name it', async () => {
  await setUp('SIGNUPS', 10, null);
  const start = async (durable_name?: string) => {
    const { nc, js, jsm } = await program('welcome-mailer');
    const { name } = await jsm.consumers.add('SIGNUPS', {
      ack_policy: 'explicit',
      ...(durable_name && { durable_name }),
    });
    const batch = await Array.fromAsync(
      await (await js.consumers.get('SIGNUPS', name)).fetch({ max_messages: 10, expires: 1_000 }),
    );
    for (const message of batch) await message.ackAck();
    await nc.drain();
    return batch.length;
  };
  expect([await start(), await start(), await start()]).toEqual([10, 10, 10]);

  const { cause, action, code } = await why('SIGNUPS');
  expect(cause).toMatch(
    /^welcome-mailer got 10 acked messages again: it had 3 consumers on SIGNUPS in .* ephemeral\.$/,
  );
  expect({ action, code }).toEqual({ action: 'Give the consumer a durable name in welcome-mailer.', code: 10 });

  expect([await start('mailer'), await start('mailer')]).toEqual([10, 0]);
  expect((await why('SIGNUPS')).code).toBe(0);
});

test('a subject that an update has removed is added again, and no stream is created for it', async () => {
  const { js, jsm, untilDone } = await setUp(
    'SHOP',
    0,
    { filter_subject: 'refunds.>' },
    { subjects: ['carts.>', 'refunds.>'] },
  );
  const handled: string[] = [];
  await worker('refund-service', 'SHOP', (message) => (handled.push(message.string()), message.ack()));
  await js.publish('refunds.new', 'before');
  await untilDone();
  await jsm.streams.update('SHOP', { subjects: ['carts.>', 'invoices.>'] });

  const answers = [await why('publish', 'refunds.new'), await why('SHOP/w'), await why('SHOP')];
  for (const { cause, action } of answers) {
    expect(cause).toContain('SHOP stored refunds.> until an update removed it from its subjects.');
    expect(action).toContain("jetlab stream edit SHOP 'subjects=carts.>,invoices.>,refunds.>'");
  }

  await run(answers[0]?.action ?? '');
  await js.publish('refunds.new', 'after');
  await until('the consumer has it', () => handled.includes('after'));
});

test('the action for a misspelt filter also brings the stored messages', async () => {
  const { js } = await setUp('TYPO', 0, { filter_subject: 'typo.order.*' }, { subjects: ['typo.>'] });
  for (let n = 0; n < 3; n += 1) await js.publish('typo.orders.new');
  const got = new Set<number>();
  await worker('mailer', 'TYPO', (message) => (got.add(message.seq), message.ack()));

  await run((await why('TYPO/w')).action);

  await until('all have come', () => got.size === 3);
});

test('one state has one severity for the consumer, its stream, the audit and the lists', async () => {
  const full = await setUp('FULL', 50, { durable_name: 'holder', max_ack_pending: 20, ack_wait: nanos(600_000) });
  const gone = await setUp('GONE', 3, { max_deliver: 2, ack_wait: nanos(200) });
  await Array.fromAsync(await (await full.js.consumers.get('FULL', 'holder')).fetch({ max_messages: 20 }));
  await Array.fromAsync(await (await gone.js.consumers.get('GONE', 'w')).fetch({ max_messages: 20, expires: 2_000 }));
  const json = async <T>(...words: string[]) => JSON.parse((await lab.cli.run(...words, '--json')).out) as T;

  // An audit waits until the state has lasted.
  const audit = await json<ShownReport>('audit');
  const all = await json<Shown<Troubles>>('why');
  const listed = await json<{ stream: string; trouble: { severity: string } }[]>('consumers');

  for (const [stream, consumer, codes] of [
    ['FULL', 'holder', ['OPT_SYS_003', 'consumer.full', 'consumer.full']],
    ['GONE', 'w', ['JETLAB_CONSUMER_GIVEN_UP', 'consumer.gave-up', 'consumer.gave-up']],
  ] as const) {
    const about = { kind: 'consumer', stream, consumer };
    const findings = [
      audit.findings.find((finding) => expect.objectContaining(about).asymmetricMatch(finding.about)),
      (await json<ShownVerdict>('why', `${stream}/${consumer}`)).findings[0],
      (await json<ShownVerdict>('why', stream)).findings[0],
    ];
    expect(findings).toMatchObject(codes.map((code) => ({ code, severity: 'warning', cause: findings[0]?.cause })));
    expect(all.findings).toContainEqual(expect.objectContaining({ about, severity: 'warning' }));
    expect(listed.find((row) => row.stream === stream)?.trouble.severity).toBe('warning');
  }
  expect((await why('holder')).cause).toMatch(/^FULL\/holder delivers no new message/);
  expect((await lab.cli.run('why', 'w')).err).toMatch(/Several streams have a consumer w: .*GONE/);
});
