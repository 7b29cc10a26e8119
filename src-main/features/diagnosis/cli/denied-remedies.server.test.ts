import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { jetstream, jetstreamManager, type ConsumerConfig, type StreamConfig } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { expect, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { ConfiguredServer, until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ShownVerdict } from '../model/for-target.ts';

/* Denies a login one kind of request at a time, and runs every command that `jetlab why` still prints for it. */
const DENIED = [
  ...['UPDATE', 'PURGE', 'SNAPSHOT', 'MSG.GET'].map((request) => `STREAM.${request}`),
  ...['CREATE', 'DELETE', 'LIST', 'NAMES', 'RESET', 'PAUSE'].map((request) => `CONSUMER.${request}`),
];
const userOf = (request: string): string => request.replaceAll('.', '_');

const lab = forAllTests(async () => {
  const users = DENIED.map(
    (request) =>
      `{ user: ${userOf(request)}, password: secret, permissions: { publish: { deny: "$JS.API.${request}.>" } } }`,
  );
  users.push(
    '{ user: no_ack, password: secret, permissions: { publish: { deny: "$JS.ACK.>" } } }',
    '{ user: replies, password: secret, permissions: { publish: ["$JS.API.>", "$SYS.>"], allow_responses: true } }',
  );
  const ends = new AsyncDisposableStack();
  const server = ends.use(
    await ConfiguredServer.start(`authorization { users: [{ user: root, password: secret }, ${users.join(', ')}] }`),
  );
  const config = ends.adopt(mkdtempSync(join(tmpdir(), 'jetlab-contexts-')), (dir) => rmSync(dir, { recursive: true }));
  mkdirSync(join(config, 'nats/context'), { recursive: true });
  for (const user of [...DENIED.map(userOf), 'no_ack', 'replies']) {
    const context = { url: `nats://127.0.0.1:${server.clientPort}`, user, password: 'secret' };
    writeFileSync(join(config, `nats/context/${user}.json`), JSON.stringify(context));
  }
  vi.stubEnv('XDG_CONFIG_HOME', config);
  const cli = ends.use(await CliLab.make());
  vi.unstubAllEnvs();
  await cli.allow(...DENIED.map(userOf), 'no_ack', 'replies');
  const connection = await server.connect({ user: 'root', pass: 'secret' });
  return {
    cli,
    caseFile: join(config, 'case.json'),
    js: jetstream(connection),
    manager: await jetstreamManager(connection),
    [Symbol.asyncDispose]: () => ends.disposeAsync(),
  };
});

async function make(name: string, stream: Partial<StreamConfig>, consumer: Partial<ConsumerConfig> = {}) {
  await lab.manager.streams.add({ name, subjects: [`${name}.*`], ...stream });
  await lab.manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', ...consumer });
  await lab.js.publish(`${name}.created`);
}

/** Each function causes a problem, and returns the question about it. */
const PROBLEMS: Record<string, (name: string) => Promise<string[]>> = {
  async markers(name) {
    await (await new Kvm(lab.js).create(name)).delete('a');
    return [`kv/${name}`];
  },
  async full(name) {
    await make(name, { discard: 'new', discard_new_per_subject: true, max_msgs_per_subject: 1 });
    return ['publish', `${name}.created`];
  },
  async typo(name) {
    await make(name, { retention: 'workqueue' }, { filter_subject: `${name}.craeted` });
    return [`${name}/w`];
  },
  async orphans(name) {
    await make(name, { retention: 'workqueue' }, { filter_subject: `${name}.other` });
    return [name];
  },
  async givenUp(name) {
    await make(name, { retention: 'workqueue' }, { max_deliver: 1, ack_wait: 1e6 });
    await (await lab.js.consumers.get(name, 'w')).next();
    return [`${name}/w`];
  },
  async held(name) {
    await make(name, {}, { max_ack_pending: 1 });
    await lab.js.publish(`${name}.created`);
    await (await lab.js.consumers.get(name, 'w')).next();
    return [`${name}/w`];
  },
  async paused(name) {
    await make(name, {}, { pause_until: new Date(Date.now() + 3_600_000).toISOString() });
    return [`${name}/w`];
  },
  async schedules(name) {
    await make(name, { retention: 'workqueue', allow_msg_schedules: true }, { filter_subject: `${name}.other` });
    return [name];
  },
  async missing(name) {
    await make(name, {});
    return [`${name}/nobody`];
  },
};

test.for(DENIED)(
  'a login without %s can run each command that it is offered',
  // Each test starts the command line about 20 times.
  { timeout: 600_000 },
  async (request) => {
    const user = userOf(request);
    const results = [];
    for (const [problem, cause] of Object.entries(PROBLEMS)) {
      const question = await cause(`${user}_${problem}`);
      const { out } = await lab.cli.run('why', '--verbose', ...question, '--for', '300ms', '--context', user, '--json');
      const { findings } = JSON.parse(out) as ShownVerdict;
      const commands = findings.flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []));
      // `sub` does not end by itself.
      for (const command of commands.filter((text) => !text.startsWith('jetlab sub ')))
        results.push({ command, ...(await lab.cli.shell(command)) });
    }

    expect(results.length).toBeGreaterThan(4);
    expect(results.filter(({ code }) => code !== 0)).toEqual([]);
  },
);

