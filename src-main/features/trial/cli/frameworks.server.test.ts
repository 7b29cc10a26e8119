import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { TrialReport } from '../model/report.ts';

/* Programs with the habits of frameworks, written with the plain client. */

const HEAD = `
const { connect } = await import(${JSON.stringify(import.meta.resolve('@nats-io/transport-node'))});
const { jetstream } = await import(${JSON.stringify(import.meta.resolve('@nats-io/jetstream'))});
const open = (name) => connect({ servers: process.env.NATS_URL, name });
`;

async function tried(lab: CliLab, code: string, ...options: string[]) {
  const { code: exit, out } = await lab.run(
    'try',
    '--json',
    ...options,
    '--',
    process.execPath,
    '--input-type=module',
    '-e',
    HEAD + code,
  );
  const report = JSON.parse(out) as TrialReport;
  return {
    exit,
    report,
    open: report.situations.flatMap(({ unknown }) => unknown).join(' '),
    mistakes: report.situations.flatMap(({ mistakes }) => mistakes),
  };
}

async function labWithStreams(): Promise<CliLab> {
  const lab = await CliLab.up();
  for (const name of ['IN', 'OUT']) await lab.run('stream', 'add', name, '--subjects', `${name}.*`);
  await lab.run('consumer', 'add', 'IN', 'work');
  return lab;
}

test('a worker that listens and publishes on two connections is one program, and its story has all its tries', async () => {
  await using lab = await labWithStreams();
  const worker = `
const [listener, publisher] = [jetstream(await open('listener')), jetstream(await open('publisher'))];
for await (const message of await (await listener.consumers.get('IN', 'work')).consume()) {
  const { id } = message.json();
  const isStored = await publisher.publish('OUT.done', JSON.stringify({ id }), { msgID: id }).then(() => true, () => false);
  if (isStored || message.info.deliveryCount === 3) message.ack();
  else message.nak();
}`;

  const { exit, report, mistakes } = await tried(lab, worker, '--only', 'redelivery,no-responders', '--patience', '2s');

  expect({ exit, names: report.programs.map(({ name }) => name) }).toEqual({ exit: 10, names: ['listener'] });
  expect(report.situations.find(({ id }) => id === 'redelivery')?.outcome).toBe('pass');
  expect(mistakes.find(({ harm }) => harm === 'lost')).toMatchObject({
    did: expect.stringMatching(/It tried 3 times in .* with nak, nak, ack\./),
    mend: expect.stringContaining('gives up too soon'),
  });
});

test('a service gets a request that was seen, and does not pass if it reads a stored subject without a consumer', async () => {
  await using lab = await labWithStreams();
  const service = `
const nc = await open('prices');
nc.subscribe('price.get', { callback: (_, message) => 'pattern' in message.json() && message.respond('{}') });`;
  const caller = `${service} await nc.flush(); await (await open('gateway')).request('price.get', '{"pattern":1}'); process.exit();`;

  expect(await tried(lab, service, '--only', 'steady')).toMatchObject({
    exit: 12,
    open: expect.stringContaining('Give --payload'),
  });
  await tried(lab, caller, '--only', 'steady');
  expect(await tried(lab, service, '--only', 'steady')).toMatchObject({ exit: 0 });
  expect(
    await tried(lab, `${service} nc.subscribe('IN.new');`, '--only', 'steady', '--feed', 'price.get'),
  ).toMatchObject({
    exit: 12,
    open: expect.stringContaining('IN stores IN.new, and prices reads it without a consumer'),
  });
});

test('a drive that succeeds is enough for a service that answers on ordinary subjects', async () => {
  await using lab = await CliLab.up();
  const service = `const nc = await open('math'); nc.subscribe('REQ.math', { callback: () => nc.publish('RES.caller', '3') });`;
  const file = join(lab.workspace, 'call.mjs');
  writeFileSync(
    file,
    `${HEAD} const nc = await open('caller'); nc.subscribe('RES.caller', { callback: () => process.exit(0) });
nc.publish('REQ.math'); setTimeout(() => process.exit(1), 1000);`,
  );

  const { exit, report } = await tried(
    lab,
    service,
    '--only',
    'node-killed',
    '--drive',
    `"${process.execPath}" "${file}"`,
  );

  expect({ exit, proved: report.proved }).toEqual({ exit: 0, proved: ['It went on after 1 fault.'] });
});
