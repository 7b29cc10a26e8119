import { useState, type ReactNode } from 'react';
import type { RunSummary } from '#broker/experiment/model/experiment.ts';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { DataTable, figureColumn, type Column, type Sort } from '#renderer/ui/DataTable.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { count } from '#renderer/ui/figures.ts';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { dateAndClock, length } from '#renderer/ui/times.ts';
import { LIST_PATH, pathOfComparison, pathOfRun } from '../lab-path.ts';
import { VerdictText } from '../run/EarlierRuns.tsx';
import { formatLost, runDetail } from '../run/format.ts';
import { Waiting } from '../Waiting.tsx';
import styles from './FilesView.module.css';

const columns: readonly Column<RunSummary>[] = [
  {
    id: 'number',
    title: 'Run',
    width: '72px',
    isNumber: true,
    cell: (run) => run.number,
    compare: (a, b) => a.number - b.number,
  },
  {
    id: 'name',
    title: 'Experiment',
    width: 'minmax(180px, 2fr)',
    cell: (run) => <span className="ellipsis">{run.name}</span>,
    compare: (a, b) => a.name.localeCompare(b.name),
  },
  {
    id: 'detail',
    title: 'Setup',
    width: 'minmax(140px, 2fr)',
    cell: (run) => <span className="ellipsis">{runDetail(run)}</span>,
  },
  { id: 'verdict', title: 'Verdict', width: '120px', cell: (run) => <VerdictText run={run} /> },
  { id: 'acked', title: 'Acked', width: '96px', isNumber: true, cell: (run) => count(run.figures.acked) },
  { id: 'lost', title: 'Lost', width: '88px', isNumber: true, cell: (run) => formatLost(run.figures) },
  figureColumn('unavailable', 'Unavailable', '96px', (run) => run.figures.unavailableMs, length),
  { id: 'at', title: 'Started', width: '168px', isNumber: true, cell: (run) => dateAndClock(run.startedAt) },
];

/** A table of all experiment runs in this workspace. The user can open a run, or compare two. */
export function RunsView({ tabs }: { tabs: ReactNode }) {
  const runs = useTopic('experiment.runs', null);
  const [selected, setSelected] = useState<string | null>(null);
  const [sort, setSort] = useState<Sort>({ column: 'number', isDescending: true });
  const chosen = runs?.find((run) => run.runId === selected);
  return (
    <div className={styles.screen}>
      <ScreenBar title="Learn">{tabs}</ScreenBar>
      {!runs && <Waiting what="the list of runs" />}
      {runs?.length === 0 && (
        <div className="padded">
          <EmptyState
            icon="lab"
            title="No runs yet"
            actions={
              <Button variant="primary" onPress={() => navigate(LIST_PATH)}>
                Choose an experiment
              </Button>
            }
          >
            Run an experiment. Jetlab keeps its figures, verdict and report here.
          </EmptyState>
        </div>
      )}
      {runs && runs.length > 0 && (
        <DataTable
          label="Runs"
          columns={columns}
          rows={runs}
          keyOf={(run) => run.runId}
          selected={selected}
          onSelect={setSelected}
          onOpen={(runId) => navigate(pathOfRun(runId))}
          sort={sort}
          onSort={setSort}
          rowActions={(run) => {
            const other =
              chosen && chosen.runId !== run.runId ? chosen : runs.find((candidate) => candidate.runId !== run.runId);
            return (
              other && (
                <Button size="sm" variant="quiet" onPress={() => navigate(pathOfComparison(run.runId, other.runId))}>
                  Compare with run {other.number}
                </Button>
              )
            );
          }}
        />
      )}
    </div>
  );
}
