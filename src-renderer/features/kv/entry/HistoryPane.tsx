import type { ErrorData } from '#basics/errors/errors.ts';
import type { KvBucketSummary } from '#features/kv/model/kv-bucket.ts';
import type { KvRevision } from '#features/kv/model/kv-entry.ts';
import { ShowTrace } from '#renderer/state/ShowTrace.tsx';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, count, counted } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { clock, dateAndClock } from '#renderer/ui/times.ts';
import { operationLabels } from '../format.ts';
import styles from './HistoryPane.module.css';

interface HistoryPaneProps {
  summary: KvBucketSummary | undefined;
  keyName: string;
  revisions: readonly KvRevision[] | null;
  error: ErrorData | null;
  isWhole: boolean;
  compareWith: number | null;
  onCompare: (revision: number) => void;
  isBusy: boolean;
  onRestore: (revision: number) => void;
  onDelete: () => void;
  onPurge: () => Promise<unknown>;
}

/** Lists a key's revisions. The user can choose a revision to compare with, or to restore. */
export function HistoryPane(props: HistoryPaneProps) {
  const { summary, keyName, revisions, error, isWhole, compareWith, onCompare } = props;
  const newest = revisions?.[0];
  const chosen = revisions?.find((revision) => revision.revision === compareWith) ?? null;
  const isReadOnly = summary !== undefined && summary.config.mirror !== null;
  const history = summary?.config.history ?? 1;
  return (
    <section className={styles.pane} aria-label={`History of ${keyName}`}>
      <header className={styles.head}>
        <h2>History</h2>
        <span className="text-3 fs-11">{revisions && `${revisions.length} of at most ${count(history)}`}</span>
        <span className="grow" />
        <span className="text-3 fs-11">Compare with</span>
      </header>
      {error && <ErrorNote error={error} />}
      <ol className={styles.list}>
        {revisions?.map((revision) => (
          <li key={revision.revision} className={cx(styles.revision, revision.operation !== 'put' && styles.marker)}>
            <label className={styles.entry}>
              <span className={cx(styles.point, revision === newest && styles.now)} aria-hidden="true" />
              <span className={styles.operation}>{operationLabels[revision.operation]}</span>
              <span className="mono">{count(revision.revision)}</span>
              <span className="mono text-3 fs-11" title={dateAndClock(revision.time)}>
                {clock(revision.time)}
              </span>
              <span className={cx('mono', styles.size)}>{bytes(revision.size)}</span>
              {revision === newest && <span className="text-3 fs-11">current</span>}
              <input
                type="radio"
                name="compare-with"
                aria-label={`Compare with revision ${revision.revision}`}
                checked={revision.revision === compareWith}
                onChange={() => onCompare(revision.revision)}
              />
            </label>
            {summary && (
              <ShowTrace
                start={{ stream: `KV_${summary.config.bucket}`, sequence: revision.revision }}
                iconLabel={`Show trace of revision ${revision.revision}`}
              />
            )}
          </li>
        ))}
      </ol>
      {!isWhole && <p className="text-3 fs-11">Jetlab does not show older revisions.</p>}
      <div className={styles.acts}>
        <Button
          size="sm"
          isDisabled={isReadOnly || chosen === null || chosen === newest || chosen.operation !== 'put' || props.isBusy}
          onPress={() => chosen && props.onRestore(chosen.revision)}
        >
          {chosen && chosen !== newest ? `Restore rev ${count(chosen.revision)}` : 'Restore'}
        </Button>
        <span className="grow" />
        <Button
          size="sm"
          isDisabled={isReadOnly || newest?.operation !== 'put' || props.isBusy}
          onPress={props.onDelete}
        >
          Delete
        </Button>
        <HoldButton
          size="sm"
          label="Purge"
          hint={`purge ${keyName}`}
          isDisabled={isReadOnly || newest === undefined || props.isBusy}
          onHeld={props.onPurge}
        />
      </div>
      <p className={styles.explain}>
        {history === 1
          ? '“Delete” removes the value, because this bucket keeps no history.'
          : '“Delete” hides the key but keeps its history.'}{' '}
        “Purge” removes all revisions of this key
        {revisions && revisions.length > 1 ? ` (${counted(revisions.length, 'message')})` : ''}.
      </p>
    </section>
  );
}
