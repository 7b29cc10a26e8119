import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager, type JetStreamManager, type StreamConfig } from '@nats-io/jetstream';
import { Objm } from '@nats-io/obj';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import type { ShownReport } from '#features/health/model/report.ts';
import type { ShownVerdict } from '../model/for-target.ts';

let lab: CliLab;
let connection: NatsConnection;
let manager: JetStreamManager;
const config = mkdtempSync(join(tmpdir(), 'jetlab-contexts-'));
const CONTEXT = ['--context', 'same'];

beforeAll(async () => {
  mkdirSync(join(config, 'nats/context'), { recursive: true });
  vi.stubEnv('XDG_CONFIG_HOME', config);
  lab = await CliLab.up();
  vi.unstubAllEnvs();
  // List the addresses of all nodes, because the last test kills one node.
  const servers = [0, 1, 2].map((offset) => `nats://127.0.0.1:${lab.firstPort + offset}`);
  writeFileSync(join(config, 'nats/context/same.json'), JSON.stringify({ url: servers.join(',') }));
  connection = await connect({ servers });
  manager = await jetstreamManager(connection, { timeout: 20_000 });
});

afterAll(async () => {
  await connection.close();
  await lab[Symbol.asyncDispose]();
  rmSync(config, { recursive: true });
});

const publish = (subject: string) => jetstream(connection).publish(subject, 'x');
const ask = async <T>(...args: string[]) => JSON.parse((await lab.run(...args, '--json')).out) as T;
const commandsOf = ({ findings }: Pick<ShownVerdict, 'findings'>, code: string): string[] =>
  findings
    .filter((finding) => finding.code === code)
    .flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []));
const countsIn = async (name: string) => (await manager.streams.info(name, { subjects_filter: '>' })).state.subjects;

async function fill(name: string, limits: object, ...tokens: string[]): Promise<void> {
  await manager.streams.add({ name, subjects: [`${name}.>`], ...limits } as StreamConfig);
  for (const token of tokens) await publish(`${name}.${token}`);
}

test.for([0, 1, 2])('way out %i of a full subject lets the message in, and spares other subjects', async (way) => {
  const name = `STATE${way}`;
  await fill(name, { discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 1 }, 'a', 'b');
  const verdict = await ask<ShownVerdict>('why', '--verbose', 'publish', `${name}.a`, ...CONTEXT);
  const commands = commandsOf(verdict, 'publish.full');

  expect(commands).toHaveLength(3);
  expect(await lab.shell(commands[way] ?? '')).toMatchObject({ code: 0 });

  await publish(`${name}.a`);
  expect(await countsIn(name)).toMatchObject({ [`${name}.b`]: 1 });
  for (const { nats } of verdict.findings.flatMap(({ ways }) => ways))
    expect(nats ?? '').not.toMatch(/stream purge (?!.*--subject)/);
});

test('a pause that outlasts inactive_threshold is a warning, and its way out keeps the consumer', async () => {
  await fill('IDLE', { retention: 'interest' });
  const settings = { ack_policy: 'explicit', pause_until: new Date(Date.now() + 3_600_000).toISOString() } as const;
  await manager.consumers.add('IDLE', { ...settings, durable_name: 'w', inactive_threshold: 600e9 });
  await manager.consumers.add('IDLE', { ...settings, durable_name: 'brief', inactive_threshold: 1e9 });
  await publish('IDLE.a');
  await until(
    'the server deletes a paused consumer',
    async () => (await manager.streams.info('IDLE')).state.consumer_count === 1,
  );

  const verdict = await ask<ShownVerdict>('why', '--verbose', 'IDLE/w', '--for', '300ms');
  await lab.shell(commandsOf(verdict, 'consumer.expiring')[0] ?? '');

  expect(verdict.findings).toContainEqual(expect.objectContaining({ code: 'consumer.expiring', severity: 'warning' }));
  expect((await manager.consumers.info('IDLE', 'w')).config).not.toHaveProperty('inactive_threshold');
});

test('clients that hold a message by reports of progress are not told that their acks are missing', async () => {
  await fill('HUNG', {}, 'a', 'b');
  await manager.consumers.add('HUNG', { durable_name: 'w', ack_policy: 'explicit', max_ack_pending: 1 });
  const message = await (await jetstream(connection).consumers.get('HUNG', 'w')).next();
  using _ = setInterval(() => message?.working(), 50);

  const { out } = await lab.run('why', '--verbose', 'HUNG/w');

  expect(out).toMatch(/Clients reported progress \d+ times/);
  expect(out).not.toContain('$JS.ACK');
});

