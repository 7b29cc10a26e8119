import { useState, type KeyboardEvent } from 'react';
import { isJetlabError } from '#basics/errors/errors.ts';
import { nanosFromWire, parseDuration } from '#basics/text/duration.ts';
import type { KvBucketSummary } from '#features/kv/model/kv-bucket.ts';
import { subjectOfKey } from '#features/message/model/format-schema.ts';
import { ttlText } from '#features/message/model/ttl.ts';
import { matches, shownKeys } from '#renderer/actions/index.ts';
import { PayloadEditor, PayloadView } from '#renderer/features/message/payload/index.ts';
import { pointMark } from '#renderer/state/points.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Chip } from '#renderer/ui/Chip.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, count } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Keys } from '#renderer/ui/Kbd.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { Skeleton } from '#renderer/ui/Skeleton.tsx';
import { clock } from '#renderer/ui/times.ts';
import { describeSource, formatTtl } from '../format.ts';
import { ConflictDialog } from './ConflictDialog.tsx';
import { DiffPane } from './DiffPane.tsx';
import styles from './EntryPane.module.css';
import type { EntryState } from './use-entry.ts';

interface EntryPaneProps {
  summary: KvBucketSummary | undefined;
  bucket: string;
  keyName: string;
  entry: EntryState;
  /** The revision to compare with; `null` for none. */
  compareWith: number | null;
  onCompare: (revision: number | null) => void;
  revisions: readonly number[];
}

/**
 * Shows and edits the value of one key. By default, a write succeeds only if the key is still at the revision that was
 * read.
 */
export function EntryPane(props: EntryPaneProps) {
  const { summary, bucket, keyName, entry, compareWith, onCompare, revisions } = props;
  const [guarded, setGuarded] = useState(true);
  const [typedTtl, setTtl] = useState<string | null>(null);
  const [mode, setMode] = useState<'edit' | 'view'>('edit');
  const current = entry.base?.entry ?? null;
  const isGone = current !== null && current.operation !== 'put';
  const isReadOnly = summary?.config.mirror !== null && summary !== undefined;
  // Unless the user types a TTL, a new value gets the TTL of the old value. That TTL starts again with the new write.
  const keptTtl = current === null || isGone ? '' : ttlText(current.ttl);
  const ttl = typedTtl ?? keptTtl;
  const ttlProblem = problemOfTtl(ttl);
  const canPut =
    (entry.isEdited || current === null || isGone || ttl !== keptTtl) && ttlProblem === null && !isReadOnly;
  const put = () => void entry.put({ guarded, ttl }).then(() => setTtl(null));
  const onKeyDown = (event: KeyboardEvent) => {
    if (!matches(event.nativeEvent, 'Mod+S')) return;
    event.preventDefault();
    if (canPut && !entry.isBusy) put();
  };
  return (
    <section
      className={styles.pane}
      aria-label={`Value of ${keyName}`}
      onKeyDown={onKeyDown}
      {...pointMark('kv.value')}
    >
      <header className={styles.head}>
        <h2 className={cx('mono ellipsis', styles.key)} title={keyName}>
          {keyName}
        </h2>
        {current && (
          <>
            <Chip kind="plain" icon={null}>
              <span className="mono">rev {count(current.revision)}</span>
            </Chip>
            <span className={styles.facts}>
              {current.operation} {clock(current.time)}, {bytes(current.size)}
              {keptTtl && `, TTL ${keptTtl}`}
              {entry.isEdited && ', not saved'}
            </span>
          </>
        )}
        <span className="grow" />
        {current && !isGone && (
          <Segmented
            label="Edit or decode"
            size="sm"
            value={mode}
            onChange={setMode}
            options={[
              { id: 'edit', label: 'Edit' },
              { id: 'view', label: 'Decode' },
            ]}
          />
        )}
      </header>
      <Troubles entry={entry} keyName={keyName} isGone={isGone} isGuarded={guarded} />
      {entry.reading.at === 'loading' && (
        <div className="stack gap-10 padded">
          <Skeleton width="60%" />
          <Skeleton width="40%" />
          <Skeleton width="50%" />
        </div>
      )}
      {entry.reading.at === 'failed' && (
        <div className={styles.note}>
          <ErrorNote
            error={entry.reading.error}
            actions={
              <Button size="sm" onPress={() => void entry.reload()}>
                Reload
              </Button>
            }
          />
        </div>
      )}
      {entry.draft && (mode === 'edit' || isGone || current === null) && (
        <div className={styles.editor}>
          <PayloadEditor
            label={`Value of ${keyName}`}
            value={entry.draft}
            onChange={entry.edit}
            subject={subjectOfKey(bucket, keyName)}
          />
        </div>
      )}
      {entry.draft && mode === 'view' && current && !isGone && (
        <div className={styles.editor}>
          <PayloadView
            source={{ at: 'message', stream: `KV_${bucket}`, seq: current.revision }}
            label={`Value of ${keyName}`}
            title="Value"
            fileName={keyName.replaceAll(/[^\w.-]/g, '_')}
            scope={`bucket ${bucket}`}
            subject={subjectOfKey(bucket, keyName)}
          />
        </div>
      )}
      {entry.draft && compareWith !== null && (
        <DiffPane
          bucket={bucket}
          keyName={keyName}
          from={compareWith}
          draft={entry.draft}
          isEdited={entry.isEdited}
          revisions={revisions}
          onClose={() => onCompare(null)}
        />
      )}
      <footer className={styles.foot}>
        {isReadOnly ? (
          <span className={styles.facts}>
            This bucket is a mirror and read-only. Write to {summary.config.mirror} instead.
          </span>
        ) : (
          <>
            <Checkbox isOn={guarded} onChange={setGuarded}>
              {current === null
                ? 'Only if the key does not exist'
                : `Only if still at revision ${count(current.revision)}`}
            </Checkbox>
            <span className={cx(styles.facts, styles.why)}>
              {guarded
                ? 'If somebody else changes it first, you can compare both values.'
                : 'This overwrites changes by others.'}
            </span>
            {summary && summary.config.markerTtl > 0 && (
              <Input
                aria-label="Time to live of this value"
                title={ttlHelp(summary)}
                placeholder="TTL, e.g. 30s"
                mono
                value={ttl}
                onChange={setTtl}
                aria-invalid={ttlProblem !== null}
                className={styles.ttl}
              />
            )}
          </>
        )}
        <span className="grow" />
        {ttlProblem && <span className="text-down fs-11">{ttlProblem}</span>}
        <Button variant="quiet" isDisabled={!entry.isEdited} onPress={entry.discard}>
          Discard
        </Button>
        <Button variant="primary" busy={entry.isBusy} isDisabled={!canPut} onPress={put}>
          Put value
          <Keys keys={shownKeys('Mod+S')} />
        </Button>
      </footer>
      {entry.trouble?.at === 'conflict' && (
        <ConflictDialog
          keyName={keyName}
          conflict={entry.trouble}
          onPut={(value, revision) => void entry.putOver(value, revision)}
          onTakeTheirs={entry.discard}
          onClose={entry.clearTrouble}
        />
      )}
    </section>
  );
}

