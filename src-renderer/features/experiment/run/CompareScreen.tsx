import type { ExperimentRun, RunSummary } from '#broker/experiment/model/experiment.ts';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { scalesOf, type ChartScales } from '../chart/chart-view.ts';
import { RunCharts } from '../chart/RunCharts.tsx';
import { pathOfComparison } from '../lab-path.ts';
import { LabCrumb } from '../LabCrumb.tsx';
import { useRun, type RunState } from '../use-run.ts';
import { Waiting } from '../Waiting.tsx';
import styles from './CompareScreen.module.css';
import { VerdictText } from './EarlierRuns.tsx';
import { Figures } from './Figures.tsx';
import { runDetail } from './format.ts';

interface CompareScreenProps {
  /** Ids of the two runs. */
  left: string;
  right: string;
}

/** Two runs side by side with the same scales, for example R1 and R3 with the same fault. */
export function CompareScreen({ left, right }: CompareScreenProps) {
  const a = useRun(left);
  const b = useRun(right);
  const runs = useTopic('experiment.runs', null) ?? [];
  const here = [a, b].flatMap((state) => (state.at === 'here' ? [state.run] : []));
  const scales = scalesOf(here);
  return (
    <div className={styles.screen}>
      <ScreenBar title="Two runs side by side" crumb={<LabCrumb />} />
      <div className={styles.columns}>
        <Side
          state={a}
          runs={runs}
          scales={scales}
          label="Left run"
          onPick={(id) => navigate(pathOfComparison(id, right))}
        />
        <Side
          state={b}
          runs={runs}
          scales={scales}
          label="Right run"
          onPick={(id) => navigate(pathOfComparison(left, id))}
        />
      </div>
    </div>
  );
}

interface SideProps {
  state: RunState;
  runs: readonly RunSummary[];
  scales: ChartScales;
  label: string;
  onPick: (runId: string) => void;
}

function Side({ state, runs, scales, label, onPick }: SideProps) {
  if (state.at === 'waiting') return <Waiting what="the run" />;
  if (state.at === 'refused')
    return (
      <div className="padded">
        <ErrorNote error={state.error} />
      </div>
    );
  const { run } = state;
  return (
    <section className={styles.side} aria-label={label}>
      <header className={styles.head}>
        <Select label={label} value={run.runId} onChange={onPick} options={choices(runs, run)} />
        <VerdictText run={run} />
      </header>
      <p className={styles.detail}>
        {detailOf(run, runs)}. {run.verdict?.because}
      </p>
      <Figures figures={run.figures} />
      <RunCharts run={run} scales={scales} />
    </section>
  );
}

/** Returns the options of a run selector. They always include the selected `run`, even if it is not in `runs`. */
function choices(runs: readonly RunSummary[], run: ExperimentRun) {
  const listed = runs.map((run) => ({ id: run.runId, label: `Run ${run.number}, ${run.name}` }));
  return listed.some((item) => item.id === run.runId)
    ? listed
    : [{ id: run.runId, label: `Run ${run.number}, ${run.name}` }, ...listed];
}

function detailOf(run: ExperimentRun, runs: readonly RunSummary[]): string {
  const summary = runs.find((candidate) => candidate.runId === run.runId);
  const faults = [...new Set(run.bands.filter((band) => band.kind === 'fault').map((band) => band.title))];
  return runDetail(summary ?? { ...run, faults });
}
