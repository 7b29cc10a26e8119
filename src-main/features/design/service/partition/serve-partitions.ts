import type { LoadServer } from '#broker/cluster/load/index.ts';
import type { AccountEditor } from '#features/target/service/account-editor.ts';
import type { Target } from '#features/target/service/target.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { Journal } from '#platform/workspace/journal.ts';
import { partition } from '../../contract/partition.ts';
import { designError } from '../../model/errors.ts';
import type { PartitionTrial } from '../../model/partition/trial.ts';
import { TrialAssets } from './trial-assets.ts';
import { TrialRun } from './trial-run.ts';

interface PartitionOptions {
  lab: Target;
  extras: AccountEditor;
  /** Returns the addresses of the lab's client links, to which the workers connect. */
  servers(): LoadServer[];
  /** The entry file of a worker's process. */
  entry: string;
  journal: Journal;
}

/**
 * Serves partition trials, one at a time. A trial runs a partitioned subject in the lab, with workers that the user can
 * kill.
 */
export function servePartitions({ lab, extras, journal, servers, entry }: PartitionOptions): Served<typeof partition> {
  const value = new Cell<PartitionTrial | null>(null);
  let run: TrialRun | null = null;
  const last = (): TrialRun => {
    if (run === null) throw designError('trial-refused', { reason: 'No trial is running' });
    return run;
  };
  lab.beforeStop(async () => run?.finish('leave'));
  return serve(partition, {
    'partition.start': (input) => {
      lab.requireRunning();
      if (run !== null && run.value.at !== 'ended') {
        throw designError('trial-refused', { reason: 'A trial of partitions is already running' });
      }
      run = new TrialRun({
        input,
        entry,
        assets: new TrialAssets(lab, extras, input, journal),
        endpoint: { urls: servers().map(({ url }) => url), login: lab.run.logins.account },
        report: (when) => value.set(last().value, when),
      });
      value.set(run.value);
    },
    'partition.trial': () => value,
    'partition.kill': ({ member }) => last().kill(member),
    'partition.revive': ({ member }) => last().revive(member),
    'partition.finish': async () => {
      const finished = last();
      await finished.finish('await');
      return finished.value;
    },
  });
}
