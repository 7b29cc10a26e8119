import type { ReactNode } from 'react';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import styles from '../ExperimentsScreen.module.css';
import { LIST_PATH } from '../lab-path.ts';
import { LabCrumb } from '../LabCrumb.tsx';
import { useRun } from '../use-run.ts';
import { Waiting } from '../Waiting.tsx';
import { RunView } from './RunView.tsx';

/** The screen of one run, at `/lab/run/ID`. */
export function RunScreen({ runId }: { runId: string }) {
  const state = useRun(runId);
  const runs = useTopic('experiment.runs', null) ?? [];
  if (state.at === 'here') return <RunView run={state.run} runs={runs} />;
  return (
    <PlainRoute title="Run">
      {state.at === 'waiting' ? (
        <Waiting what="the run" />
      ) : (
        <ErrorNote
          error={state.error}
          actions={
            <Button size="sm" onPress={() => navigate(LIST_PATH)}>
              Show all experiments
            </Button>
          }
        />
      )}
    </PlainRoute>
  );
}

/** The frame of the run's screen while there is no run to show, only a loading placeholder or an error. */
function PlainRoute({ title, children }: { title: string; children: ReactNode }) {
  return (
    <div className={styles.screen}>
      <ScreenBar title={title} crumb={<LabCrumb />} />
      <div className={styles.plain}>{children}</div>
    </div>
  );
}
