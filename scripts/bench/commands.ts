import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { CliLab } from '#cli/testing/run-cli.ts';
import { median } from './statistics.ts';

const JETLAB = join(import.meta.dirname, '../../bin/jetlab.mjs');

/** The commands that are used most, on a lab with a stream and a bucket. */
const COMMANDS = [
  ['--version'],
  ['--help'],
  ['status'],
  ['streams'],
  ['consumers'],
  ['events'],
  ['why', 'publish', 'orders.new'],
  ['pub', 'orders.new', 'hello'],
  ['kv', 'put', 'settings', 'theme', 'dark'],
  ['kv', 'get', 'settings', 'theme'],
];

/** Measures how long each CLI command takes, compared with an empty Node program. The two run alternately. */
export async function commands({ rounds }: { rounds: number }): Promise<object> {
  await using lab = await CliLab.up();
  await lab.run('stream', 'add', 'ORDERS', '--subjects', 'orders.>');
  await lab.run('kv', 'add', 'settings');
  const times = COMMANDS.map((args) => {
    const command = [JETLAB, '--workspace', lab.workspace, ...args];
    // A warm-up run fills the compile cache.
    timeOf(command);
    return {
      name: args.slice(0, args[0] === 'kv' ? 2 : 1).join(' '),
      command,
      empty: [] as number[],
      own: [] as number[],
    };
  });
  const mcp = { name: 'mcp, first call', empty: [] as number[], own: [] as number[] };
  await firstCallOf(lab.workspace);
  for (let round = 0; round < rounds; round++) {
    mcp.empty.push(timeOf(['-e', '0']));
    mcp.own.push(await firstCallOf(lab.workspace));
    for (const { command, empty, own } of times) {
      empty.push(timeOf(['-e', '0']));
      own.push(timeOf(command));
    }
  }
  const ratios = [...times, mcp].map(({ name, empty, own }) => [name, round2(median(own) / median(empty))] as const);
  return {
    rounds,
    emptyMs: Math.round(median(times.flatMap(({ empty }) => empty))),
    ratiosOfMedians: Object.fromEntries(ratios),
    largest: Math.max(...ratios.map(([, ratio]) => ratio)),
    wanted: 'each ≤ 2',
  };
}

/** Runs Node with these arguments, and returns the milliseconds until the process has exited. */
function timeOf(args: string[]): number {
  const startedAt = performance.now();
  const { status, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${args.join(' ')} ended with ${status}: ${stderr}`);
  return performance.now() - startedAt;
}

/** Returns the milliseconds from the start of `jetlab mcp` to its response to a call of the tool `status`. */
async function firstCallOf(workspace: string): Promise<number> {
  const startedAt = performance.now();
  const child = spawn(process.execPath, [JETLAB, '--workspace', workspace, 'mcp'], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const send = (message: object) => child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
  const params = { protocolVersion: '2025-11-25', capabilities: {}, clientInfo: { name: 'bench', version: '1' } };
  send({ id: 1, method: 'initialize', params });
  await lines.next();
  send({ method: 'notifications/initialized' });
  send({ id: 2, method: 'tools/call', params: { name: 'status', arguments: {} } });
  const answer = String((await lines.next()).value);
  const tookMs = performance.now() - startedAt;
  if (!answer.includes('"phase":"ready"')) throw new Error(`jetlab mcp answered: ${answer}`);
  child.stdin.end();
  await once(child, 'close');
  return tookMs;
}

function round2(value: number): number {
  return Number(value.toFixed(2));
}
