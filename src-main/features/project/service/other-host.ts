import { spawn } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { commandError } from '#basics/errors/command-errors.ts';
import { pollUntil } from '#basics/node/wait/index.ts';
import type { CoreEntries } from '#platform/workspace/entries.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile, type RunFile } from '#platform/workspace/run-file.ts';

const START_MS = 60_000;
const END_MS = 15_000;
const POLL_MS = 50;

/** The run file of the host of a workspace; `null` if none runs. */
export function runningHost(workspace: string): RunFile | null {
  const run = readRunFile(workspaceFiles(workspace).runFile);
  try {
    return run !== null && process.kill(run.pid, 0) ? run : null;
  } catch {
    return null;
  }
}

/**
 * Starts the web host of a workspace in the background, as `jetlab open --web` would. If a host already runs for it,
 * the new one only opens the browser and exits.
 *
 * @throws JetlabError `not-allowed` if no host answers
 */
export async function startWebHost(
  workspace: string,
  { entries, opensBrowser }: { entries: CoreEntries; opensBrowser: boolean },
): Promise<{ run: RunFile; end(): Promise<void> }> {
  const entry = join(dirname(entries.cli), entries.cli.endsWith('.ts') ? '../web/main.ts' : 'web.js');
  const logFile = join(workspace, 'up.log');
  mkdirSync(workspace, { recursive: true, mode: 0o700 });
  // Only this user may read the log, because the child prints its address, which contains the token.
  const log = openSync(logFile, 'w', 0o600);
  const child = spawn(process.execPath, [entry, '--workspace', workspace, ...(opensBrowser ? [] : ['--no-open'])], {
    detached: true,
    windowsHide: true,
    stdio: ['ignore', log, log],
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
  });
  closeSync(log);
  child.on('error', () => undefined).unref();
  const exited = new Promise((resolve) => child.once('close', resolve));
  const end = async (): Promise<void> => {
    child.ref();
    child.kill();
    await Promise.race([exited, delay(END_MS, null, { ref: false })]);
  };
  const hasExited = (): boolean => child.exitCode !== null || child.signalCode !== null;
  const polling = { timeoutMs: START_MS, everyMs: POLL_MS };
  const run = await pollUntil(
    () => runningHost(workspace),
    (found) => found !== null || hasExited(),
    polling,
  );
  if (run !== null) return { run, end };
  await end();
  throw commandError('not-allowed', { reason: `Jetlab did not start for ${workspace}`, wayOut: `Read ${logFile}.` });
}
