import { useState } from 'react';
import { wasInterrupted, type Applied } from '#features/rollout/model/applied.ts';
import { useTopic } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { EmptyState } from '#renderer/ui/EmptyState.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Panel } from '#renderer/ui/Panel.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { ApplyReportView } from '../compare/ApplyReportView.tsx';
import styles from './namespace.module.css';
import { TakeBackDialog } from './TakeBackDialog.tsx';

const OUTCOMES: Record<Applied['report']['outcome'], string> = {
  'nothing-to-do': 'No changes',
  applied: 'Applied',
  refused: 'Refused',
  'rolled-back': 'Failed, and undone',
  half: 'Failed, partly undone',
};

/** Lists the designs and renames that were applied to these servers, newest first, and offers to undo them. */
export function HistoryTab() {
  const list = useTopic('applied.list', null);
  const [shown, setShown] = useState<string | null>(null);
  const entry = list?.find(({ id }) => id === shown);
  if (!list) return null;
  if (list.length === 0) {
    return (
      <div className="alone">
        <EmptyState icon="clock" title="Nothing was applied yet">
          Jetlab keeps each apply of a design and each phase of a rename with its result. You can take them back here.
        </EmptyState>
      </div>
    );
  }
  return (
    <>
      {entry && <ApplyReportView report={entry.report} onClose={() => setShown(null)} />}
      <Panel title="History" end={counted(list.length, 'apply', 'applies')}>
        <table className={styles.table}>
          <TableHead titles={['Time', 'What', 'By', 'Result', 'Steps']} hasActions />
          <tbody>
            {list.map(({ id, at, title, by, report, takenBackAt }) => (
              <tr key={id}>
                <td className="mono">{dateAndClock(at)}</td>
                <th scope="row">{title}</th>
                <td>{by === 'cli' ? 'command line' : by === 'assistant' ? by : 'window'}</td>
                <td>{takenBackAt === null ? formatOutcome(report) : `Taken back ${dateAndClock(takenBackAt)}`}</td>
                <td className={styles.quiet}>
                  <Button size="sm" variant="quiet" onPress={() => setShown(id)}>
                    {counted(report.steps.length, 'step')}
                  </Button>
                </td>
                <td className={styles.end}>
                  {takenBackAt === null && report.outcome !== 'rolled-back' && (
                    <Button
                      size="sm"
                      icon="restart"
                      onPress={() => openDialog((close) => <TakeBackDialog id={id} title={title} onClose={close} />)}
                    >
                      Take back
                    </Button>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </Panel>
    </>
  );
}

function formatOutcome(report: Applied['report']): string {
  return wasInterrupted(report) ? 'Interrupted' : OUTCOMES[report.outcome];
}