test('a bucket that refuses a second value is offered the setting that lets each later one in', async () => {
  const limits = { discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 1 };
  await manager.streams.add({ name: 'KV_once', subjects: ['$KV.once.>'], ...limits } as StreamConfig);
  await publish('$KV.once.a');
  await publish('$KV.once.b');
  const [ofBucket] = commandsOf(await ask('why', '--verbose', 'kv/once', ...CONTEXT), 'stream.subjects-full');
  const ofPublish = commandsOf(await ask('why', '--verbose', 'publish', '$KV.once.a', ...CONTEXT), 'publish.full');

  expect(ofPublish).toContain(ofBucket);
  expect(await lab.shell(ofBucket ?? '')).toMatchObject({ code: 0 });

  for (let sent = 0; sent < 3; sent += 1) await publish('$KV.once.a');
  expect(await countsIn('KV_once')).toEqual({ '$KV.once.a': 1, '$KV.once.b': 1 });
});

test('the stream that is proposed for a subject can be created beside one of the obvious name', async () => {
  await manager.streams.add({ name: 'SALES', subjects: ['sales.europe.>'] });

  const [command = ''] = commandsOf(await ask('why', '--verbose', 'publish', 'sales.asia'), 'publish.no-stream');

  expect(await lab.shell(command)).toMatchObject({ code: 0 });
  expect(await publish('sales.asia')).toMatchObject({ seq: 1 });
});

test('a limit for each subject deletes in spite of discard new: both diagnoses say so', async () => {
  await fill('CMDS', { discard: 'new', max_msgs_per_subject: 2 }, 'a', 'a', 'a', 'a');

  const verdict = await ask<ShownVerdict>('why', '--verbose', 'publish', 'CMDS.a');
  const gone = await lab.run('why', '--verbose', 'message', 'CMDS', '1');
  const [keepMore = ''] = commandsOf(verdict, 'publish.deletes-older');
  await lab.shell(keepMore);
  await publish('CMDS.a');

  expect(verdict.outcome).toMatchObject({ at: 'stored', deletes: 'max_msgs_per_subject' });
  expect(gone.err).toContain('4 sequences, and has 2 messages');
  expect(gone.err).toContain('this one deletes such a message: max_msgs_per_subject 2');
  expect(await countsIn('CMDS')).toEqual({ 'CMDS.a': 3 });
});

test('the way out for an ephemeral consumer without a name of its own works', async () => {
  await fill('NAMELESS', {}, 'a', 'b', 'c');
  const config = { ack_policy: 'explicit', max_ack_pending: 1, inactive_threshold: 600e9 } as const;
  const { name } = await manager.consumers.add('NAMELESS', config);
  const consumer = await jetstream(connection).consumers.get('NAMELESS', name);
  await consumer.next();
  const pulling = await consumer.consume({ callback: () => undefined });
  const verdict = await ask<ShownVerdict>('why', '--verbose', `NAMELESS/${name}`).finally(() => pulling.stop());
  const edit = commandsOf(verdict, 'consumer.full').find((command) => command.includes('consumer edit'));

  expect(await lab.shell(edit ?? 'false')).toMatchObject({ code: 0 });
  expect((await manager.consumers.list('NAMELESS').next()).map((info) => info.name)).toEqual([name]);
  expect((await consumer.info()).config.max_ack_pending).toBeGreaterThan(1);
});

test('a stream that answers in place of a service is named', async () => {
  await fill('SHOP', {});
  const service = connection.subscribe('SHOP.price');
  await connection.flush();

  const request = await lab.run('pub', 'SHOP.price', 'x', '--request');
  const [inLab, outside] = [
    await ask<ShownVerdict>('why', '--verbose', 'publish', 'SHOP.price'),
    await ask<ShownVerdict>('why', '--verbose', 'publish', 'SHOP.price', ...CONTEXT),
  ];
  service.unsubscribe();

  expect(request.out + request.err).toMatch(/This is the ack of the stream SHOP[^]*--all/);
  expect(inLab.checks).toContainEqual(expect.objectContaining({ code: 'publish.also-subscribed', result: 'found' }));
  expect(outside.checks).toContainEqual(
    expect.objectContaining({ code: 'publish.also-subscribed', result: 'not-checked' }),
  );
});

