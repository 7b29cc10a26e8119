import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Svcm } from '@nats-io/services';
import { expect, onTestFinished, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { parseRequest } from '../request/parse-request.ts';
import { runRequest } from '../request/run-request.ts';

const lab = forAllTests(() => TestCore.ready());

/** Sends a request as the command line does, with a secret that the host cannot read. */
function send(fields: string, secret: string) {
  const { file } = parseRequest(`jetlab: request\nhow: request\n${fields}`);
  const secrets = { env: {}, read: () => Promise.resolve(secret) };
  return runRequest(file!, { host: lab.host, name: 'a', variables: {}, folder: lab.workspace, secrets });
}

async function callsOf(subject: string, ask: () => Promise<unknown>) {
  const text = `jetlab: mock\nsubject: ${subject}\nanswers: [{ body: '{{request}}' }]`;
  const { id } = await lab.call('mock.start', { name: 'a.yaml', text });
  const running = lab.topic('mock.running', null);
  await ask();
  return until('the mock lists the call', () => running.value?.find((mock) => mock.id === id)?.last[0]);
}

test('a mock masks the secret of a request in the subject, in the body, and where it cuts the body', async () => {
  const body = `{{secret.KEY}} ${'0'.repeat(478)}{{secret.KEY}}`;

  const call = await callsOf('login.*', () => send(`subject: login.{{secret.KEY}}\nbody: '${body}'`, 'QUARTZ-WOMBAT'));

  expect(call).toMatchObject({ subject: 'login.•••', body: `••• ${'0'.repeat(478)}•••…` });
});

test('a mock masks a secret of the project that another program sends, and answers with it', async () => {
  mkdirSync(join(lab.workspace, 'requests'), { recursive: true });
  writeFileSync(join(lab.workspace, 'requests/a.yaml'), "jetlab: request\nsubject: a\nbody: '{{secret.SHOP_KEY}}'");
  vi.stubEnv('SHOP_KEY', 'of "the" shop');
  onTestFinished(() => void vi.unstubAllEnvs());
  await using connection = await lab.connect(['n1']);
  const body = JSON.stringify({ key: 'of "the" shop' });

  const call = await callsOf('pay', async () => expect((await connection.request('pay', body)).string()).toBe(body));

  expect(call.body).toBe('{"key":"•••"}');
});

test('a secret in the error of a service is neither in the result nor on the list of services', async () => {
  await using connection = await lab.connect(['n1']);
  const service = await new Svcm(connection).add({ name: 'door', version: '1.0.0' });
  service.addEndpoint('open', (_, asked) => {
    throw new Error(`wrong key ${encodeURIComponent(asked.string())}`);
  });
  await connection.flush();

  const outcome = await send("subject: open\nbody: '{{secret.KEY}}'", 'JADE/LEMUR');
  const { services } = await lab.call('service.look', null);

  for (const shown of [outcome, services]) {
    expect(JSON.stringify(shown)).toContain('wrong key •••');
    expect(JSON.stringify(shown)).not.toMatch(/JADE|LEMUR/);
  }
});

test('a stored secret is masked in the Base64 of the JetStream API, and as a kept value', async () => {
  await lab.call('stream.create', { name: 'VAULT', subjects: ['vault'] });
  const secret = 'AMBER-"OTTER"-FJORD';
  const steps = `steps:
  - { subject: vault, body: { key: '{{secret.KEY}}' } }
  - { subject: $JS.API.STREAM.MSG.GET.VAULT, how: request, body: { seq: 1 }, keep: { data: answer.message.data } }
  - { subject: 'nobody.{{data}}', how: request }`;
  const { file } = parseRequest(`jetlab: request\n${steps}`);
  const secrets = { env: {}, read: () => Promise.resolve(secret) };

  const outcome = await runRequest(file!, { host: lab.host, name: 'a', variables: {}, folder: lab.workspace, secrets });

  expect(outcome.steps).toHaveLength(3);
  expect(JSON.stringify(outcome)).not.toContain(btoa(JSON.stringify({ key: secret })).slice(12, 20));
});
