import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, headers } from '@nats-io/transport-node';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { PendingSchedule } from '../model/pending-schedule.ts';

const lab = forAllTests(() => CliLab.up('--ephemeral'));
const open = () => connect({ servers: `127.0.0.1:${lab.firstPort}` });
const items = <T>({ out }: { out: string }): T[] =>
  out
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as T);
const sequences = async (...args: string[]) =>
  items<{ seq: number }>(await lab.run('messages', '--json', ...args)).map(({ seq }) => seq);

test.each([true, false])('prints the chosen messages of a stream with gaps (allow_direct %s)', async (isDirect) => {
  await using client = await open();
  const [manager, name] = [await jetstreamManager(client), `GAPS_${isDirect}`];
  await manager.streams.add({ name, subjects: [`${name}.>`], allow_direct: isDirect });
  const all = Array.from({ length: 1_200 }, (_, at) => ({ seq: at + 1, token: at % 7 === 0 ? 'rare' : 'usual' }));
  await Promise.all(
    all.map(({ seq, token }) => jetstream(client).publish(`${name}.${token}`, `Body ${seq}.`, { timeout: 60_000 })),
  );
  const stored = all.filter(({ seq }) => seq % 50 !== 0 && seq !== 1);
  for (const { seq } of all.filter((message) => !stored.includes(message)))
    await manager.streams.deleteMessage(name, seq, false);

  const seq = fc.integer({ min: 1, max: 1_250 });
  const choice = fc.record(
    { last: fc.constantFrom(0, 3, 700), from: seq, to: seq, subject: fc.constant('rare') },
    { requiredKeys: [] },
  );
  for (const { last, from, to, subject } of [
    {},
    ...(await fc.sample(choice, { numRuns: 7 })),
  ] as (typeof choice extends fc.Arbitrary<infer T> ? T : never)[]) {
    const options = Object.entries({ last, from, to, subject: subject && `${name}.${subject}` }).flatMap(
      ([option, value]) => (value === undefined ? [] : [`--${option}`, String(value)]),
    );
    if ((from ?? 1) > (to ?? Infinity)) continue;
    const matching = stored.filter(
      (own) => own.seq >= (from ?? 1) && own.seq <= (to ?? Infinity) && own.token === (subject ?? own.token),
    );
    const count = last ?? (from === undefined && to === undefined ? 10 : Infinity);
    expect(await sequences(name, ...options), options.join(' ')).toEqual(
      matching.slice(Math.max(0, matching.length - count)).map((own) => own.seq),
    );
  }
  expect(await sequences(name, '--search', 'body 77.')).toEqual([77]);
  expect(items(await lab.run('messages', '--json', '--search', 'body 77.'))).toContainEqual(
    expect.objectContaining({ stream: name, seq: 77, text: 'Body 77.' }),
  );
  expect(await lab.run('messages')).toMatchObject({ code: 2, err: expect.stringContaining('stream') });
  expect(await sequences(name, '--since', '1h', '--last', '2')).toEqual([1_198, 1_199]);
  for (const reversed of [
    ['--from', '9', '--to', '3'],
    ['--since', '1h', '--until', '2h'],
  ])
    expect(await lab.run('messages', name, ...reversed)).toMatchObject({
      code: 2,
      err: expect.stringContaining('is after'),
    });
  expect(await sequences(name, '--until', '1h')).toEqual([]);
  expect((await lab.run('messages', name, '--export', 'ndjson')).out.trimEnd().split('\n')).toHaveLength(stored.length);
});

test('Ctrl C stops a search with 130', async () => {
  await using client = await open();
  await (await jetstreamManager(client)).streams.add({ name: 'HITS', subjects: ['hits'], allow_direct: true });
  const js = jetstream(client, { timeout: 60_000 });
  // More than a pipe holds, so the command cannot end before the signal.
  await Promise.all(Array.from({ length: 200 }, () => js.publish('hits', 'hit '.repeat(2_500))));

  const searching = lab.start('messages', '--json', '--search', 'hit hit');
  searching.child.stdout?.once('data', () => searching.interrupt());

  expect(await searching.ended()).toMatchObject({ code: 130, err: expect.stringContaining('Stopped after') });
});