test('given-up jobs are called so, and the audit’s way out brings back exactly those', async () => {
  await fill('TASKS', { retention: 'workqueue', num_replicas: 3 }, 'a', 'a', 'a', 'a');
  await manager.consumers.add('TASKS', { durable_name: 'w', ack_policy: 'explicit', max_deliver: 2, ack_wait: 2e8 });
  const worker = await jetstream(connection).consumers.get('TASKS', 'w');
  const failing = await worker.consume({
    callback: (job) => {
      if (job.seq % 2 === 1) job.ack();
    },
  });
  await until('two jobs are given up', async () => {
    const { num_ack_pending: inFlight, num_redelivered: again } = await worker.info();
    return inFlight === 0 && again === 2;
  });
  await failing.close();

  for (const where of [[], CONTEXT])
    expect((await lab.run('why', '--verbose', 'message', 'TASKS', '2', ...where)).out).toContain(
      'w gave it up after max_deliver',
    );
  const commands = commandsOf(await ask<ShownReport>('audit', ...CONTEXT), 'JETLAB_CONSUMER_GIVEN_UP');
  expect(commands).toHaveLength(1);
  expect(await lab.shell(commands[0] ?? '')).toMatchObject({ code: 0 });

  const jobs: number[] = [];
  for await (const job of await worker.fetch({ max_messages: 2, expires: 5_000 })) jobs.push(job.seq);
  expect(jobs).toEqual([2, 4]);
});

test('an overlapping consumer of a work queue is refused before the server keeps a part of it', async () => {
  await fill('WORK', { retention: 'workqueue', num_replicas: 3 }, 'a');
  await lab.run('consumer', 'add', 'WORK', 'first');

  const refused = await lab.run('consumer', 'add', 'WORK', 'second', '--filter-subject', 'WORK.a');

  expect(refused).toMatchObject({
    code: 1,
    err: expect.stringMatching(/overlaps with first[^]*10100[^]*several workers/),
  });
  await expect(manager.consumers.info('WORK', 'second')).rejects.toThrow('consumer not found');
  expect((await lab.run('consumer', 'add', 'WORK', 'first')).code).toBe(0);
});

test('a worker between two batches is not said to be missing', async () => {
  await fill('BATCH', {}, 'a', 'a');
  await manager.consumers.add('BATCH', { durable_name: 'w', ack_policy: 'explicit' });
  const before = await lab.run('consumers', 'BATCH');

  await (await (await jetstream(connection).consumers.get('BATCH', 'w')).next())?.ackAck();

  expect(before.out).toContain('No pull request waits');
  expect((await lab.run('consumers', 'BATCH')).out).toMatch(/ Behind\n/);
});

test('chunks without an object are named by verify, by why and by the audit', async () => {
  await lab.run('obj', 'add', 'photos');
  for (const nuid of ['A', 'A', 'B']) await publish(`$O.photos.C.${nuid}`);
  const named = '3 chunks of 2 uploads that belong to no object';

  expect((await lab.run('obj', 'verify', 'photos')).out).toContain(named);
  expect((await lab.run('why', '--verbose', 'obj/photos', ...CONTEXT)).out).toContain(named);
  for (const where of [[], CONTEXT])
    await until('the audit names them', async () => (await lab.run('audit', ...where)).out.includes(named), {
      ...ASKED,
      withinMs: 40_000,
    });
  const { findings } = await ask<ShownVerdict>('why', '--verbose', 'obj/photos');
  expect(findings.filter(({ cause }) => cause.includes(named))).toHaveLength(1);
});

test('an object that has lost a chunk is named', async () => {
  const store = await new Objm(connection).create('scans');
  for (const name of ['torn', 'whole']) await store.putBlob({ name }, new Uint8Array(200_000));
  await manager.streams.deleteMessage('OBJ_scans', 1);

  expect(await lab.run('why', '--verbose', 'obj/scans')).toMatchObject({
    code: 10,
    out: expect.stringContaining('1 object with missing chunks: torn.'),
  });
});

test('the ways out of a misspelt filter deliver the messages that the consumer has passed', async () => {
  await fill('SLIP', {}, 'orders.a', 'orders.b');
  await manager.consumers.add('SLIP', { durable_name: 'w', ack_policy: 'explicit', filter_subject: 'SLIP.order.*' });
  const worker = await jetstream(connection).consumers.get('SLIP', 'w');
  await worker.next({ expires: 1_000 });

  const [correct = '', goBack = ''] = commandsOf(await ask('why', '--verbose', 'SLIP/w'), 'consumer.matches-nothing');
  await lab.shell(correct);
  expect(commandsOf(await ask('why', '--verbose', 'SLIP/w'), 'consumer.passed-over')).toEqual([goBack]);
  expect(await lab.shell(goBack)).toMatchObject({ code: 0 });

  expect((await worker.info()).num_pending).toBe(2);
});