/** Notes above the value: which server served the read, changes by other clients, and the result of a write. */
function Troubles(props: { entry: EntryState; keyName: string; isGone: boolean; isGuarded: boolean }) {
  const { entry, keyName, isGone, isGuarded } = props;
  const { trouble, base } = entry;
  const source = base ? describeSource(base.source) : null;
  return (
    <>
      {source && (
        <p className={styles.source}>
          <Chip
            kind={source.isBehindPossible ? 'follower' : 'outline'}
            icon={source.isBehindPossible ? 'follower' : 'leader'}
          >
            {source.short}
          </Chip>
          <span>{source.long}</span>
        </p>
      )}
      {isGone && (
        <div className={styles.note}>
          <Note kind="plain" title={`${keyName} is ${base?.entry?.operation === 'expired' ? 'expired' : 'deleted'}`}>
            To restore the key, put a new value or choose one from the history.
          </Note>
        </div>
      )}
      {base && base.entry === null && (
        <div className={styles.note}>
          <Note kind="plain" title={`Key ${keyName} does not exist`}>
            Put a value to create it.
          </Note>
        </div>
      )}
      {entry.isOvertaken && (
        <div className={styles.note}>
          <Note
            kind="late"
            title={`Somebody else changed ${keyName} while you were editing`}
            actions={
              <Button size="sm" onPress={entry.discard}>
                Discard my changes
              </Button>
            }
          >
            {isGuarded
              ? 'Press “Put value” to compare and merge both values. Nothing is overwritten before that.'
              : '“Put value” overwrites that change at once, because the check of the revision is off.'}
          </Note>
        </div>
      )}
      {trouble?.at === 'refused' && (
        <div className={styles.note}>
          <ErrorNote error={trouble.error} />
        </div>
      )}
      {trouble?.at === 'unknown' && (
        <div className={styles.note}>
          <Note
            kind="late"
            title={trouble.error.message}
            role="alert"
            actions={
              <>
                <Button size="sm" busy={trouble.isAsking} onPress={() => void entry.findOut()}>
                  Check
                </Button>
                <Button size="sm" onPress={() => void entry.putAgain()}>
                  Send again
                </Button>
              </>
            }
          >
            Jetlab received no ack, so the value may or may not be stored. You can safely send it again: the server
            stores it only once.
          </Note>
        </div>
      )}
    </>
  );
}

function problemOfTtl(ttl: string): string | null {
  if (ttl.trim() === '') return null;
  try {
    return parseDuration(ttl) < 1e9 ? 'The TTL must be at least 1 s.' : null;
  } catch (error) {
    if (isJetlabError(error, 'invalid-config')) return `${error.details.reason}.`;
    throw error;
  }
}

function ttlHelp({ config }: KvBucketSummary): string {
  const minTtl = formatTtl(nanosFromWire(config.markerTtl));
  return config.history > 1
    ? `This bucket keeps a history, so the server uses at least ${minTtl}.`
    : `After the value expires, its marker stays for ${minTtl}.`;
}
