import { visibleText } from '#basics/text/visible-text.ts';
import type { Caller, LogOverview } from '#broker/observe/call/model/call-log.ts';
import { describeLacks } from '#features/program/model/log-reach.ts';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { count } from '#renderer/ui/figures.ts';
import { clock } from '#renderer/ui/times.ts';
import { filterCalls, useCalls } from './calls-store.ts';
import styles from './ProgramsTab.module.css';

/** Below the list: how far back the log reaches, what it lacks, and what it folds. */
export function LogReach({ overview, programs }: { overview: LogOverview; programs: readonly Caller[] }) {
  const showsFolded = useCalls((view) => view.showsFolded);
  const lacks = visibleText(programs.flatMap(describeLacks).join(' '));
  return (
    <footer className={styles.reach}>
      <p className={lacks === '' ? undefined : styles.lacks}>{lacks || `All calls since ${clock(overview.since)}`}</p>
      <Checkbox isOn={showsFolded} onChange={(isOn) => filterCalls({ showsFolded: isOn })}>
        Inboxes, empty pulls and other steps <span className="text-3">{count(overview.folded)}</span>
      </Checkbox>
    </footer>
  );
}
