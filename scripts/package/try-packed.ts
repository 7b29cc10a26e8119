import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { LabSnapshot } from '#domain/lab/lab.ts';
import type { RaftGroup } from '#domain/lab/raft.ts';
import { until } from '../../broker/testing/index.ts';
import { runQuietly } from '../console/run.ts';

/*
 *   node scripts/package/try-packed.ts WINDOW JETLAB
 *
 * Starts a packed app in a workspace of its own. Its command line waits for three nodes, kills the leader of a stream,
 * publishes to the next one, and ends the app. The exit code is 0 only if all of this works.
 */
const PATIENCE = { withinMs: 180_000, everyMs: 500 };
const [window = '', jetlab = ''] = process.argv.slice(2).map((path) => (/[\\/]/.test(path) ? resolve(path) : path));
const workspace = mkdtempSync(join(tmpdir(), 'jetlab packed '));
const env = { ...process.env, JETLAB_WORKSPACE: workspace };

const app = spawn(window, { env, stdio: 'inherit' });
process.once('exit', () => app.kill());
const ended = once(app, 'exit').then(([code, signal]) => (code ?? signal) as number | string);
const early = await Promise.race([killLeader().then(() => null), ended]);
if (early !== null) throw new Error(`The app ended before its trial was over, with ${early}.`);
await ask('down');
const code = await ended;
console.log(`The app ended with ${code}.`);
// After a failure it stays, with the logs.
if (code === 0) rmSync(workspace, { recursive: true, force: true, maxRetries: 5 });
process.exit(code === 0 ? 0 : 1);

async function killLeader(): Promise<void> {
  const isReady = async () => (JSON.parse(await ask('status', '--json')) as LabSnapshot).phase === 'ready';
  await until('the lab is ready', isReady, PATIENCE);
  console.log(await ask('status'));
  await ask('stream', 'add', 'TRIAL', '--subjects', 'trial');
  const killed = await leaderOtherThan(null);
  await ask('fault', 'add', 'node.kill', killed);
  const next = await leaderOtherThan(killed);
  await until('the stream stores a message', () => ask('pub', 'trial', 'hello'), PATIENCE);
  console.log(`Killed ${killed}, the leader of TRIAL. ${next} leads now and stores messages.`);
}

function leaderOtherThan(node: string | null): Promise<string> {
  const look = async () => {
    const groups = JSON.parse(await ask('groups', '--json')) as RaftGroup[];
    return groups.find(({ id, leader }) => id === 'stream/TRIAL' && leader !== node)?.leader;
  };
  return until('TRIAL has a leader', look, PATIENCE);
}

/** @throws if the command fails */
async function ask(...args: string[]): Promise<string> {
  // On Windows the command is a script that only a shell can run.
  const shell = process.platform === 'win32';
  const { code: exit, output } = await runQuietly(shell ? `"${jetlab}"` : jetlab, args, { env, shell });
  if (exit !== 0) throw new Error(`jetlab ${args.join(' ')} ended with ${exit}:\n${output}`);
  return output;
}
