import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { startHost } from '#core/start-host.ts';
import { version } from '#core/version.ts';
import { AFTER_UP } from '#features/after-up.ts';
import type { Host } from '#features/contracts.ts';
import { eventLine } from '#features/event/cli/format.ts';
import { BootProgress, printReady } from './boot-progress.ts';
import { applyOptions, type UpOptions } from './up-options.ts';

/**
 * Runs the lab in this process until Ctrl C or `jetlab down`. Prints the progress of the start, then the timeline
 * events. A temporary lab prints only that it is ready, and also stops when `inputClosed` resolves.
 */
export async function upInForeground(
  cli: Cli,
  options: UpOptions,
  temporary: { firstPort: number | null; inputClosed: Promise<void> } | null = null,
): Promise<void> {
  cli.interrupt.endWithReader();
  const interrupted = Promise.race([cli.interrupt.requested(), ...(temporary ? [temporary.inputClosed] : [])]);
  // Only `up --detach` starts this process with an IPC channel. A detached process prints no events, because nothing
  // reads its output after the start.
  const isDetached = process.send !== undefined;
  const firstPort = temporary?.firstPort ?? Number(process.env['JETLAB_FIRST_PORT']);
  const running = await startHost({
    workspaceDir: cli.workspaceDir,
    project: temporary === null ? cli.project : null,
    cacheDir: cacheDir(process.env),
    entries: cli.install.entries,
    bundledDir: cli.install.bundledDir,
    hostKind: 'cli',
    version,
    startsLab: false,
    ...(options.quickElections && { elections: 'quick' }),
    ...(firstPort > 0 ? { firstPort } : {}),
    // Serve the window's files too, so that `jetlab open` can connect a window to this lab.
    rendererDir: cli.install.rendererDir,
    port: 0,
  });
  const host = running.core.hostFor(cli.actor);
  const ended = Promise.race([interrupted.then(() => 'interrupted' as const), running.core.shutdownAsked]);
  try {
    await applyOptions(host, options);
    const before = await Promise.race([ended.then(() => 'ended' as const), bringUp(cli, host, options)]);
    if (before === 'ended') {
      process.exitCode = EXIT.interrupted;
      return;
    }
    const stopTelling = isDetached || temporary ? null : describeEvents(cli, host);
    await ended;
    stopTelling?.();
  } finally {
    cli.out.remark('Stopping the lab.');
    await running.close();
  }
}

async function bringUp(cli: Cli, host: Host, options: UpOptions): Promise<'ready'> {
  const printsSteps = options.temporary !== true;
  const progress = printsSteps ? new BootProgress(cli) : null;
  let latest: LabSnapshot | null = null;
  const stop = host.watch('lab.snapshot', null, (lab) => {
    latest = lab;
    progress?.take(lab);
  });
  try {
    await host.call('lab.start', null);
  } finally {
    stop();
  }
  if (latest) await printReady(cli, latest, { host, pid: process.pid });
  // Skip the `AFTER_UP` hooks in a background lab. The parent, `up --detach`, runs them itself, so that it exits only
  // when they have finished.
  if (printsSteps && process.send === undefined) for (const hook of AFTER_UP) await hook(cli, host, options);
  if (!cli.out.isJson && process.send === undefined) cli.out.remark(['', 'Press Ctrl C to stop the lab.', '']);
  return 'ready';
}

/** Prints only new events. `jetlab events` has the earlier ones. */
function describeEvents(cli: Cli, host: Host): () => void {
  return host.follow('timeline.live', null, (batch, restarted) => {
    if (restarted) return;
    for (const event of batch.items) cli.out.item({ event }, (style) => eventLine(event, style));
  });
}