test('an idle filter of a source, a second subscriber and a purge are findings', async () => {
  await fill('FEED', {}, 'a', 'a');
  await manager.streams.add({ name: 'PICKED', sources: [{ name: 'FEED', filter_subject: 'FEED.b' }] });
  await manager.consumers.add('FEED', { durable_name: 'push', ack_policy: 'none', deliver_subject: 'to.push' });
  const subscribers = [connection.subscribe('to.push'), connection.subscribe('to.push')];
  await fill('WIPED', {}, 'a', 'a');
  await manager.consumers.add('WIPED', { durable_name: 'w', ack_policy: 'explicit' });
  await (await (await jetstream(connection).consumers.get('WIPED', 'w')).next())?.ackAck();
  await manager.streams.purge('WIPED');

  const answers = await Promise.all(
    ['PICKED', 'FEED/push', 'WIPED/w', 'WIPED'].map((about) => lab.run('why', '--verbose', about)),
  );
  for (const subscriber of subscribers) subscriber.unsubscribe();

  expect(answers.map(({ out }) => out)).toEqual([
    expect.stringContaining('No message stored in FEED matches FEED.b'),
    expect.stringContaining('to.push has 2 subscribers outside a queue group'),
    expect.stringContaining('went without a delivery to w'),
    expect.stringContaining('went without a delivery to w'),
  ]);
  for (const { out } of answers) expect(out).not.toContain('No cause found');
});

test('a key says how long it lives if the server raises its TTL', async () => {
  await lab.run('kv', 'add', 'brief', '--history', '5', '--marker-ttl', '20s');

  const [short, long] = [
    await lab.run('kv', 'put', 'brief', 'a', 'x', '--ttl', '3s'),
    await lab.run('kv', 'put', 'brief', 'b', 'x', '--ttl', '1h'),
  ];

  expect(short.out + short.err).toContain('a has a TTL of 20s, not 3s');
  expect(long.out + long.err).not.toContain('has a TTL of');
});

test.for([
  ['SMALL', { max_bytes: 3_000 }],
  ['FEW', { max_msgs: 1 }],
  ['ONCE', { max_msgs_per_subject: 1, discard_new_per_subject: true }],
] as const)('the way out for a message that is too large for %s also makes room for it', async ([name, limits]) => {
  await fill(name, { max_msg_size: 1_000, discard: 'new', ...limits }, 'a');
  const [command = ''] = commandsOf(
    await ask('why', '--verbose', 'publish', `${name}.a`, '--size', '5000'),
    'publish.too-large',
  );

  expect(await lab.shell(command)).toMatchObject({ code: 0 });

  expect(await jetstream(connection).publish(`${name}.a`, new Uint8Array(5_000))).toMatchObject({ seq: 2 });
});

test('sequences that a purge has skipped are not said to be lost messages', async () => {
  await fill('JUMPS', {}, 'a');
  await manager.consumers.add('JUMPS', { durable_name: 'c', ack_policy: 'explicit' });
  await manager.streams.purge('JUMPS', { seq: 100 });
  await publish('JUMPS.a');

  for (const question of [['JUMPS'], ['JUMPS/c'], ['message', 'JUMPS', '50']]) {
    const { out, err } = await lab.run('why', '--verbose', ...question);
    const claims = (out + err).replaceAll(/\s+/g, ' ').match(/(?:went without|are gone|is gone)[^.]*/g) ?? [];

    expect(claims).not.toEqual([]);
    for (const claim of claims) expect(claim).toContain('a purge skipped');
  }
});

test('max_age is named for a gap behind a message with the TTL never', async () => {
  await fill('GAPS', { max_age: 1e9, duplicate_window: 1e9, allow_msg_ttl: true });
  await jetstream(connection).publish('GAPS.a', 'x', { ttl: 'never' });
  await publish('GAPS.b');
  await until('the second is gone', async () => (await manager.streams.info('GAPS')).state.messages === 1);

  const { balance } = await ask<ShownVerdict>('why', '--verbose', 'GAPS');

  expect(balance).toContainEqual({ label: 'Gone', value: expect.stringContaining('max_age') });
});

test('a TTL is not said to outlast max_age', async () => {
  await fill('BRIEF', { max_age: 1e9, duplicate_window: 1e9, allow_msg_ttl: true });

  const { out } = await lab.run('why', '--verbose', 'publish', 'BRIEF.a', '--size', '1', '-H', 'Nats-TTL: 1h');
  await jetstream(connection).publish('BRIEF.a', 'x', { ttl: '1h' });

  expect(out).toContain('for at most 1 s (max_age ends it before its TTL)');
  await until('the message is gone', async () => (await manager.streams.info('BRIEF')).state.messages === 0);
});

