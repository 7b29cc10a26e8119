import type { ErrorData } from '#basics/errors/errors.ts';
import type { Transfer } from '#features/object/model/object.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { bytes, counted, percent } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { ShowInFolder } from '#renderer/ui/ShowInFolder.tsx';
import { lasting } from '#renderer/ui/times.ts';
import { formatEnd, formatProgress, shareOf, transferTitle } from './format-transfer.ts';
import { saveObject } from './object-menu.tsx';
import styles from './Transfers.module.css';
import { canRetry, dropQueued, sendAgain, useUploadQueue, type QueuedFile } from './upload-queue.ts';

interface TransfersProps {
  /** `null` shows the transfers of every bucket. */
  bucket: string | null;
  onShow: (bucket: string, name: string) => void;
}

const ICONS = { upload: 'upload', download: 'download', copy: 'copy', verify: 'check', export: 'folder' } as const;

/** Running and finished transfers of one bucket or all, and deleted objects that the user can still restore. */
export function Transfers({ bucket, onShow }: TransfersProps) {
  const host = useHost();
  const all = useTopic('object.transfers', null) ?? [];
  const isHere = (transfer: { bucket: string }) => bucket === null || transfer.bucket === bucket;
  const nameOf = (transfer: { bucket: string; name: string }) =>
    bucket === null ? `${transfer.name} in ${transfer.bucket}` : transfer.name;
  const removed = (useTopic('object.removed', null) ?? []).filter(isHere);
  const transfers = all.filter(isHere);
  const files = useUploadQueue((state) => state.files).filter(isHere);
  const queued = files.filter((file) => !file.transfer);
  const now = useNow(1_000);
  const running = transfers.filter((transfer) => transfer.endedAt === null);
  if (transfers.length === 0 && queued.length === 0 && removed.length === 0) return null;
  const rate = running.reduce((sum, item) => sum + item.bytesPerSecond, 0);
  const ended = transfers.filter((transfer) => transfer.endedAt !== null);
  return (
    <section className={styles.transfers} aria-label="Transfers">
      <header className={styles.head}>
        <h2>Transfers</h2>
        <span role="status">
          {running.length} running{queued.length > 0 && `, ${queued.length} waiting`}
        </span>
        {ended.length > 0 && (
          <Button
            size="sm"
            variant="quiet"
            onPress={() => {
              for (const file of files) if (file.transfer && file.error) dropQueued(file.id);
              for (const { id } of ended)
                void callOrToast('object.dismiss', host.call('object.dismiss', { transfer: id }));
            }}
          >
            Clear finished
          </Button>
        )}
        <span className="text-2 end mono">{rate > 0 && `${bytes(rate)}/s`}</span>
      </header>
      <ul className={styles.list}>
        {/* First, because Restore would be out of sight below many finished transfers. */}
        {removed.map((item) => (
          <li key={item.id} className={styles.row}>
            <Icon name="trash" size={14} />
            <SafeText text={nameOf(item)} className={styles.name} />
            <span className={styles.said}>
              deleted; you can restore it for {lasting(Math.max(0, item.until - now))}
            </span>
            <span />
            <span className={styles.buttons}>
              <Button
                size="sm"
                onPress={() => void callOrToast('object.undoRemove', host.call('object.undoRemove', { id: item.id }))}
              >
                Restore
              </Button>
              <Button
                size="sm"
                variant="quiet"
                onPress={() =>
                  void callOrToast('object.purgeRemoved', host.call('object.purgeRemoved', { id: item.id }))
                }
              >
                Delete now
              </Button>
            </span>
          </li>
        ))}
        {transfers.map((transfer) => (
          <TransferRow
            key={transfer.id}
            transfer={transfer}
            name={nameOf(transfer)}
            failedFile={files.find((file) => file.transfer === transfer.id && file.error !== null) ?? null}
            onShow={onShow}
          />
        ))}
        {queued.map((file) => (
          <li key={file.id} className={styles.row}>
            <Icon name={file.error ? 'error' : 'clock'} size={14} />
            <SafeText text={nameOf(file)} className={styles.name} />
            {file.error ? <ErrorNote error={file.error} /> : <Meter label={file.name} share={0} text="waiting" />}
            <span className={styles.figure}>{bytes(file.file.size)}</span>
            <span className={styles.end}>{file.error ? 'not started' : 'waiting'}</span>
            <span className={styles.buttons}>
              {canRetry(file) && (
                <IconButton
                  icon="restart"
                  label={`Retry upload of ${file.name}`}
                  size="sm"
                  onPress={() => sendAgain(host, file.id)}
                />
              )}
              <IconButton
                icon="close"
                label={`Remove ${file.name} from the list`}
                size="sm"
                onPress={() => dropQueued(file.id)}
              />
            </span>
          </li>
        ))}
      </ul>
    </section>
  );
}

