import type { SearchState } from '#features/message/model/message.ts';
import { useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Meter } from '#renderer/ui/Meter.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import styles from '../messages.module.css';

interface SearchProgressProps {
  state: SearchState;
  /** How many of the messages found have left the stream since. */
  gone?: number;
  /** The stream's last sequence now. Absent for a search of all streams. */
  lastSeq?: number;
}

/** The search's progress and result count, with Stop and Resume. */
export function SearchProgress({ state, gone = 0, lastSeq }: SearchProgressProps) {
  const stop = useCall('message.stopSearch');
  const resume = useCall('message.resumeSearch');
  const { id, scanned, total, found, rows, unjudged, perSecond } = state;
  const isRunning = state.at === 'running';
  const words = `${count(scanned)} of ${count(state.at === 'done' && lastSeq === undefined ? scanned : Math.max(total, scanned))} searched`;
  return (
    <div className={styles.progress}>
      <Meter label="Messages searched" share={total === 0 || state.at === 'done' ? 1 : scanned / total} text={words} />
      <div className="line wrap">
        <span role="status">
          {words}, {counted(found, 'message')} found
          {isRunning && perSecond > 0 && `, ${count(perSecond)} msg/s`}
          {gone > 0 && `, ${count(gone)} of them deleted since`}
          {endOf(state, lastSeq)}
        </span>
        <span className="grow" />
        {isRunning && (
          <Button size="sm" icon="stop" busy={stop.isBusy} onPress={() => void stop.call({ id })}>
            Stop
          </Button>
        )}
        {(state.at === 'stopped' || state.at === 'failed') && (
          <Button size="sm" icon="play" busy={resume.isBusy} onPress={() => void resume.call({ id })}>
            Resume
          </Button>
        )}
      </div>
      {state.problem && (
        <Note kind="down" title="The search was interrupted">
          {state.problem} Press Resume to continue{lastSeq !== undefined && ` from sequence ${count(state.nextSeq)}`}.
        </Note>
      )}
      {state.skipped.length > 0 && (
        <Note kind="late" title="Not searched">
          {state.skipped.join(' ')}
        </Note>
      )}
      {state.remarks.length > 0 && <span className={styles.caption}>{state.remarks.join(' ')}</span>}
      {found > rows.length && !isRunning && (
        <Note kind="late">
          The list shows the first {count(rows.length)} of {count(found)} messages. Add conditions to see the others.
        </Note>
      )}
      {unjudged > 0 && (
        <span className={styles.caption}>
          Jetlab skipped {counted(unjudged, 'payload')}: not JSON, or larger than 4 MB
        </span>
      )}
    </div>
  );
}

function endOf({ at, nextSeq }: SearchState, lastSeq: number | undefined): string {
  if (at === 'stopped') return lastSeq === undefined ? '. Stopped.' : `. Stopped before sequence ${count(nextSeq)}.`;
  if (at !== 'done') return '';
  if (lastSeq === undefined) return '.';
  return nextSeq > lastSeq ? '. Jetlab searched the whole stream.' : '. Newer messages came after the search.';
}
