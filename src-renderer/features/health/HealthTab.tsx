import { keyOf, type HealthReport } from '#features/health/model/report.ts';
import { Unreadable } from '#renderer/actions/lab/index.ts';
import { useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { ago, clock, lasting } from '#renderer/ui/times.ts';
import { CheckList } from './CheckList.tsx';
import { FindingGroupRow } from './FindingGroupRow.tsx';
import { FindingRow } from './FindingRow.tsx';
import { describeCount, groupByCheck, splitBySnooze } from './health-view.ts';
import styles from './HealthTab.module.css';
import { Signals } from './Signals.tsx';
import { SnoozeList } from './SnoozeList.tsx';
import { useSnoozes } from './use-health.ts';

/**
 * A health report that is older than this is marked as out of date. The lab is polled at least every 5 s, other servers
 * less often.
 */
const FRESH_MS = { lab: 15_000, remote: 90_000 };
const JUST_NOW_MS = 10_000;
/** If a check has more findings than this, they are grouped into one row. */
const MAX_ALONE = 3;

/**
 * The Health tab. It lists the problems that the checks found, worst first, and shows figures that give early warning.
 */
export function HealthTab() {
  const report = useTopic('health.report', null);
  return (
    <div className="scrolls">
      <div className={styles.column}>{report ? <Report report={report} /> : report === null && <NoReport />}</div>
    </div>
  );
}

/** Shown until the servers have responded. */
function NoReport() {
  const phase = useTopic('lab.snapshot', null)?.phase;
  const target = useTopic('site.state', null);
  if (target?.kind !== 'remote' && phase !== 'ready' && phase !== 'degraded')
    return <Unreadable icon="monitor" what="Findings" phase={phase} />;
  // If the connection has a problem, show it. For example, the user may be logged in to the system account, which has
  // no streams.
  if (target?.kind === 'remote' && target.problem !== null) {
    return (
      <EmptyState icon="monitor" title={target.problem.message}>
        {target.problem.help}
      </EmptyState>
    );
  }
  return (
    <EmptyState icon="monitor" title="The servers have not answered yet">
      Findings appear here as soon as they tell their streams.
    </EmptyState>
  );
}

function Report({ report }: { report: HealthReport }) {
  const now = useNow(1_000);
  const target = useTopic('site.state', null);
  const snoozes = useSnoozes();
  const scope = useScopeText(report);
  const { active, snoozed } = splitBySnooze(report, snoozes, now);
  const groups = groupByCheck(active, report.checks);
  const age = now - report.at;
  const known = report.checks.filter(({ result }) => result !== 'unknown').length;
  const isComplete = known === report.checks.length;
  const isOld = age > FRESH_MS[target?.kind ?? 'lab'];
  return (
    <>
      {isOld && (
        <Note kind="late" title={`This is from ${clock(report.at)}, ${lasting(age)} ago`} role="status">
          No server has answered since. The findings can be out of date.
        </Note>
      )}
      <Signals isOld={isOld} />
      <section aria-labelledby="findings" className={styles.panel}>
        <header className={styles.head}>
          {/* Use `aria-live` without a status role, so that this stays a heading. */}
          <h2 id="findings" aria-live="polite">
            {active.length === 0 && isComplete && !isOld && snoozed.length === 0 && (
              <Icon name="check" className="text-ok" />
            )}
            {active.length > 0 ? describeCount(active) : known === 0 ? 'Nothing was checked' : 'No findings'}
          </h2>
          <span className="text-3 fs-12">
            {scope}, {age < JUST_NOW_MS ? 'just now' : ago(report.at, now)}
          </span>
        </header>
        {groups.length > 0 && (
          <ul>
            {groups.map((group, index) =>
              group.findings.length > MAX_ALONE ? (
                <FindingGroupRow key={group.key} group={group} now={now} />
              ) : (
                group.findings.map((finding, at) => (
                  <FindingRow
                    key={`${finding.account} ${keyOf(finding)}`}
                    finding={finding}
                    now={now}
                    isOpenAtFirst={index + at === 0}
                  />
                ))
              ),
            )}
          </ul>
        )}
      </section>
      {snoozed.length > 0 && <SnoozeList snoozes={snoozed} />}
      <CheckList checks={report.checks} />
    </>
  );
}

/** Describes what the health report covers, such as "24 checks of 3 nodes and 5 streams". */
function useScopeText({ checks }: HealthReport): string {
  const nodes = useTopic('lab.snapshot', null)?.nodes.length ?? 0;
  const streams = useTopic('stream.list', null)?.length ?? 0;
  const assets = [counted(nodes, 'node'), ...(streams > 0 ? [counted(streams, 'stream')] : [])].join(' and ');
  const unknown = checks.filter(({ result }) => result === 'unknown').length;
  const rest = unknown === 0 ? '' : `, ${count(unknown)} not checked`;
  return `${counted(checks.length, 'check')} of ${assets}${rest}`;
}
