import { describeMemoryLoss, type Stops } from '#features/stream/model/memory-loss.ts';
import { describeLostPositions, isDrained, losesSourcePositions } from '#features/stream/model/source-position.ts';
import type { Cli } from './cli.ts';
import { confirmLoss } from './confirm-loss.ts';
import { refreshLists, valueOf, type Lab } from './lab.ts';

/** A command that stops servers. */
interface Stop {
  /** The beginning of the warning: "Saving stops the lab". */
  cause: string;
  stops: Stops;
  /** The name that `--confirm` must repeat; `stop` unless given. */
  name?: string;
  /** A sentence to add to the warning. */
  note?: string;
}

/** The option `--confirm` of a command that calls `confirmStop` without a name. */
export const CONFIRM_STOP = [
  '--confirm <word>',
  'write stop, so that a terminal does not ask before streams in memory lose their messages',
] as const;

/**
 * Calls `confirmLoss` if stopping the servers would delete messages of memory streams. If the streams are moved
 * (`stops` is `move`), also warns about each stream that loses its position in its sources, and so will copy their
 * messages again.
 */
export async function confirmStop(lab: Lab, cli: Cli, stop: Stop, confirm: string | undefined): Promise<void> {
  if (cli.context !== null) return;
  const { cause, stops, name = 'stop', note } = stop;
  await refreshLists(lab, cli);
  const snapshot = await valueOf(lab, 'lab.snapshot', null);
  const streams = await valueOf(lab, 'stream.list', null);
  for (const drained of stops === 'move' ? streams.filter(isDrained) : []) {
    // Ignores the error, because the move itself reports a stream that does not answer.
    const stream = await lab.host.call('stream.get', { name: drained.name }).catch(() => null);
    if (stream !== null && losesSourcePositions(stream)) cli.out.remark(describeLostPositions(drained.name));
  }
  const loss = describeMemoryLoss(streams, snapshot, stops);
  if (loss !== null)
    await confirmLoss(cli, { name, effect: `${cause}, which ${loss}.${note ? ` ${note}` : ''}` }, confirm);
}
