import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { quoteFor, shellWord } from '#basics/text/shell-word.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { RaftGroup } from '#broker/cluster/raft/model/raft.ts';
import { until } from '#broker/testing/index.ts';
import { WINDOW_LINES } from '#features/settings/contract/window-failure.ts';
import { runQuietly } from '../console/run.ts';
import { SHELLS } from './shells.ts';

/*
 *   node scripts/package/try-packed.ts WINDOW JETLAB
 *
 * Starts a packed app in a workspace of its own. Its window must show a page with content. Then this script uses the
 * app's command line to wait for three nodes, pass a subject with `>` through each shell of the system, kill the leader
 * of a stream, publish to the new leader, and end the app. The exit code is 0 only if all of this works.
 */
const TIMEOUT = { withinMs: 180_000, everyMs: 500 };
const [window = '', jetlab = ''] = process.argv.slice(2).map((path) => (/[\\/]/.test(path) ? resolve(path) : path));
const workspace = mkdtempSync(join(tmpdir(), 'jetlab packed '));
// Allow more time for the window, because a CI runner without a graphics card is slow.
const env = { JETLAB_WINDOW_TIMEOUT: '120', ...process.env, JETLAB_WORKSPACE: workspace };
quoteFor(process.platform === 'win32' ? 'windows' : 'posix');

const app = spawn(window, { env, stdio: ['ignore', 'inherit', 'pipe'] });
let said = '';
app.stderr.setEncoding('utf8').on('data', (text: string) => {
  said += text;
  process.stderr.write(text);
});
process.once('exit', () => app.kill());
const ended = once(app, 'exit').then(([code, signal]) => (code ?? signal) as number | string);
const early = await Promise.race([tryApp().then(() => null), ended]);
if (early !== null) throw new Error(`The app ended before its trial was over, with ${early}.`);
await ask('down');
const code = await ended;
console.log(`The app ended with ${code}.`);
// After a failure the workspace is kept, with its logs.
if (code === 0) rmSync(workspace, { recursive: true, force: true, maxRetries: 5 });
process.exit(code === 0 ? 0 : 1);

async function tryApp(): Promise<void> {
  await seePage();
  const isReady = async () => (JSON.parse(await ask('status', '--json')) as LabSnapshot).phase === 'ready';
  await until('the lab is ready', isReady, TIMEOUT);
  console.log(await ask('status'));
  await tryShells();
  await killLeader();
}

/**
 * Waits for the app to print that its window is shown. It does so only when the window is visible and the page has
 * drawn a frame with text.
 */
async function seePage(): Promise<void> {
  const isReport = (line: string) => line.includes(WINDOW_LINES.shown) || line.includes(WINDOW_LINES.gaveUp);
  const report = await until('the app reports on its window', () => said.split('\n').slice(0, -1).find(isReport), {
    ...TIMEOUT,
    lastSeen: () => said,
  });
  if (!report.includes(WINDOW_LINES.shown)) throw new Error(`The window has no page. ${report}`);
  console.log(report);
}

/**
 * Checks that a subject with `>` arrives intact in every shell. A shell that takes the `>` for a redirection would cut
 * the subject short and create a file.
 */
async function tryShells(): Promise<void> {
  const cwd = join(workspace, 'typed here');
  mkdirSync(cwd);
  for (const [name, run] of Object.entries(SHELLS)) {
    const subject = `${name}.>`;
    const rest = `stream add ${name} --subjects ${shellWord(subject)} --max-age 30d`;
    const { code: exit, output } = await run(jetlab, rest, { env, cwd });
    if (exit !== 0) throw new Error(`In ${name}, jetlab ${rest} ended with ${exit}:\n${output}`);
    const [files, info] = [readdirSync(cwd), await ask('streams', '--json')];
    if (files.length > 0 || !info.includes(JSON.stringify(subject))) {
      throw new Error(
        `In ${name}, jetlab ${rest} wrote the files [${files.join(', ')}] and left these streams:\n${info}`,
      );
    }
    console.log(`In ${name}, the subject ${subject} arrives whole.`);
  }
}

async function killLeader(): Promise<void> {
  await ask('stream', 'add', 'TRIAL', '--subjects', 'trial');
  const killed = await leaderOtherThan(null);
  await ask('fault', 'add', 'node.kill', killed);
  const next = await leaderOtherThan(killed);
  await until('the stream stores a message', () => ask('pub', 'trial', 'hello'), TIMEOUT);
  console.log(`Killed ${killed}, the leader of TRIAL. ${next} leads now and stores messages.`);
}

function leaderOtherThan(node: string | null): Promise<string> {
  const poll = async () => {
    const groups = JSON.parse(await ask('groups', '--json')) as RaftGroup[];
    return groups.find(({ id, leader }) => id === 'stream/TRIAL' && leader !== node)?.leader;
  };
  return until('TRIAL has a leader', poll, TIMEOUT);
}

/** @throws if the command fails */
async function ask(...args: string[]): Promise<string> {
  const { code: exit, output } = await runQuietly(jetlab, args, { env });
  if (exit !== 0) throw new Error(`jetlab ${args.join(' ')} ended with ${exit}:\n${output}`);
  return output;
}
