import { existsSync, globSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ASKED } from '#cli/testing/run-cli.ts';
import { cloneShop, ENTRY, EXAMPLE } from '#features/project/cli/testing/shop.ts';
import type { RunnerProgram } from '../model/runner.ts';

const TWO_NAMES = `
import { connect } from '@nats-io/transport-node';
const { NATS_URL: servers, NATS_USER: user, NATS_PASSWORD: pass, GREETING, JETLAB_INSTANCE } = process.env;
for (const name of ['listener', undefined]) await connect({ servers, user, pass, name });
console.log(GREETING, JETLAB_INSTANCE);
`;

async function shopWith(programs: string) {
  const clone = await cloneShop();
  const { shop, jetlab } = clone;
  mkdirSync(join(shop, 'node_modules'));
  symlinkSync(join(EXAMPLE, '../../../node_modules/@nats-io'), join(shop, 'node_modules/@nats-io'), 'junction');
  writeFileSync(join(shop, 'two.mjs'), TWO_NAMES);
  writeFileSync(join(shop, 'jetlab.yaml'), `${readFileSync(join(shop, 'jetlab.yaml'), 'utf8')}\n${programs}\n`);
  const list = async () => JSON.parse((await jetlab('programs', 'list', '--json')).out) as RunnerProgram[];
  const pids = async () => (await list()).flatMap(({ processes }) => processes.flatMap(({ pid }) => pid ?? []));
  return Object.assign(clone, { list, pids });
}

function isAlive(group: number): boolean {
  try {
    return process.kill(process.platform === 'win32' ? group : -group, 0);
  } catch {
    return false;
  }
}

test('up starts the programs with address and login, and their connections have their names', async () => {
  await using project = await shopWith(`logins: { mode: users, users: [{ name: web }] }
programs:
  two: { run: node two.mjs, instances: 2, user: web, env: { GREETING: 'hello \${NATS_USER}' } }
  broken: { run: node -e "throw new TypeError('no such thing')" }
  later: { run: node two.mjs, instances: 0 }
  lost: { run: node two.mjs, cwd: nowhere }`);
  const { jetlab, list, pids } = project;

  expect((await jetlab('up', '-d')).out).toContain('Started two × 2: node two.mjs\n');

  await until(
    'the greetings',
    async () =>
      /hello web 1/.test((await jetlab('logs', 'two')).out) && /hello web 2/.test((await jetlab('logs', 'two')).out),
    ASKED,
  );
  expect(JSON.parse((await jetlab('programs', '--json')).out)).toMatchObject([{ name: 'two', nodes: { length: 4 } }]);
  expect((await jetlab('programs')).out).toMatch(
    /broken has ended with exit code 1\.\n(.*\n)*? +TypeError: no such thing/,
  );
  await jetlab('programs', 'more', 'two');
  await jetlab('programs', 'restart', 'two');
  expect((await list()).map(({ state, processes }) => `${state} ${processes.length}`)).toEqual([
    'running 3',
    'ended 1',
    'stopped 0',
    'ended 1',
  ]);

  const before = await pids();
  expect((await jetlab('programs', 'mine', 'two')).out).toContain('NATS_USER=web\n');
  expect((await jetlab('up', '-d')).out).not.toContain('Started two');
  await until('no process is left', () => !before.some(isAlive));
  await jetlab('programs', 'start', 'two');
  const groups = await pids();
  await jetlab('down');
  await until('no process is left', () => !groups.some(isAlive));
});

test('the shop passes its request, gets an order again, is tried by name, and ends with a killed Jetlab', async () => {
  await using project = await shopWith(`programs:
  orders: { run: node orders.mjs }
  charging: { run: node worker.mjs }
  payments: { mock: mocks/payments.yaml }`);
  const { jetlab, list, pids } = project;
  await jetlab('up', '-d');
  const [runFile = ''] = globSync('**/run.json', { cwd: project.home });
  const { pid } = JSON.parse(readFileSync(join(project.home, runFile), 'utf8')) as { pid: number };
  await until('an order is paid', async () => (await jetlab('request', 'run')).code === 0, ASKED);

  const again = await jetlab('again', 'charging');

  expect(again.out).toMatch(/to charging alone(.*\n)+.*repeated by Jetlab(.*\n)+.*Charged 12.5/);
  const trace = await jetlab('trace', '--call', /--call (\d+)/.exec(again.out)?.[1] ?? '');
  expect(trace.out).not.toContain('reset');
  expect(trace.out).toMatch(/charging +delivery \d(.*\n)+.*charging +delivered again(.*\n)+.*payments\.charge/);

  await jetlab('access', 'mode', 'users');
  await until('they have the new login', async () => (await jetlab('request', 'run')).code === 0, ASKED);

  const tried = await jetlab('try', 'charging', '--only', 'crash', '--allow', 'twice,out-of-order');
  expect(tried.out).toContain('charging passed 2 of 2');
  await until('it runs again', async () => (await list()).every(({ state }) => state === 'running'), ASKED);

  const groups = await pids();
  process.kill(pid, 'SIGKILL');
  await until('no process is left', () => !groups.some(isAlive));
});

test('nothing runs for an assistant, a trial, or a field `programs` of an older file', async () => {
  await using project = await shopWith('programs: { mark: { run: mkdir ran } }');
  const { shop, start, jetlab } = project;
  const asAssistant = (...args: string[]) => start([ENTRY, ...args], { JETLAB_ACTOR: 'assistant' }).ended;

  await jetlab('try', '--', process.execPath, '-e', '0');
  expect(await asAssistant('up', '-d')).toMatchObject({ code: 0 });
  for (const args of [
    ['programs', 'start'],
    ['try', 'mark'],
  ])
    expect(await asAssistant(...args)).toMatchObject({ code: 1, err: expect.stringContaining('an assistant may not') });
  const text = readFileSync(join(shop, 'jetlab.yaml'), 'utf8');
  for (const own of ['[api, worker]', '{ api: node -v }', '{ api: { owner: shop } }']) {
    writeFileSync(join(shop, 'jetlab.yaml'), text.replace(/^programs:.*/m, `programs: ${own}`));
    expect(await jetlab('up', '-d', '--apply')).toMatchObject({ code: 0, out: expect.not.stringContaining('Started') });
  }

  expect(existsSync(join(shop, 'ran'))).toBe(false);
});