test('follows a work queue without taking from it, and `consumer next` takes one message', async () => {
  await using client = await open();
  const manager = await jetstreamManager(client);
  await lab.json('stream', 'add', 'JOBS', '--subjects', 'jobs.>', '--retention', 'workqueue');
  await lab.json('consumer', 'add', 'JOBS', 'worker');
  await jetstream(client).publish('jobs.a', 'first\u001b[2J');
  const following = lab.start('messages', 'JOBS', '--follow');
  await following.waitForOutput('Following JOBS');
  await jetstream(client).publish('jobs.b', 'second');
  await following.waitForOutput('second');
  following.interrupt();
  const { code, out } = await following.ended();
  expect(code).toBe(130);
  expect(out).toMatch(/^1 {2}jobs\.a .*\n {2}first.*\n2 {2}jobs\.b .*\n {2}second\n$/);
  expect(out).not.toContain('\u001b');

  const next = (...options: string[]) => lab.run('consumer', 'next', 'JOBS', 'worker', ...options);
  expect((await next('--ack', '--timeout', '1m')).out).toMatch(/^1 {2}jobs\.a {2}delivery 1, acked\n/);
  await expect.poll(async () => (await manager.streams.info('JOBS')).state.messages, { timeout: 60_000 }).toBe(1);
  expect((await next('--nak', '--timeout', '1m')).out).toContain('delivery 1, nak sent');
  expect((await next('--term', '--timeout', '1m')).out).toContain('delivery 2, term sent');
  expect(await next('--timeout', '200ms')).toMatchObject({
    code: 1,
    out: '',
    err: expect.stringContaining('No message came'),
  });
  expect(JSON.parse((await next('--timeout', '200ms', '--json')).err)).toMatchObject({
    error: { code: 'consumer-no-message' },
  });
});

test('subscribes in a queue group for a number of messages, and prints all answers to a request', async () => {
  await using client = await open();
  const member = lab.start('sub', 'work', '--queue', 'workers', '--count', '2', '--json');
  await member.waitForOutput('Subscribed to work');
  const other = client.subscribe('work', { queue: 'workers', callback: () => undefined });
  await client.flush();
  await until('the command has its messages', () => (client.publish('work', 'x'), member.items().length >= 2));
  expect(items(await member.ended())).toHaveLength(2);
  expect((await member.ended()).code).toBe(0);
  other.unsubscribe();

  for (const name of ['a', 'b']) client.subscribe('who', { callback: (_, request) => void request.respond(name) });
  await client.flush();
  const answers = await until('both services answer', async () => {
    const all = items<{ text: string }>(await lab.run('pub', 'who', '--request', '--all', '--timeout', '1s', '--json'));
    return all.length === 2 && all;
  });
  expect(answers.map(({ text }) => text).toSorted()).toEqual(['a', 'b']);

  client.subscribe('many', {
    callback: (_, request) => {
      for (let n = 0; n < 1_002; n++) request.respond();
    },
  });
  await client.flush();
  const many = await until('the service answers', async () => {
    const { err } = await lab.run('pub', 'many', '--all', '--timeout', '1s');
    return err.includes('only the first 1,000 answers') && err;
  });
  expect(many).toContain('1,002 answers came.');

  const errorOf = async (subject: string): Promise<string> => {
    const { code, out, err } = await lab.run('pub', subject, '--all', '--timeout', '200ms', '--json');
    expect({ code, out }).toEqual({ code: 1, out: '' });
    return (JSON.parse(err) as { error: { code: string } }).error.code;
  };
  expect(await errorOf('nobody')).toBe('no-responders');
  client.subscribe('silent');
  await client.flush();
  await until('the request is not answered', async () => (await errorOf('silent')) === 'request-unanswered');
});

test.runIf(process.platform === 'linux')('in a terminal, the answer to a request ends its line', async () => {
  await using client = await open();
  client.subscribe('price', { callback: (_, message) => void message.respond('12') });
  await client.flush();

  expect((await lab.startInTerminal('pub', 'price', '', '--request').ended()).out).toMatch(/^12\r?\n$/);
  expect((await lab.run('pub', 'price', '', '--request')).out).toBe('12');
});

