import type { ErrorData } from '#basics/errors/errors.ts';
import { copiedSum, describeCopied, type CopiedStream, type CopyJob } from '#features/connection/model/copy.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import styles from './ClusterList.module.css';

const WORDS = { running: 'Copied', done: 'Copied', failed: 'Failed after', cancelled: 'Cancelled after' };

/**
 * Shows the progress of a copy into the lab: the total copied, and anything that was not copied, with the reason. If a
 * whole account is copied, it also shows a result for each stream.
 */
export function CopyProgress({ job: { at, streams, error } }: { job: CopyJob }) {
  const sum = copiedSum(streams);
  const words = `${WORDS[at]} ${describeCopied(sum)}`;
  return (
    <>
      <Meter label="Progress" share={shareOf(streams)} text={words} tone={at === 'done' ? 'ok' : 'accent'} />
      <p className="text-2 fs-12 tabular" role={at === 'running' ? undefined : 'status'}>
        {words}
      </p>
      {error && <ErrorNote error={error as ErrorData} />}
      <ul className={styles.list} aria-label="Streams">
        {streams
          .filter(({ problems }) => streams.length > 1 || problems.length > 0)
          .map((stream) => (
            <li key={stream.stream} className="fs-12">
              <b>
                <SafeText text={stream.stream} />
              </b>{' '}
              <span className="text-2">{wordsOf(stream)}</span>
              {stream.problems.map((problem, index) => (
                <p key={index} className="text-2">
                  <SafeText text={problem} />
                </p>
              ))}
            </li>
          ))}
      </ul>
    </>
  );
}

function wordsOf(copied: CopiedStream): string {
  if (copied.at === 'waiting') return 'waits.';
  return copied.at === 'left-out' ? 'was left out.' : describeCopied(copied);
}

function shareOf(streams: readonly CopiedStream[]): number {
  const isOver = ({ at }: CopiedStream) => at === 'done' || at === 'left-out';
  const done = streams.map((stream) => (isOver(stream) ? 1 : stream.copied / Math.max(1, stream.messages)));
  return done.reduce((sum, share) => sum + share, 0) / Math.max(1, streams.length);
}