test('a login that may not ack is told so, and one that may answer what it receives is not', async () => {
  const [consumer = ''] = (await PROBLEMS['held']?.('UNACKED')) ?? [];
  const answerFor = async (user: string) =>
    (await lab.cli.run('why', '--verbose', consumer, '--for', '300ms', '--context', user)).out;

  expect(await answerFor('no_ack')).toContain('may not publish to $JS.ACK.UNACKED.w.>');
  expect(await answerFor('replies')).toContain('max_ack_pending');
  expect(await answerFor('replies')).not.toContain('may not publish to $JS.ACK');
});

test('--save changes no way out, and its file keeps that the login may not ack', async () => {
  const [consumer = ''] = (await PROBLEMS['held']?.('SAVED')) ?? [];
  const waysFor = async (user: string, ...more: string[]) => {
    const { out } = await lab.cli.run(
      'why',
      '--verbose',
      consumer,
      '--for',
      '300ms',
      '--context',
      user,
      '--json',
      ...more,
    );
    return (JSON.parse(out) as ShownVerdict).findings.flatMap(({ ways }) => ways.map(({ command }) => command));
  };

  for (const user of ['CONSUMER_CREATE', 'no_ack'])
    expect(await waysFor(user, '--save', lab.caseFile)).toEqual(await waysFor(user));
  expect((await lab.cli.run('why', '--verbose', '--from', lab.caseFile)).out).toContain(
    'may not publish to $JS.ACK.SAVED.w.>',
  );
});

test('a login that may not read messages learns from the counters that a mirror is stuck', async () => {
  await make('LARGE', {});
  await lab.js.publish('LARGE.a', new Uint8Array(900));
  await lab.manager.streams.add({ name: 'STUCK', mirror: { name: 'LARGE' }, max_msg_size: 200 });

  const out = await until('it warns', async () => {
    const answer = await lab.cli.run('why', '--verbose', 'STUCK', '--context', 'STREAM_MSG_GET');
    return answer.code === 10 && answer.out;
  });

  expect(out).toContain('lacks 1 message');
});

test('a login that may list the consumers, but not their names, sees them', async () => {
  await make('LISTED', {});

  const { out } = await lab.cli.run('why', '--verbose', 'LISTED', '--for', '300ms', '--context', 'CONSUMER_NAMES');

  expect(out).toMatch(/\bw\b/);
  expect(out).not.toContain('CONSUMER.NAMES');
});

test('ids of sources that the login may not read are not checked', async () => {
  await Promise.all(['EAST', 'WEST'].map((name) => make(name, {})));
  await lab.manager.streams.add({ name: 'ALL', duplicate_window: 60e9, sources: [{ name: 'EAST' }, { name: 'WEST' }] });

  const { out } = await lab.cli.run(
    'why',
    '--verbose',
    'ALL',
    '--for',
    '300ms',
    '--context',
    'STREAM_MSG_GET',
    '--json',
  );

  expect((JSON.parse(out) as ShownVerdict).checks).toContainEqual(
    expect.objectContaining({ code: 'stream.source-ids', result: 'not-checked' }),
  );
});

test.for([
  ['CONSUMER_RESET', 'craeted'],
  ['CONSUMER_PAUSE', 'created'],
] as const)('with %s denied, --keep-messages changes all or nothing', async ([user, token]) => {
  const name = `KEEP_${user}`;
  await make(name, { retention: 'workqueue' }, { filter_subject: `${name}.craeted` });

  await lab.cli.run(
    'consumer',
    'edit',
    name,
    'w',
    `filter_subject=${name}.created`,
    '--keep-messages',
    '--context',
    user,
  );

  expect((await lab.manager.consumers.info(name, 'w')).config.filter_subject).toBe(`${name}.${token}`);
});