interface TransferRowProps {
  transfer: Transfer;
  /** The name to show in the row. In a list of all buckets it includes the bucket. */
  name: string;
  /** The file of a failed upload, for a retry. */
  failedFile: QueuedFile | null;
  onShow: TransfersProps['onShow'];
}

function TransferRow({ transfer, name, failedFile, onShow }: TransferRowProps) {
  const host = useHost();
  const { id, kind, bucket, state, error, path, remarks, faults } = transfer;
  const call = (command: 'object.pause' | 'object.resume' | 'object.cancel' | 'object.dismiss') =>
    void callOrToast(command, host.call(command, { transfer: id }));
  const isOpen = state === 'running' || state === 'paused';
  const title = transferTitle(transfer);
  const putAway = () => {
    if (failedFile) dropQueued(failedFile.id);
    call('object.dismiss');
  };
  const again = () => {
    if (failedFile) sendAgain(host, failedFile.id);
    else void callOrToast('object.save', saveObject(host, bucket, transfer.name));
    call('object.dismiss');
  };
  return (
    <li className={cx(styles.row, state === 'failed' && styles.failed)} aria-label={title}>
      <Icon name={state === 'failed' ? 'error' : ICONS[kind]} size={14} />
      <button
        type="button"
        className={styles.name}
        onClick={() => onShow(bucket, transfer.name)}
        disabled={kind !== 'upload' || state !== 'done'}
      >
        <SafeText text={kind === 'verify' || kind === 'export' ? title : name} />
      </button>
      <Meter
        label={title}
        share={shareOf(transfer)}
        text={`${percent(shareOf(transfer))}, ${formatProgress(transfer)}`}
        tone={state === 'failed' || faults.length > 0 ? 'down' : state === 'done' ? 'ok' : 'accent'}
      />
      <span className={cx(styles.figure, 'mono')}>{formatProgress(transfer)}</span>
      <span className={cx(styles.end, 'mono')}>{formatEnd(transfer)}</span>
      <span className={styles.buttons}>
        {state === 'running' && (
          <IconButton icon="pause" label={`Pause ${title}`} size="sm" onPress={() => call('object.pause')} />
        )}
        {state === 'paused' && (
          <IconButton icon="play" label={`Resume ${title}`} size="sm" onPress={() => call('object.resume')} />
        )}
        {state === 'failed' && (failedFile ? canRetry(failedFile) : kind === 'download') && (
          <IconButton icon="restart" label={`Retry ${title}`} size="sm" onPress={again} />
        )}
        {isOpen ? (
          <IconButton icon="close" label={`Cancel ${title}`} size="sm" onPress={() => call('object.cancel')} />
        ) : (
          <IconButton icon="close" label={`Remove ${title} from the list`} size="sm" onPress={putAway} />
        )}
      </span>
      {(error || path || remarks.length > 0 || faults.length > 0) && (
        <div className={styles.more}>
          {error && <ErrorNote error={error as ErrorData} />}
          {path && state === 'done' && (
            <p>
              Saved to <span className="mono">{path}</span> <ShowInFolder path={path} />
              {transfer.digest ? ', digest verified' : ''}
            </p>
          )}
          {remarks.slice(0, 5).map((remark) => (
            <p key={remark}>{remark}</p>
          ))}
          {remarks.length > 5 && <p>{counted(remarks.length - 5, 'more note')}</p>}
          {faults.length > 0 && (
            <ul aria-label="Damaged objects">
              {faults.map((fault) => (
                <li key={fault.name}>
                  <SafeText text={fault.reason} />
                </li>
              ))}
            </ul>
          )}
        </div>
      )}
    </li>
  );
}
