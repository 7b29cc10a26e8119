import { useState, type ReactNode } from 'react';
import type { ExperimentEntry, RunSummary } from '#broker/experiment/model/experiment.ts';
import { FileBrowser } from '#renderer/features/files/FileBrowser.tsx';
import { NoMatch } from '#renderer/features/files/NoMatch.tsx';
import { useTopic } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { ScreenBar } from '#renderer/ui/ScreenBar.tsx';
import { pathOfFile, pathOfRun, type OneFile } from '../lab-path.ts';
import { VerdictText } from '../run/EarlierRuns.tsx';
import { Waiting } from '../Waiting.tsx';
import { groupEntries, lastRunOf } from './entry-list.ts';
import { FileActions, FileDetail } from './FileDetail.tsx';
import styles from './FilesView.module.css';
import { NewExperimentButton } from './NewExperimentButton.tsx';

/** Lists the experiments that come with Jetlab and the user's own, and shows the one that is open. */
export function FilesView({ open, tabs }: { open: OneFile | null; tabs: ReactNode }) {
  const entries = useTopic('experiment.files', null);
  const runs = useTopic('experiment.runs', null) ?? [];
  const [filter, setFilter] = useState('');
  const groups = entries ? groupEntries(entries, filter) : [];
  const opened = entries && (entries.find((entry) => entry.file === open?.file && entry.from === open.from) ?? null);
  const shown = opened ?? (open === null ? (groups[0]?.entries[0] ?? null) : null);
  return (
    <div className={styles.screen}>
      <ScreenBar title="Learn" actions={shown && <FileActions entry={shown} entries={entries ?? []} />}>
        {tabs}
        <ActiveRunLink />
      </ScreenBar>
      {!entries ? (
        <Waiting what="the list of experiments" />
      ) : (
        <FileBrowser
          label="Experiments"
          groups={groups.map((group) => ({
            title: group.title,
            rows: group.entries.map((entry) => rowOf(entry, runs)),
          }))}
          open={shown ? pathOfFile(shown) : null}
          head={
            <>
              <div className={styles.filter}>
                <Input
                  type="search"
                  aria-label="Filter experiments by name or explanation"
                  placeholder="Filter"
                  icon="filter"
                  value={filter}
                  onChange={setFilter}
                />
                <NewExperimentButton entries={entries} />
              </div>
              {groups.length === 0 && filter !== '' && (
                <NoMatch kind="experiment" filter={filter} onClear={() => setFilter('')} />
              )}
            </>
          }
        >
          <Right entry={shown} entries={entries} runs={runs} />
        </FileBrowser>
      )}
    </div>
  );
}

function rowOf(entry: ExperimentEntry, runs: readonly RunSummary[]) {
  const last = lastRunOf(entry, runs);
  const state =
    entry.problems.length > 0 ? (
      <span className="inline gap-4 text-down">
        <Icon name="error" size={12} />
        problems
      </span>
    ) : (
      last && <VerdictText run={last} />
    );
  return { path: pathOfFile(entry), title: entry.name, state, below: entry.hypothesis || entry.file };
}

interface RightProps {
  entry: ExperimentEntry | null;
  entries: readonly ExperimentEntry[];
  runs: readonly RunSummary[];
}

function Right({ entry, entries, runs }: RightProps) {
  if (entry) return <FileDetail key={`${entry.from} ${entry.file}`} entry={entry} runs={runs} />;
  return (
    <div className="padded">
      {entries.length === 0 ? (
        <EmptyState
          icon="lab"
          title="No experiments"
          actions={<NewExperimentButton entries={entries} variant="primary" />}
        >
          An experiment is a file. It says what to publish, what to break, and what must stay true.
        </EmptyState>
      ) : (
        <EmptyState icon="lab" title="This file does not exist any more">
          It was removed or renamed. Choose another file from the list.
        </EmptyState>
      )}
    </div>
  );
}

/** A link to the run in progress. */
function ActiveRunLink() {
  const status = useTopic('experiment.status', null);
  if (status?.at !== 'run' || status.run.at === 'ended') return null;
  const { runId, name } = status.run;
  return (
    <Button size="sm" variant="quiet" icon="waiting-arc" onPress={() => navigate(pathOfRun(runId))}>
      {name} runs
    </Button>
  );
}
