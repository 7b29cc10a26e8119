import { useState } from 'react';
import { formatWritten } from '#features/kv/model/format-written.ts';
import type { KvJob } from '#features/kv/model/kv-bulk.ts';
import { toastRefusal } from '#renderer/actions/toast-refusal.ts';
import { useHost, useTopic, type HostClient } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { count, counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Meter } from '#renderer/ui/Meter.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import { toast } from '#renderer/ui/toasts.ts';
import styles from './bulk.module.css';

/**
 * Lists the bulk write jobs of a bucket, or of all buckets if `bucket` is `null`. Each row shows how many keys the job
 * stored, how many were refused, and how many have no known result.
 */
export function JobList({ bucket }: { bucket: string | null }) {
  const jobs = useTopic('kv.jobs', null) ?? [];
  const [hidden, setHidden] = useState<ReadonlySet<string>>(new Set());
  const keyOf = (job: KvJob) => `${job.id} ${job.endedAt ?? ''}`;
  const shown = jobs.filter(
    (job) => (bucket === null || [job.bucket, job.from].includes(bucket)) && !hidden.has(keyOf(job)),
  );
  if (shown.length === 0) return null;
  return (
    <section className={styles.jobs} aria-label="Bulk writes">
      {shown.slice(0, 3).map((job) => (
        <JobRow key={job.id} job={job} onHide={() => setHidden((old) => new Set([...old, keyOf(job)]))} />
      ))}
    </section>
  );
}

/** A retry sends the same key with the same expected revision, so it would fail with these errors again. */
const FINAL = new Set(['key-illegal', 'revision-conflict']);

function JobRow({ job, onHide }: { job: KvJob; onHide: () => void }) {
  const host = useHost();
  const [isOpen, setOpen] = useState(false);
  const isOver = job.at === 'done' || job.at === 'cancelled';
  const settled = job.stored + job.skipped + job.failed + job.unknown;
  const unsettled = job.failed + job.unknown + job.untried;
  return (
    <div className={styles.job} role="group" aria-label={job.title}>
      <Icon name={isOver ? (unsettled > 0 ? 'warn' : 'check') : 'waiting-arc'} size={14} />
      <span className="rigid fw-medium">{job.title}</span>
      {!isOver && (
        <span className={styles.bar}>
          <Meter
            label={job.title}
            share={job.total === 0 ? 1 : settled / job.total}
            text={`${settled} of ${job.total}`}
          />
        </span>
      )}
      <span role="status">
        {formatWritten(job)}
        {job.skipped > 0 && `, ${count(job.skipped)} unchanged`}
        {job.failed > 0 && <span className="text-down">, {count(job.failed)} not stored</span>}
        {job.unknown > 0 && <span className="text-late">, {count(job.unknown)} without a result</span>}
        {job.untried > 0 && `, ${count(job.untried)} ${isOver ? 'not attempted' : 'remaining'}`}
      </span>
      <span className="text-3 fs-11 grow ellipsis">
        {job.waitingFor ?? (isOver ? '' : `${count(job.perSecond)} keys/s`)}
      </span>
      {(job.failed > 0 || job.unknown > 0) && (
        <Button size="sm" onPress={() => setOpen(true)}>
          Show {counted(job.failed + job.unknown, 'problem')}
        </Button>
      )}
      {!isOver && (
        <Button
          size="sm"
          isDisabled={job.at === 'cancelling'}
          onPress={() => void callOnJob(host, 'kv.cancelJob', job)}
        >
          Cancel
        </Button>
      )}
      {isOver && unsettled > job.failures.filter(({ code }) => FINAL.has(code)).length && (
        <Button size="sm" onPress={() => void callOnJob(host, 'kv.retryJob', job)}>
          Retry
        </Button>
      )}
      {isOver && job.undo !== null && (
        <Button size="sm" onPress={() => void undo(host, job)}>
          Undo
        </Button>
      )}
      {isOver && <IconButton icon="close" label={`Hide ${job.title}`} size="sm" onPress={onHide} />}
      {isOpen && <ProblemsDialog job={job} onClose={() => setOpen(false)} />}
    </div>
  );
}

function ProblemsDialog({ job, onClose }: { job: KvJob; onClose: () => void }) {
  return (
    <Dialog onClose={onClose} title={job.title} icon="warn" size="lg" leave="Close">
      {job.unknown > 0 && (
        <p>
          Jetlab received no ack for {counted(job.unknown, 'key')}, so they may or may not be stored. Press “Retry”:
          Jetlab asks the leader and stores only the missing ones.
        </p>
      )}
      <div className={styles.table} tabIndex={0} role="group" aria-label="Keys with problems">
        <table>
          <TableHead titles={['Key', 'Reason']} />
          <tbody>
            {job.failures.map(({ key, reason }) => (
              <tr key={key}>
                <td className="mono">{key}</td>
                <td>{reason}</td>
              </tr>
            ))}
            {job.unknownKeys.map((key) => (
              <tr key={key}>
                <td className="mono">{key}</td>
                <td>No ack received. The key may or may not be stored.</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Dialog>
  );
}

async function callOnJob(host: HostClient, name: 'kv.cancelJob' | 'kv.retryJob', job: KvJob): Promise<void> {
  try {
    await host.call(name, { job: job.id });
  } catch (thrown) {
    toastRefusal(thrown, name);
  }
}

async function undo(host: HostClient, job: KvJob): Promise<void> {
  try {
    const { restored, changedSince, notKept } = await host.call('kv.undo', { undo: job.undo ?? '' });
    const text = [
      changedSince.length > 0 &&
        `${counted(changedSince.length, 'key')} not restored, because somebody has changed them.`,
      notKept > 0 &&
        `${counted(notKept, 'key')} not restored: Jetlab keeps only 32 MB for undo. Look in the history of these keys.`,
    ];
    toast({
      tone: 'plain',
      icon: 'restart',
      title: `${counted(restored, 'key')} restored`,
      text: text.filter(Boolean).join(' '),
    });
  } catch (thrown) {
    toastRefusal(thrown, 'kv.undo');
  }
}
