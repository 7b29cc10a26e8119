import { useState } from 'react';
import type { OutputOf } from '#features/contracts.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { operationLabels } from '../format.ts';
import styles from './pictures.module.css';

type Tape = OutputOf<'kv.tape'>;

interface TapeDialogProps {
  bucket: string;
  keyName: string | null;
  onClose: () => void;
}

/** Shows the stream that backs a bucket, with the message that each put, delete and purge created. */
export function BucketStreamDialog({ bucket, keyName, onClose }: TapeDialogProps) {
  const [of, setOf] = useState<'all' | 'key'>(keyName === null ? 'all' : 'key');
  const key = of === 'key' ? keyName : null;
  const { answer: tape, error } = useAnswer('kv.tape', { bucket, ...(key === null ? {} : { key }), count: 30 });
  return (
    <Dialog onClose={onClose} title="Bucket as a stream" icon="book" size="lg" leave="Close">
      <p>
        <span className="mono">{bucket}</span> is the stream <span className="mono">KV_{bucket}</span> with the subjects{' '}
        <span className="mono">{tape?.subjects.join(' ') ?? `$KV.${bucket}.>`}</span>. Each key is a subject, and each
        put is a message. The message’s sequence is the key’s revision. {formatCount(tape)}
      </p>
      {keyName !== null && (
        <Segmented
          label="Messages of"
          size="sm"
          className={styles.choice}
          value={of}
          onChange={setOf}
          options={[
            { id: 'key', label: keyName },
            { id: 'all', label: 'the whole bucket' },
          ]}
        />
      )}
      {error && <ErrorNote error={error} />}
      {tape === null && !error && <Skeleton />}
      {tape && <Lane tape={tape} />}
      <dl className={styles.legend}>
        <div>
          <dt className={cx(styles.cell, styles.newest)}>12</dt>
          <dd>The newest message on its subject. A read returns this value.</dd>
        </div>
        <div>
          <dt className={styles.cell}>9</dt>
          <dd>An older revision in the history. When the history is full, the server removes the oldest.</dd>
        </div>
        <div>
          <dt className={cx(styles.cell, styles.marker)}>13</dt>
          <dd>A delete: a message that marks the key as deleted. Older revisions stay.</dd>
        </div>
        <div>
          <dt className={cx(styles.cell, styles.marker, styles.rollup)}>14</dt>
          <dd>A purge: a message that removes all older messages on its subject.</dd>
        </div>
        <div>
          <dt className={cx(styles.cell, styles.hole)}>5</dt>
          <dd>
            A sequence without a message: removed from the history, purged or expired. The server never uses a sequence
            again.
          </dd>
        </div>
      </dl>
    </Dialog>
  );
}

function formatCount(tape: Tape | null): string {
  if (tape === null || tape.messages.length === 0) return '';
  return `The stream has sequences ${count(tape.firstSeq)} to ${count(tape.lastSeq)}. You see the last ${tape.messages.length} messages.`;
}

/** Draws the messages of the bucket's stream by sequence, with the holes that deleted messages have left. */
function Lane({ tape }: { tape: Tape }) {
  const shown = tape.messages.flatMap((message, i) => {
    const before = tape.messages[i - 1]?.seq ?? message.seq - 1;
    const missing = message.seq - before - 1;
    return missing > 0 ? [{ hole: true as const, from: before + 1, to: message.seq - 1 }, message] : [message];
  });
  return (
    <ol className={styles.lane} tabIndex={0} aria-label="Messages by sequence">
      {shown.map((item) =>
        'hole' in item ? (
          <li key={`hole ${item.from}`} className={styles.row}>
            <span className={cx(styles.cell, styles.hole)}>{count(item.to - item.from + 1)}</span>
            <span className="text-3 fs-11">
              {item.from === item.to
                ? `sequence ${count(item.from)} is`
                : `sequences ${count(item.from)} to ${count(item.to)} are`}{' '}
              removed or belong to other keys
            </span>
          </li>
        ) : (
          <li key={item.seq} className={styles.row}>
            <span
              className={cx(
                styles.cell,
                item.isNewest && styles.newest,
                item.operation !== 'put' && styles.marker,
                item.rollup && styles.rollup,
              )}
            >
              {count(item.seq)}
            </span>
            <span className={styles.what}>{operationLabels[item.operation]}</span>
            <span className="mono ellipsis">{item.subject}</span>
            <span className={cx('text-3 fs-11', styles.end)}>
              {item.rollup ? 'removes older messages' : bytes(item.size)}
              {item.isNewest && ', newest'}
            </span>
          </li>
        ),
      )}
      {tape.messages.length === 0 && <li className="text-3 fs-11">The stream has no messages.</li>}
    </ol>
  );
}
