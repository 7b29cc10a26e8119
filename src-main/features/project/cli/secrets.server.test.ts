import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { assistantOf } from '#features/assistant/cli/testing/assistant.ts';

const SECRET = 'tok-"5f3a9c1e7b2d4086';
const PART = '5f3a9c1e7b2d4086';

const lab = forAllTests(async () => {
  vi.stubEnv('API_TOKEN', SECRET);
  const made = await CliLab.single('--ephemeral').finally(() => vi.unstubAllEnvs());
  await made.json('stream', 'add', 'ORDERS', '--subjects', 'orders.>');
  await made.json('kv', 'add', 'config');
  const folder = join(made.workspace, 'requests');
  mkdirSync(folder, { recursive: true });
  for (const [name, subject] of [
    ['order', 'orders.new'],
    ['key', '$KV.config.token'],
  ]) {
    const fields = `headers: { Authorization: '{{secret.API_TOKEN}}' }\nbody: { token: '{{secret.API_TOKEN}}', id: 7 }`;
    writeFileSync(
      join(folder, `${name}.yaml`),
      `jetlab: request\nname: ${name}\nsubject: ${subject}\nhow: jetstream\n${fields}\n`,
    );
  }
  expect(await made.run('request', 'run', folder)).toMatchObject({ code: 0 });
  return made;
});

test.for([
  'messages ORDERS --export ndjson',
  'messages ORDERS --export csv',
  'kv export config',
  'kv export config --format env',
])('jetlab %s masks a known secret and says so, unless it gets --with-secrets', async (line) => {
  const masked = await lab.run(...line.split(' '));
  const whole = await lab.run(...line.split(' '), '--with-secrets');

  expect(masked).toMatchObject({
    code: 0,
    out: expect.stringContaining('*****'),
    err: expect.stringContaining('API_TOKEN'),
  });
  expect(masked.out).not.toContain(PART);
  expect(whole.out).toContain(PART);
});

test('an import of a masked export keeps the secret', async () => {
  const file = join(lab.workspace, 'masked.ndjson');
  await lab.run('kv', 'export', 'config', '-o', file);

  expect(await lab.run('kv', 'import', 'config', file)).toMatchObject({ code: 1 });

  expect((await lab.run('kv', 'get', 'config', 'token')).out).toContain(PART);
});

test('an export masks a secret that only its own shell knows', async () => {
  const request = "jetlab: request\nsubject: orders.new\nbody: '{{secret.LATER}}'\n";
  writeFileSync(join(lab.workspace, 'requests/later.yaml'), request);
  await lab.json('pub', 'orders.new', 'only-this-shell');

  const { out } = await lab.shell('LATER=only-this-shell jetlab messages ORDERS --export ndjson');

  expect(out).toContain('*'.repeat(15));
  expect(out).not.toContain('only-this-shell');
});

test('an assistant reads messages and keys without a known secret', async () => {
  await using assistant = await assistantOf(lab);

  for (const [tool, input] of [
    ['read_messages', { stream: 'ORDERS' }],
    ['read_messages', { stream: 'ORDERS', seq: 1 }],
    ['read_value', { bucket: 'config', key: 'token' }],
  ] as const) {
    const answer = JSON.stringify(await assistant.call(tool, input));

    expect(answer).toContain('•••');
    expect(answer).not.toContain(PART);
  }
});
