import type { ErrorData } from '#basics/errors/errors.ts';
import { PHASE_LABELS, repeatedText } from '#features/rollout/model/rename/format.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { currentTarget } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Meter } from '#renderer/ui/Meter.tsx';
import { Panel } from '#renderer/ui/Panel.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { length } from '#renderer/ui/times.ts';
import styles from './namespace.module.css';

const MESSAGES = 50_000;

/**
 * Rehearses a subject rename in the lab, on empty copies of the streams and under load, to show that it loses no
 * message.
 */
export function RehearsalPanel({ from, to }: { from: string; to: string }) {
  const value = useTopic('rehearsal.value', null);
  const start = useCall('rehearsal.start');
  const stop = useCall('rehearsal.stop');
  const error = start.error ?? stop.error;
  const isRunning = value?.at === 'running';
  const shown = value && value.at !== 'idle' && value.from === from && value.to === to ? value : null;
  return (
    <Panel
      title="Rehearsal"
      end={
        isRunning ? (
          <Button size="sm" icon="stop" busy={stop.isBusy} onPress={() => void stop.call(null)}>
            Stop
          </Button>
        ) : (
          <Button
            size="sm"
            icon="play"
            busy={start.isBusy}
            onPress={() => void start.call({ from, to, site: currentTarget(), messages: MESSAGES })}
          >
            Rehearse with {count(MESSAGES)} messages
          </Button>
        )
      }
    >
      <div className="stack">
        {error && <ErrorNote error={error} />}
        {!shown && (
          <p className="text-2 fs-12">
            Jetlab creates empty copies of the streams in the lab, renames them there while clients publish and
            subscribe, and counts every message.
          </p>
        )}
        {shown?.at === 'running' && <Progress acked={shown.acked} wanted={shown.wanted} />}
        {shown?.error && <ErrorNote error={shown.error as ErrorData} />}
        {shown && shown.lost !== null && (
          <p role="status" className={shown.lost === 0 ? 'text-ok' : 'text-down'}>
            Lost {count(shown.lost)} of {counted(shown.acked, 'acked message')}.
          </p>
        )}
        {shown && shown.phases.length > 0 && (
          <p className="text-2 fs-12">
            {shown.phases.map(({ phase, tookMs }) => `${PHASE_LABELS[phase].title}: ${length(tookMs)}`).join(', ')}
          </p>
        )}
        {shown && shown.receivers.length > 0 && (
          <table className={styles.table}>
            <TableHead titles={['Receiver', 'Messages', 'Missed', 'Twice']} figures={[1, 2, 3]} />
            <tbody>
              {shown.receivers.map((receiver) => (
                <tr key={receiver.name}>
                  <th scope="row">{receiver.name}</th>
                  <td className={`mono ${styles.figure}`}>{count(receiver.expected)}</td>
                  <td className={`mono ${styles.figure}`}>{count(receiver.missed)}</td>
                  <td className={`mono ${styles.figure}`}>{count(receiver.twice)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        )}
        {shown && shown.repeated > 0 && <p className="text-3 fs-12">{repeatedText(shown.repeated)}</p>}
      </div>
    </Panel>
  );
}

function Progress({ acked, wanted }: { acked: number; wanted: number }) {
  // The text says "at least", because the rehearsal keeps publishing beyond `wanted` until the rename's last phase has
  // ended.
  const words = `${counted(acked, 'acked message')} of at least ${count(wanted)}`;
  return (
    <>
      <Meter label="Acked messages" share={acked / wanted} text={words} />
      <p className="text-2 fs-12">{words}</p>
    </>
  );
}