test('lists schedules with their next time, and cancels one', async () => {
  await lab.json(
    'stream',
    'add',
    'PLAN',
    '--subjects',
    'plan.>',
    '--allow-msg-schedules',
    '--max-age',
    '400d',
    '--replicas',
    '1',
  );
  const plan = (subject: string, when: string) =>
    lab.json('pub', subject, 'x', '--schedule', when, '--schedule-target', `plan.out.${subject}`);
  const list = async () => (await lab.json<{ schedules: PendingSchedule[] }>('schedule', 'list', 'PLAN')).schedules;
  await plan('plan.late', '@at 2099-01-01T00:00:00Z');
  await plan('plan.yearly', '0 30 8 24 12 *');

  const [yearly, late, ...others] = await list();
  expect(others).toEqual([]);
  expect(new Date(yearly?.nextAt ?? 0).toISOString()).toMatch(/-12-24T08:30:00/);
  expect(late).toMatchObject({
    subject: 'plan.late',
    nextAt: Date.UTC(2099, 0),
    loss: { cause: 'expires', severity: 'critical' },
  });

  expect(await lab.run('schedule', 'cancel', 'PLAN', 'plan.>')).toMatchObject({ code: 1 });
  expect(await lab.run('schedule', 'cancel', 'PLAN', 'plan.late')).toMatchObject({ code: 0 });
  expect((await list()).map(({ subject }) => subject)).toEqual(['plan.yearly']);
});

test('`consumer next` keeps to the limits of the consumer, and names a full ack window', async () => {
  await using client = await open();
  const manager = await jetstreamManager(client);
  await manager.streams.add({ name: 'TIGHT', subjects: ['tight'] });
  await manager.consumers.add('TIGHT', {
    durable_name: 'c',
    ack_policy: 'explicit',
    max_ack_pending: 2,
    max_expires: 2e9,
  });
  for (let n = 0; n < 9; n += 1) await jetstream(client).publish('tight', 'x');
  const next = (...options: string[]) => lab.run('consumer', 'next', 'TIGHT', 'c', '--json', ...options);

  const acked = items<{ streamSeq: number }>(await next('--count', '5', '--ack', '--timeout', '1m'));
  expect(acked.map(({ streamSeq }) => streamSeq)).toEqual([1, 2, 3, 4, 5]);
  expect(items(await next('--count', '2'))).toHaveLength(2);
  expect(await next('--timeout', '200ms')).toMatchObject({
    code: 1,
    err: expect.stringContaining('max_ack_pending of 2'),
  });
});

test('`sub` prints whole payloads with their headers', async () => {
  await using client = await open();
  const [plain, json] = [lab.start('sub', 'long', '--count', '3'), lab.start('sub', 'long', '--count', '3', '--json')];
  for (const command of [plain, json]) await command.waitForOutput('Subscribed to long');
  const [text, trace] = [`${'x'.repeat(600_000)}END`, headers()];
  trace.set('Trace', 'abc');
  for (let n = 0; n < 3; n += 1) client.publish('long', text, { headers: trace });

  expect((await plain.ended()).out === `long  ${text}\n  Trace: abc\n`.repeat(3)).toBe(true);
  const message = { head: 'x'.repeat(240), headers: 1, headerList: [['Trace', 'abc']], text, payload: btoa(text) };
  expect(items(await json.ended())).toMatchObject([message, message, message]);
});

// This test kills a node, so it comes last.
test('`--follow` prints each message once when the leader is killed', async () => {
  await lab.json('stream', 'add', 'FLOW', '--subjects', 'flow', '--replicas', '3');
  await using client = await connect({ port: lab.firstPort, maxReconnectAttempts: -1, reconnectTimeWait: 100 });
  const manager = await jetstreamManager(client);
  const following = lab.start('messages', 'FLOW', '--follow', '--json');
  await following.waitForOutput('Following FLOW');
  const publish = () =>
    jetstream(client)
      .publish('flow', 'x', { timeout: 500 })
      .catch(() => null);
  const leader = (await manager.streams.info('FLOW')).cluster?.leader ?? '';
  const killed = new AbortController();
  const publishing = (async () => {
    while (!killed.signal.aborted) await publish();
  })();

  await until('messages are printed', () => following.items().length > 20);
  await lab.json('kill', leader).finally(() => killed.abort());
  await publishing;
  const { seq: last } = await until('the stream has a leader again', publish);
  await following.waitForOutput(`"seq":${last},`);
  following.interrupt();

  const printed = items<{ seq: number }>(await following.ended()).map(({ seq }) => seq);
  expect(printed).toEqual(Array.from({ length: last }, (_, at) => at + 1));
});
