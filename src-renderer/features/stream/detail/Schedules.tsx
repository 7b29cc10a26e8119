import { formatNext, type PendingSchedule } from '#features/message/model/pending-schedule.ts';
import { useCall, useFreshAnswer } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Panel } from '#renderer/ui/Panel.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { useConfirmation } from '#renderer/ui/use-confirmation.tsx';

const MAX_SHOWN = 20;
const REFRESH_MS = 5_000;
const LOSS_CLASSES = { critical: 'text-down', warning: 'text-late', info: 'text-2' };

const isLost = ({ loss }: PendingSchedule): boolean => loss?.severity === 'critical';

/**
 * Lists a stream's message schedules, each with the next time that it fires and a button to cancel it. `version`
 * changes with the stream's messages.
 */
export function Schedules({ stream, version }: { stream: string; version: string }) {
  const round = Math.floor(useNow(REFRESH_MS) / REFRESH_MS);
  const { answer, error } = useFreshAnswer('schedule.list', { stream }, `${round} ${version}`);
  const cancel = useCall('schedule.cancel');
  const { confirm, dialog } = useConfirmation();
  const ask = async (subject: string) => {
    const children = <p>The stream deletes the schedule. The messages that it has published stay.</p>;
    if (!(await confirm({ title: `Cancel ${subject}`, word: subject, confirmLabel: 'Delete the schedule', children })))
      return;
    await cancel.call({ stream, subject });
  };
  const { schedules = [], unread = 0 } = answer ?? {};
  // Put schedules that will not fire first, so that they are still shown when the list is truncated.
  const shown = schedules.toSorted((a, b) => Number(isLost(b)) - Number(isLost(a))).slice(0, MAX_SHOWN);
  const problem = cancel.error ?? error;
  return (
    <Panel title="Schedules" end={answer && counted(schedules.length, 'schedule')}>
      {problem && <ErrorNote error={problem} />}
      <ul className="grid gap-8" aria-label="Schedules">
        {shown.map((own) => (
          <li key={own.subject} className="line">
            <div className="grow breaks">
              <p className="mono">{own.subject}</p>
              <p className="text-2 fs-12">
                <span className="mono">{own.schedule}</span> to <span className="mono">{own.target}</span>, next:{' '}
                {formatNext(own, dateAndClock)}
              </p>
              {own.loss && (
                <p className={`${LOSS_CLASSES[own.loss.severity]} fs-12`}>
                  {own.loss.text} {own.loss.remedy}.
                </p>
              )}
            </div>
            <Button size="sm" aria-label={`Cancel ${own.subject}`} onPress={() => void ask(own.subject)}>
              Cancel
            </Button>
          </li>
        ))}
      </ul>
      {answer && schedules.length + unread === 0 && <p className="text-3">No message is scheduled.</p>}
      {(schedules.length > MAX_SHOWN || unread > 0) && (
        <p className="text-3 fs-12">
          {unread > 0 && `${counted(unread, 'subject')} not read. `}For more, use{' '}
          <code>jetlab schedule list {stream}</code>.
        </p>
      )}
      {dialog}
    </Panel>
  );
}
