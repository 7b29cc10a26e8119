import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { valueOf, withLab, type Lab } from '#cli/lab.ts';
import { AFTER_UP, BEFORE_UP } from '#features/after-up.ts';
import { isUnhealthy, watchBoot } from './boot-progress.ts';
import { applyOptions, type UpOptions } from './up-options.ts';

/**
 * Runs `jetlab up` with a host that was already started by a window or by an earlier `up`. Starts the lab if it is
 * stopped, and sets up the project in it, if there is one.
 *
 * @returns `false` if no host runs
 */
export async function upRunning(cli: Cli, options: UpOptions): Promise<boolean> {
  let isConnected = false;
  try {
    await withLab(cli, async (lab) => {
      isConnected = true;
      await start(cli, lab, options);
      for (const hook of AFTER_UP) await hook(cli, lab.host, options);
    });
    return true;
  } catch (error) {
    if (!isConnected && isJetlabError(error, 'lab-not-running')) return false;
    throw error;
  }
}

/**
 * Whether a host is running and its lab has failed. A lab that is off does not count: another `up` may be starting it.
 */
export async function hasFailedLab(cli: Cli): Promise<boolean> {
  const snapshot = await withLab(cli, (lab) => valueOf(lab, 'lab.snapshot', null)).catch(() => null);
  return snapshot?.phase === 'failed';
}

async function start(cli: Cli, lab: Lab, options: UpOptions): Promise<void> {
  const snapshot = await valueOf(lab, 'lab.snapshot', null);
  const { phase, nodes } = snapshot;
  if (phase === 'off' || phase === 'failed' || phase === 'stopping') {
    for (const check of BEFORE_UP) await check(cli);
    await applyOptions(lab.host, options);
  } else requireSame(snapshot, options);
  if (phase === 'degraded' || phase === 'no-quorum') {
    // Nodes that are down were stopped on purpose, so only report their states and do not start them.
    const states = nodes.flatMap(({ name, state }) => (state.at === 'ready' ? [] : [`${name} is ${state.at}`]));
    cli.out.remark(
      `The lab runs, but it is not ready${states.length > 0 ? `: ${states.join(', ')}` : ''}. See \`jetlab status\`.`,
    );
    if (isUnhealthy(snapshot)) process.exitCode = EXIT.refused;
    return;
  }
  // `lab.start` resolves when the lab is ready, even if a window has already begun the start.
  if (phase !== 'ready') await lab.host.call('lab.start', null);
  await watchBoot(cli, lab, { printsSteps: phase !== 'ready' });
}

/**
 * Refuses port and storage options that differ from those of the running lab, because such options take effect only
 * when the lab starts.
 */
function requireSame({ ports, persistence }: LabSnapshot, { portBase, ephemeral, persistent }: UpOptions): void {
  const differs =
    (typeof portBase === 'number' && portBase !== ports.base) ||
    (ephemeral === true && persistence !== 'ephemeral') ||
    (persistent === true && persistence !== 'persistent');
  if (!differs) return;
  throw commandError('not-allowed', {
    reason: 'the lab runs with other ports or another kind of storage',
    wayOut: 'Stop it with `jetlab down` first.',
  });
}
