import { isJetlabError } from '#basics/errors/errors.ts';
import { nodesStoppedBy, STOPS_REPLICAS } from '#broker/experiment/model/stopped-nodes.ts';
import type { Stops } from '#features/cluster/model/memory-loss.ts';
import { describeFileLoss } from '#features/stream/model/file-loss.ts';
import type { Cli } from './cli.ts';
import { requireLossConfirmed } from './confirm-loss.ts';
import { pollLab, valueOf, type Lab } from './lab.ts';

/** The option `--confirm` of a command that stops servers. */
export const CONFIRM_STOP = ['--confirm <word>', 'write stop, to go on although data in memory would be lost'] as const;

/**
 * Runs a command of the host that restarts servers. The host carries the streams in memory over, and refuses if it
 * cannot. With `--confirm`, this names the loss and calls it again.
 *
 * @param name the value of `--confirm`
 */
export async function restarting<T>(
  cli: Cli,
  confirm: string | undefined,
  call: (acceptsLoss: boolean) => Promise<T>,
  name = 'stop',
): Promise<T> {
  return call(false).catch((error: unknown) => {
    if (!isJetlabError(error, 'restart-loses-data')) throw error;
    requireLossConfirmed(cli, { name, effect: error.details.loss }, confirm);
    return call(true);
  });
}

/**
 * Refuses a command whose faults can empty a stream in memory, unless the user has given `--confirm stop`.
 *
 * @param cause the beginning of the reason: "The lesson can stop every replica of a stream"
 */
export async function confirmFaults(
  lab: Lab,
  cli: Cli,
  { cause, stops }: { cause: string; stops: Stops },
  confirm: string | undefined,
): Promise<void> {
  const loss = await lab.host.call('lab.memoryLoss', { stops });
  if (loss !== null) requireLossConfirmed(cli, { name: 'stop', effect: `${cause}, which ${loss}.` }, confirm);
}

/**
 * Like `confirmFaults`, for an experiment. Any `--confirm` counts, because an experiment that deletes stored data needs
 * its own name there.
 *
 * @param written the streams that get messages during the run
 */
export async function confirmExperiment(
  lab: Lab,
  cli: Cli,
  { text, confirm }: { text: string; confirm?: string | undefined },
  written: string[],
): Promise<void> {
  const stops = nodesStoppedBy(text);
  if (stops === null) return;
  const [inMemory] = await Promise.all([lab.host.call('lab.memoryLoss', { stops, written }), pollLab(lab, cli)]);
  const onDisk = describeFileLoss(text, await valueOf(lab, 'stream.list', null), written);
  const effect = [inMemory && `${STOPS_REPLICAS}, which ${inMemory}.`, onDisk].filter(Boolean).join(' ');
  if (effect !== '') requireLossConfirmed(cli, { name: confirm ?? 'stop', effect }, confirm);
}
