import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { connect, type ConnectionOptions } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import type { Call } from '#broker/observe/call/model/call.ts';
import { until } from '#broker/testing/index.ts';
import { ASKED, CliLab } from '#cli/testing/run-cli.ts';
import type { HealthReport } from '#features/health/model/report.ts';
import type { CallsAnswer } from './read-calls.ts';

/** Programs with planted mistakes. They are kept outside the repository. */
const INPUTS = join(import.meta.dirname, 'testing');

function run(file: string, lab: CliLab) {
  const code = readFileSync(join(INPUTS, file), 'utf8').replace('4222', String(lab.firstPort));
  const options = { cwd: import.meta.dirname, env: { ORDERS: '8', LINGER_MS: '1500' }, stdio: 'ignore' } as const;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code], options);
  return { ended: once(child, 'exit'), [Symbol.dispose]: () => void child.kill() };
}

test('names the five mistakes of the store, also in the audit', async () => {
  await using lab = await CliLab.up();
  expect(await lab.run('design', 'apply', join(INPUTS, 'store/design.yaml'))).toMatchObject({ code: 0 });
  expect(await lab.run('kv', 'add', 'state')).toMatchObject({ code: 0 });

  using _store = run('store/system.mjs', lab);

  const { mistakes } = await until(
    'five mistakes',
    () => lab.json<CallsAnswer>('calls').then((all) => all.mistakes.length >= 5 && all),
    ASKED,
  );
  expect(mistakes.map(({ program, kind, target }) => `${program} ${kind} ${target}`).toSorted()).toEqual([
    'billing api-refused create stream BILLS',
    'billing info-per-message ORDERS/billing',
    'checkout not-received audit.orders',
    'mailer consumer-per-message ORDERS',
    'mailer no-responders templates.get',
  ]);
  expect((await lab.run('calls', 'checkout')).out).toContain('auditor listens on audit.order.');
  const { findings } = await lab.json<HealthReport>('audit');
  expect(findings.filter(({ code }) => code === 'JETLAB_PROGRAM_CALLS')).toHaveLength(5);
  lab.start('programs', '--follow');
  const story = await until('a gap', async () => /^mailer: .*/m.exec((await lab.run('programs')).out)?.[0], ASKED);
  expect(story).toMatch(/refused.* \(templates\.get: no responders\)/);
});

test('has nothing against the shop but its two naks, after it has ended', async () => {
  await using lab = await CliLab.up();

  using shop = run('shop.mjs', lab);
  await shop.ended;

  expect(await lab.json<CallsAnswer>('calls', '--errors')).toMatchObject({
    mistakes: [],
    calls: [1, 2].map((delivery) => ({ program: 'payments', target: 'ORDERS #3', delivery, result: 'nak 300 ms' })),
  });
});

test('follows and searches calls, and makes a role under which the program runs and can do no more', async () => {
  await using lab = await CliLab.up();
  const servers = `127.0.0.1:${lab.firstPort}`;
  const setUp = await connect({ servers, name: 'set-up' });
  const manager = await jetstreamManager(setUp);
  await manager.streams.add({ name: 'ORDERS', subjects: ['orders.>'] });
  await manager.consumers.add('ORDERS', { durable_name: 'billing', ack_policy: 'explicit' });
  await Promise.all([new Kvm(setUp).create('state'), new Objm(setUp).create('files')]);
  await setUp.close();
  const work = async (login: ConnectionOptions) => {
    const [nc, id] = [await connect({ servers, name: 'billing', ...login }), crypto.randomUUID()];
    nc.subscribe('v2.price', {
      queue: 'all',
      callback: (_, message) => void ['1', '2'].map((part) => message.respond(part)),
    });
    await Array.fromAsync(await nc.requestMany('v2.price', '', { strategy: 'count', maxMessages: 2 }));
    await jetstream(nc).publish(`orders.${id}.created`, `order ${id}`);
    await (await (await jetstream(nc).consumers.get('ORDERS', 'billing')).next())?.ackAck();
    await (await jetstream(nc).consumers.get('ORDERS')).next();
    const [state, files] = [await new Kvm(nc).open('state'), await new Objm(nc).open('files')];
    await state.put(id, 'paid');
    await Promise.all([state.get(id), state.keys().then((keys) => Array.fromAsync(keys))]);
    await files.putBlob({ name: 'invoice' }, new Uint8Array(9));
    await files.getBlob('invoice');
    return { nc, id };
  };
  const following = lab.start('calls', '--follow', '--json', '--subject', 'orders.>', '--since', '1m');

  const first = await work({});

  await following.waitForOutput('acked');
  expect(
    following
      .items<Call>()
      .map(({ operation }) => operation)
      .slice(0, 2),
  ).toEqual(['publish', 'handle']);
  const { calls } = await lab.json<CallsAnswer>('calls', '--search', `ORDER ${first.id}`);
  expect(calls.map(({ operation }) => operation)).toEqual(['publish', 'handle', 'receive']);
  expect((await lab.run('calls', '--id', String(calls[0]?.id))).out).toContain('{"stream":"ORDERS","seq":1}');
  expect(await lab.run('calls', 'biling')).toMatchObject({ code: 1, err: expect.stringContaining('billing') });
  await first.nc.close();

  const file = join(lab.workspace, 'roles.yaml');
  writeFileSync(file, 'version: 1\nname: roles\n');
  expect(await lab.run('design', 'role', file, 'billing', '--write')).toMatchObject({ code: 0 });
  expect(await lab.run('design', 'apply', file)).toMatchObject({ code: 0 });
  const since = new Date().toISOString();
  const { nc } = await work({ user: 'billing', pass: 'billing' });
  expect((await lab.json<CallsAnswer>('calls', '--errors', '--since', since)).calls).toEqual([]);
  for (const subject of ['v3.price', 'orders.1.paid', '$JS.API.STREAM.DELETE.ORDERS'])
    await expect(nc.request(subject)).rejects.toThrow(/Permissions Violation/);
  await nc.close();
});
