import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { BalanceRow } from '../model/balance.ts';
import { leftovers, SHOP } from '../service/testing/played-lab.ts';

let lab: CliLab;
beforeAll(async () => void (lab = await CliLab.up()));
afterAll(() => lab[Symbol.asyncDispose]());

function play(text: string, ...args: string[]) {
  const file = join(lab.workspace, 'played.yaml');
  writeFileSync(file, text);
  return lab.start('design', 'play', file, ...args);
}

const untilClean = () =>
  until('nothing is left', () => leftovers(lab.workspace).length === 0, { lastSeen: () => leftovers(lab.workspace) });

test('it prints the balance, and ends with 10 when a loss-critical message is lost', async () => {
  const { code, out, err } = await play(SHOP, '--for', '3s', '--stop', 'shipping').ended();

  expect({ code, err }).toEqual({ code: 10, err: '' });
  expect(out).toMatch(/ s {2}Stopped shipping\.\n.* s {2}Started shipping\./);
  expect(out).toMatch(/orders\.\{region\}\.paid ! +ORDERS\/shipping +shipping +(\d+) +\1 /);
  expect(out).toContain('Cure: Let shipping read it through a consumer.');
  expect(out).toMatch(/\d+ loss-critical messages were lost\.\n$/);
});

test('stored subjects lose nothing with a stopped reader and a killed node, and the node runs again', async () => {
  const stored = SHOP.replace('[billing, shipping]', '[billing]');
  const { code, out, err } = await play(stored, '--for', '6s', '--stop', 'billing', '--kill', 'n2', '--json').ended();

  const answer = JSON.parse(out || '{}') as { balance: BalanceRow[]; events: { action: string }[] };
  expect({ code, err, answer }).toMatchObject({ code: 0, err: '', answer: { verdict: 'held', unchecked: [] } });
  expect(answer.events.map(({ action }) => action).toSorted()).toEqual(['kill', 'start', 'start-node', 'stop']);
  expect(answer.balance.filter((row) => row.isCritical).map(({ lost }) => lost)).toEqual([0, 0]);
  await untilClean();
});

test('it gives no verdict if nothing was sent, and refuses wrong names and designs with errors', async () => {
  const silent = 'version: 1\nname: silent\nsubjects:\n  - { subject: a.b, subscribers: [reader] }\n';
  expect(await play(silent, '--for', '300ms').ended()).toMatchObject({
    code: 12,
    out: expect.stringContaining('No verdict'),
  });
  const refused = async (text: string, ...args: string[]) => {
    const { code, err } = await play(text, ...args).ended();
    return `${code} ${err}`;
  };
  expect(await refused(SHOP, '--stop', 'nobody')).toMatch(/^1 .*has no service nobody/);
  expect(await refused(SHOP, '--kill', 'n9')).toMatch(/^1 .*no running node n9/);
  expect(await refused(SHOP.replace('[orders.>]', '[other.>]'))).toMatch(/^1 .*shop has errors/);
  const twice = SHOP.replace('placeholders:\n', 'placeholders:\n  - { name: region, type: string }\n');
  expect(await refused(twice)).toMatch(/^1 .*region is listed twice/);
});

test('Ctrl C, a killed command and a killed Jetlab leave nothing behind', async () => {
  const interrupted = play(SHOP, '--for', '10m');
  await interrupted.waitForOutput('is playing');
  interrupted.interrupt();
  expect(await interrupted.ended()).toMatchObject({ code: 130, out: expect.stringContaining('No verdict') });
  await untilClean();

  // Kill the command while n2 is down. The host must start n2 again, or it cannot remove Play's account.
  const killed = play(SHOP, '--for', '15s', '--kill', 'n2');
  await killed.waitForOutput('Killed n2');
  killed.child.kill('SIGKILL');
  await untilClean();

  await lab.run('down');
  const host = lab.start('up');
  await host.waitForOutput('The lab is ready.');
  const orphan = play(SHOP, '--for', '10m');
  await orphan.waitForOutput('is playing');
  host.child.kill('SIGKILL');
  expect((await orphan.ended()).code).toBe(4);
  expect(leftovers(lab.workspace)).not.toEqual([]);
  expect(await lab.run('up', '--detach')).toMatchObject({ code: 0 });
  await untilClean();
});

const fan = (first: number, second: number) => `version: 1
name: fan
services:
  - { name: a, handles: [{ input: x.one, publishes: [{ subject: x.two, count: ${first} }] }] }
  - { name: b, handles: [{ input: x.two, publishes: [{ subject: x.three, count: ${second} }] }] }
subjects:
  - { subject: x.one, publishers: [src], subscribers: [a], rate: 5000, durability: loss-tolerant }
  - { subject: x.two, publishers: [a], subscribers: [b], durability: loss-tolerant }
  - { subject: x.three, publishers: [b], subscribers: [c], durability: loss-tolerant }
`;

test('it refuses a design that multiplies beyond its limit, and ends in time with one below it', async () => {
  const refused = await play(fan(10_000, 10_000), '--for', '3s').ended();
  expect(refused).toMatchObject({ code: 1, out: '', err: expect.stringContaining('x.one causes 100,010,000 more') });

  const { out } = await play(fan(100, 100), '--for', '1s', '--json').ended();
  expect(JSON.parse(out)).toMatchObject({ failure: null, scaledDown: { text: expect.stringContaining('5,000') } });
  await untilClean();
});
