import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ExperimentEntry, ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { nodesStoppedBy, STOPS_REPLICAS } from '#broker/experiment/model/stopped-nodes.ts';
import { confirmStop, defineAction, offer, type Offer } from '#renderer/actions/index.ts';
import { useDrafts } from '#renderer/features/files/drafts.ts';
import type { HostClient } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import type { World } from '#renderer/state/world.ts';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';
import { pathOfFile, pathOfRun, type OneFile } from './lab-path.ts';

/** The experiment file that an action runs. If the file has unsaved changes, the action runs the changed text. */
export type OnExperiment = Pick<ExperimentEntry, 'file' | 'from' | 'name' | 'destructive'> & {
  /** The number of problems that validation found in the experiment's text. An experiment with problems cannot run. */
  problems: number;
};

export function onEntry(entry: ExperimentEntry): OnExperiment {
  const { file, from, name, destructive } = entry;
  return { file, from, name, destructive, problems: draftOf(entry) === null ? entry.problems.length : 0 };
}

function draftOf(file: OneFile): string | null {
  return useDrafts.getState().drafts[pathOfFile(file)] ?? null;
}

function activeRunOf(world: World): ExperimentRun | null {
  const status = world.topic('experiment.status');
  return status?.at === 'run' && status.run.at !== 'ended' ? status.run : null;
}

export const startExperiment = defineAction<OnExperiment>({
  id: 'experiment.start',
  icon: 'play',
  kind: 'plain',
  label: 'Run',
  title: ({ name }) => `Run ${name}`,
  detail: ({ destructive }) => (destructive ? 'asks first: deletes stored data of whole nodes' : 'experiment'),
  cli: ({ file, from }) => `jetlab experiment run ${from === 'catalogue' ? file.replace(/\.yaml$/, '') : file}`,
  available({ problems }, world) {
    const activeRun = activeRunOf(world);
    if (activeRun) return `${activeRun.name} is running.`;
    if (problems > 0) return 'Correct the problems below the text first.';
    const fault = world.faults?.find((fault) => fault.endedAt === null);
    if (fault) return 'A fault is set. Clear it first.';
    return world.lab?.phase === 'ready' || 'All nodes must be up. Start them on the Cluster screen.';
  },
  async run(context, { host }) {
    const text = draftOf(context) ?? (await host.call('experiment.read', context)).text;
    if (!context.destructive) {
      const stops = nodesStoppedBy(text);
      if (stops === null) return start(host, text);
      return confirmStop(host, { title: `Run ${context.name}`, cause: STOPS_REPLICAS, stops }, () => start(host, text));
    }
    return openDialog((close) => (
      <ConfirmDialog
        title={`Run ${context.name}`}
        icon="play"
        word={context.name}
        confirmLabel="Run"
        onConfirm={(confirm) => start(host, text, confirm)}
        explain={(thrown) => toErrorData(thrown, 'experiment.start')}
        onClose={close}
      >
        <p>
          This experiment deletes the stored data of whole nodes. Your own streams on these nodes can lose messages too.
        </p>
      </ConfirmDialog>
    ));
  },
});

async function start(host: HostClient, text: string, confirm?: string): Promise<void> {
  const { runId } = await host.call('experiment.start', { text, confirm });
  navigate(pathOfRun(runId));
}

export const stopExperiment = defineAction({
  id: 'experiment.stop',
  icon: 'stop',
  kind: 'plain',
  label: 'Stop and restore',
  title: () => 'Stop the experiment and restore the cluster',
  detail: (_, world) => activeRunOf(world)?.name ?? '',
  available: (_, world) => activeRunOf(world) !== null || 'No experiment is running.',
  run: (_, { host }) => host.call('experiment.stop', null),
});

export const showRun = defineAction<{ runId: string; name: string }>({
  id: 'experiment.show',
  icon: 'lab',
  kind: 'plain',
  worksInPast: true,
  title: ({ name }) => `Show the run of ${name}`,
  run: ({ runId }) => navigate(pathOfRun(runId)),
});

/**
 * Returns the command palette's entries that stop or show the current run, and that start an experiment whose file has
 * no problems.
 */
export function experimentOffers(world: World): Offer[] {
  const activeRun = activeRunOf(world);
  return [
    ...offer(stopExperiment, null, world, { words: 'lab abort' }),
    ...(activeRun ? offer(showRun, { runId: activeRun.runId, name: activeRun.name }, world, { group: 'places' }) : []),
    ...(world.topic('experiment.files') ?? []).flatMap((entry) =>
      offer(startExperiment, onEntry(entry), world, {
        words: `experiment lab ${entry.file}`,
        onlyWhenSought: true,
      }),
    ),
  ];
}
