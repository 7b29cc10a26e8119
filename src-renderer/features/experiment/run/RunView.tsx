import { useRef } from 'react';
import type { ExperimentRun, RunSummary } from '#broker/experiment/model/experiment.ts';
import { ActionButton } from '#renderer/actions/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { useFocusBack } from '#renderer/ui/screen-focus.ts';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { RunCharts } from '../chart/RunCharts.tsx';
import { onEntry, startExperiment, stopExperiment } from '../experiment-actions.tsx';
import { LabCrumb } from '../LabCrumb.tsx';
import { EarlierRuns } from './EarlierRuns.tsx';
import { Figures } from './Figures.tsx';
import { runState } from './format.ts';
import { ReportButton } from './ReportButton.tsx';
import styles from './RunView.module.css';
import { StepList } from './StepList.tsx';
import { VerdictPanel } from './VerdictPanel.tsx';

interface RunViewProps {
  run: ExperimentRun;
  /** All runs, newest first. */
  runs: readonly RunSummary[];
}

/** Shows one run of an experiment, while it runs and afterwards: its steps, figures, charts and verdict. */
export function RunView({ run, runs }: RunViewProps) {
  const state = runState(run);
  return (
    <div className="fill-column">
      <ScreenBar title={run.name} crumb={<LabCrumb />} actions={<RunActions run={run} />}>
        <span role="status">
          <Chip kind={state.tone} icon={state.icon}>
            {state.text}
          </Chip>
        </span>
        <span className={styles.which}>
          run {run.number} · seed {run.seed}
        </span>
      </ScreenBar>
      <div className={styles.columns}>
        <section className={styles.steps} aria-label="Hypothesis and steps" tabIndex={0}>
          <div className={styles.hypothesis}>
            <h2>Hypothesis</h2>
            <p>{run.hypothesis}</p>
          </div>
          <StepList steps={run.steps} />
          <p className={styles.stream}>
            Stream <span className="mono">{run.stream.name}</span>, R{run.stream.replicas}, {run.stream.storage}. Jetlab
            creates it for this run and deletes it afterwards.
          </p>
        </section>
        <section className={styles.middle} aria-label="Measures">
          {run.failure && (
            <div className={styles.failure}>
              <Note kind="down" role="alert" title={run.failure.message}>
                {run.failure.help} {run.failure.cause}
              </Note>
            </div>
          )}
          <Figures figures={run.figures} />
          <RunCharts run={run} />
          <EarlierRuns name={run.name} shown={run} runs={runs} />
        </section>
        <VerdictPanel run={run} />
      </div>
    </div>
  );
}

/**
 * The buttons of an experiment run. While it is in progress, there is only Stop. Afterwards, the user can save its
 * report or run the experiment again.
 */
function RunActions({ run }: { run: ExperimentRun }) {
  const entry = useTopic('experiment.files', null)?.find((item) => item.name === run.name);
  if (run.at !== 'ended') return <StopButton />;
  return (
    <>
      {run.report && <ReportButton run={run} />}
      {entry && <ActionButton action={startExperiment} context={onEntry(entry)} words="label" variant="primary" />}
    </>
  );
}

/**
 * The button that stops the run. When the run ends, the button disappears, and the focus returns to the previously
 * focused control.
 */
function StopButton() {
  useFocusBack(useRef(null));
  return <ActionButton action={stopExperiment} context={null} words="label" />;
}
