import type { ErrorData } from '#basics/errors/errors.ts';
import { shellWord } from '#basics/text/shell-word.ts';
import { STOPS_NODE } from '#features/trial/model/node-stops.ts';
import { confirmStop } from '#renderer/actions/index.ts';
import { useCall, useHost, useTopic } from '#renderer/host/index.ts';
import { commandHere } from '#renderer/state/command-target.ts';
import { useWorld } from '#renderer/state/world.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Code } from '#renderer/ui/Code.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { TrialResult } from './TrialResult.tsx';

/**
 * Starts a trial, which puts a connected program through several situations like `jetlab try`, and shows its progress
 * and report. The trial continues when the dialog is closed.
 */
export function TrialDialog({ program, onClose }: { program: string; onClose: () => void }) {
  const latest = useTopic('trial.run', null);
  const run = latest?.program === program ? latest : null;
  const [start, stop] = [useCall('trial.start'), useCall('trial.stop')];
  const command = commandHere(useWorld(), `jetlab try --client ${shellWord(program)}`);
  const error = start.error ?? stop.error ?? (run?.at === 'failed' ? (run.error as ErrorData) : null);
  const host = useHost();
  const begin = () => confirmStop(host, { title: 'Start the trial', ...STOPS_NODE }, () => start.call({ program }));
  const isRunning = run?.at === 'running';
  return (
    <Dialog
      title={`Try ${program}`}
      icon="play"
      size={run?.at === 'done' ? 'xl' : 'lg'}
      onClose={onClose}
      leave="Close"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={start.isBusy || stop.isBusy}
          onPress={() => void (isRunning ? stop.call(null) : begin())}
        >
          {isRunning ? 'Stop the trial' : run === null ? 'Start the trial' : 'Try again'}
        </Button>
      }
    >
      {run === null && (
        <p>
          For about a minute, Jetlab loses messages and acks of this program, cuts its connection and kills a node. A
          worker that gets no messages gets some from Jetlab, and they stay in your streams.
        </p>
      )}
      {run?.at === 'running' && (
        <>
          <p role="status">{run.progress.doing}</p>
          <Meter
            label="Situations"
            share={run.progress.done / run.progress.total}
            text={`${run.progress.done} of ${run.progress.total}`}
          />
        </>
      )}
      {run?.at === 'done' && <TrialResult summary={run.summary} />}
      {error && <ErrorNote error={error} />}
      {command && <Code label="Command" text={command} />}
    </Dialog>
  );
}
