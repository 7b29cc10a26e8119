import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, mkdirSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { ErrorValue } from '#basics/errors/error-value.ts';
import { isJetlabError, JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { withLab } from '#cli/lab.ts';
import { AFTER_UP } from '#features/after-up.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { linkProject } from '#platform/workspace/project-folder.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';
import { watchBoot } from './boot-progress.ts';
import type { UpOptions } from './up-options.ts';

const POLL_MS = 50;
/** How long the background process may take to exit after its lab has failed to start. */
const EXIT_MS = 15_000;

/** Runs `jetlab up` in a background process. Connects to that process's host, and returns once the lab is ready. */
export async function upDetached(cli: Cli, options: UpOptions): Promise<void> {
  const interrupted = cli.interrupt.requested();
  const child = spawnSelf(cli, options);
  const failed = endOf(child);
  failed.catch(() => undefined);
  // Wait for the child to exit before failing: it holds the workspace's lock until then, so the user's next command
  // could be refused.
  const failAfterExit = async (error: unknown): Promise<never> => {
    await Promise.race([failed.catch(() => undefined), sleep(EXIT_MS, undefined, { ref: false })]);
    throw error;
  };
  const ready = untilOpen(cli, child)
    .then(() =>
      withLab(cli, async (lab) => {
        await Promise.race([watchBoot(cli, lab).catch(failAfterExit), failed]);
        for (const hook of AFTER_UP) await Promise.race([hook(cli, lab.host, options), failed]);
      }),
    )
    // A failing child process closes its socket before its error message arrives. So if the connection is lost, wait
    // for the child's own error.
    .catch((error: unknown) => (isNoContact(error) ? failed : Promise.reject(error)))
    .then(() => 'ready' as const);
  ready.catch(() => undefined);
  const result = await Promise.race([ready, failed, interrupted.then(() => 'interrupted' as const)]);
  if (result === 'interrupted') {
    child.kill('SIGTERM');
    process.exitCode = EXIT.interrupted;
  }
  child.disconnect();
  child.unref();
}

function isNoContact(error: unknown): boolean {
  return isJetlabError(error, 'host-disconnected') || isJetlabError(error, 'lab-not-running');
}

function spawnSelf(cli: Cli, options: UpOptions): ChildProcess {
  const { hostLog } = workspaceFiles(cli.workspaceDir);
  mkdirSync(cli.workspaceDir, { recursive: true, mode: 0o700 });
  if (cli.project !== null) linkProject(cli.workspaceDir, cli.project);
  const log = openSync(join(hostLog, '..', 'up.log'), 'w', 0o600);
  const flags = [
    ...(options.portBase === undefined ? [] : ['--port-base', String(options.portBase ?? 'auto')]),
    ...(options.ephemeral ? ['--ephemeral'] : []),
    ...(options.persistent ? ['--persistent'] : []),
  ];
  const child = spawn(process.execPath, [cli.install.self, 'up', '--workspace', cli.workspaceDir, ...flags], {
    detached: true,
    windowsHide: true,
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    stdio: ['ignore', log, log, 'ipc'],
  });
  closeSync(log);
  return child;
}

/** Rejects when the process exits, with the error that it reported. */
function endOf(child: ChildProcess): Promise<never> {
  let reported: JetlabError | null = null;
  child.on('message', (message) => {
    const error = ErrorValue.safeParse(message);
    if (error.success) reported = JetlabError.fromData(error.data as ErrorData);
  });
  return new Promise((_, reject) => {
    child.once('error', reject);
    child.once('close', (code, signal) => {
      const how = signal === null ? `exit code ${code}` : `signal ${signal}`;
      reject(reported ?? new Error(`the lab stopped before it was ready (${how}); read up.log in the workspace`));
    });
  });
}

/**
 * Waits until the child has written its run file, which tells commands how to reach it. A run file left by an earlier
 * process is ignored.
 */
async function untilOpen(cli: Cli, child: ChildProcess): Promise<void> {
  const { runFile } = workspaceFiles(cli.workspaceDir);
  while (readRunFile(runFile)?.pid !== child.pid) {
    if (child.exitCode !== null || child.signalCode !== null) return await new Promise(() => undefined);
    await sleep(POLL_MS);
  }
}