test('the lists keep what was only on a dead node', async () => {
  await fill('ORDERS', { num_replicas: 3 }, 'a');
  await manager.consumers.add('ORDERS', { durable_name: 'bill', ack_policy: 'explicit' });
  const bucket = 'solo';
  const { cluster } = await manager.streams.add({ name: 'KV_solo', subjects: ['$KV.solo.>'], max_msgs_per_subject: 1 });
  const node = cluster?.leader ?? '';
  // Recreate the consumer until it lands on `node`, because the servers choose its node at random.
  await until(`a consumer on ${node}`, async () => {
    const made = await manager.consumers.add('ORDERS', {
      durable_name: 'ship',
      ack_policy: 'explicit',
      num_replicas: 1,
    });
    return made.cluster?.leader === node || !(await manager.consumers.delete('ORDERS', 'ship'));
  });
  await lab.run('consumers');
  await lab.run('kill', node);

  for (const where of [[], CONTEXT]) {
    let seen = '';
    const shows = (row: RegExp, ...args: string[]) =>
      until(
        String(row),
        async () => {
          const { out, err } = await lab.run(...args, ...where);
          return row.test((seen = out + err));
        },
        { ...ASKED, withinMs: 40_000, lastSeen: () => seen },
      );
    await shows(/^STREAM.*\nORDERS +ship .*No answer.*\nORDERS +bill/, 'consumers', 'ORDERS');
    await shows(new RegExp(`^${bucket} .*(last known|do not answer)`, 'm'), 'kv', 'ls');
    await shows(/no leader|No leader/, 'why', 'publish', `$KV.${bucket}.key`);
    await shows(/ORDERS has retention limits/, 'why', 'message', 'ORDERS', '1');
  }
});

test.each([
  ['GROUPS', { queue: 'b' }, '2 queue groups'],
  ['MIXED', {}, '1 queue group (a) and 1 subscriber outside'],
])('%s: those who each get every message of a push consumer are named', async (name, second, receivers) => {
  const subject = `to.${name}`;
  await fill(name, {}, 'a');
  await manager.consumers.add(name, {
    durable_name: 'p',
    ack_policy: 'none',
    deliver_subject: subject,
    deliver_group: 'a',
  });
  const subscribers = [connection.subscribe(subject, { queue: 'a' }), connection.subscribe(subject, second)];

  const answer = await lab.run('why', '--verbose', `${name}/p`);
  for (const subscriber of subscribers) subscriber.unsubscribe();

  expect(answer).toMatchObject({ code: 10, out: expect.stringContaining(`${subject} has ${receivers}`) });
});

test('the answer about a stream warns of a pause that outlasts its messages', async () => {
  await fill('SHORT', { max_age: 600e9, retention: 'workqueue' }, 'a');
  await manager.consumers.add('SHORT', { durable_name: 'w', ack_policy: 'explicit' });
  await manager.consumers.pause('SHORT', 'w', new Date(Date.now() + 3_600_000));

  expect(await lab.run('why', '--verbose', 'SHORT')).toMatchObject({
    code: 10,
    out: expect.stringContaining('Somebody paused SHORT/w until'),
  });
});

test('a purge is listed with the command that undoes it', async () => {
  await fill('UNDONE', {}, 'a', 'a');
  await manager.consumers.add('UNDONE', { durable_name: 'w', ack_policy: 'explicit' });
  await lab.json('stream', 'purge', 'UNDONE', '--confirm', 'UNDONE');

  const [undo = ''] =
    /undo \S+ --replace --confirm UNDONE/.exec((await lab.run('why', '--verbose', 'UNDONE')).out) ?? [];
  await lab.json(...undo.split(' '));

  expect((await manager.streams.info('UNDONE')).state.messages).toBe(2);
  expect((await lab.run('why', '--verbose', 'UNDONE')).out).not.toMatch(/--replace|Consumers deleted/);
});

test('a purged bucket gets no command that would delete its later keys', async () => {
  await lab.json('kv', 'add', 'purged');
  await lab.json('kv', 'put', 'purged', 'early', '1');
  await lab.json('stream', 'purge', 'KV_purged', '--confirm', 'KV_purged');

  const { out } = await lab.run('why', '--verbose', 'kv/purged');

  expect(out).toContain('has a snapshot from before');
  expect(out).not.toContain('--replace');
});
