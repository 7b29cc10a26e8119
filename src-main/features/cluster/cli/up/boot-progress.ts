import { JetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, type Lab } from '#cli/lab.ts';
import type { Host } from '#features/contracts.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { readRunFile } from '#platform/workspace/run-file.ts';
import { clientUrls } from '../../model/client-urls.ts';
import { BootReport, runningLine, stepLine } from '../format-boot.ts';
import { formatMoved } from '../format-status.ts';
import { addressLines } from '../open-addresses.ts';
import { otherSites } from '../other-sites.ts';

const REMIND_MS = 1_500;
/** Time limit for a start of the lab. It is long, because the first start downloads nats-server. */
const READY_MS = 600_000;

/** Prints each boot step when it ends, and from time to time what the running step is waiting for. */
export class BootProgress {
  readonly #cli: Cli;
  readonly #report = new BootReport();
  #remindedAt = performance.now();

  constructor(cli: Cli) {
    this.#cli = cli;
  }

  take(lab: LabSnapshot): void {
    const { ended, running } = this.#report.take(lab.boot, lab.startedAt);
    for (const step of ended) this.#cli.out.item({ step }, (style) => stepLine(step, style));
    if (ended.length > 0) this.#remindedAt = performance.now();
    if (!running || performance.now() - this.#remindedAt < REMIND_MS) return;
    this.#remindedAt = performance.now();
    this.#cli.out.item({ step: running }, (style) => runningLine(running, style));
  }
}

/**
 * Prints that the lab is ready, or that it is running with an unhealthy node. Also prints the lab's addresses and the
 * notices from its start.
 *
 * @param isRepeated whether the lab was already running. The notices about moved ports, interrupted operations and
 * ended processes are then left out
 */
export async function printReady(
  cli: Cli,
  lab: LabSnapshot,
  { host, pid }: { host: Host; pid: number },
  isRepeated = false,
): Promise<void> {
  const listeners = await host.call('listener.addresses', null);
  const urls = clientUrls(lab);
  const nodes = lab.nodes.map(({ name, ports }) => ({
    name,
    url: `nats://127.0.0.1:${ports.client}`,
    monitorUrl: `http://127.0.0.1:${ports.monitor}`,
  }));
  const notices = lab.notices
    .filter(({ id }) => id !== 'ports-moved' && !(isRepeated && /^(?:interrupted-|leftovers-ended)/.test(id)))
    .map(({ text }) => text);
  cli.out.item(
    {
      ready: {
        ...(isUnhealthy(lab) && { phase: lab.phase }),
        urls,
        ...(listeners.length > 0 && { listeners }),
        nodes,
        workspace: cli.workspaceDir,
        pid,
        notices,
      },
    },
    (style) => {
      const moved = isRepeated ? '' : formatMoved(lab.ports);
      const title = isUnhealthy(lab) ? 'The lab runs, but it is not ready.' : 'The lab is ready.';
      const ready = [
        '',
        style.strong(title),
        ...urls,
        ...otherSites(lab),
        ...addressLines(listeners),
        ...(moved ? [moved] : []),
      ];
      return [...ready, ...notices.flatMap((text) => ['', style.late(text)])];
    },
  );
}

/** Whether the lab has finished starting although a node is not ready. */
export function isUnhealthy({ phase, notices }: LabSnapshot): boolean {
  return phase === 'degraded' && notices.some(({ id }) => id === 'unhealthy');
}

/**
 * Prints the progress of a lab that starts in another process, until the lab is ready. If a node does not become ready,
 * the lab keeps running and the command exits with code 1.
 *
 * @throws the error with which the start failed
 */
export async function watchBoot(cli: Cli, lab: Lab, { printsSteps = true } = {}): Promise<void> {
  const progress = printsSteps ? new BootProgress(cli) : null;
  const snapshot = await waitFor(
    lab,
    'lab.snapshot',
    null,
    (value) => {
      progress?.take(value);
      return value.phase === 'ready' || value.phase === 'failed' || isUnhealthy(value);
    },
    { what: 'Starting the lab', withinMs: READY_MS, lastSeen: (value) => `the lab is ${value.phase}` },
  );
  if (snapshot.failure) throw JetlabError.fromData(snapshot.failure as ErrorData);
  const pid = readRunFile(workspaceFiles(cli.workspaceDir).runFile)?.pid ?? 0;
  await printReady(cli, snapshot, { host: lab.host, pid }, !printsSteps);
  if (isUnhealthy(snapshot)) process.exitCode = EXIT.refused;
}
