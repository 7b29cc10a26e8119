import { useEffect, useRef, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { checkSubject } from '#basics/subject/subject.ts';
import { describeMasked } from '#features/message/model/masked-secrets.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { percent } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { readPieces } from './file-pieces.ts';
import { readSequence } from './format.ts';
import { JobProgress } from './JobProgress.tsx';
import styles from './transfer.module.css';

interface ExportDialogProps {
  stream: string;
  onClose: () => void;
}

const FORMATS = [
  { id: 'ndjson', label: 'NDJSON' },
  { id: 'csv', label: 'CSV' },
] as const;

const ENDED_WITHOUT: ReadonlySet<string> = new Set(['cancelled', 'failed']);

/**
 * The dialog that exports a stream's messages to a file. A running export continues after the dialog is closed, and its
 * progress is shown again when the dialog is reopened.
 */
export function ExportDialog({ stream, onClose }: ExportDialogProps) {
  const host = useHost();
  const [format, setFormat] = useState<'ndjson' | 'csv'>('ndjson');
  const [subject, setSubject] = useState('');
  const [from, setFrom] = useState('');
  const [to, setTo] = useState('');
  const [withSecrets, setWithSecrets] = useState(false);
  /**
   * The id of the export job to show; `null` for none. The initial value `undefined` shows an export of this stream
   * that the user started before reopening the dialog, if there is one.
   */
  const [id, setId] = useState<string | null | undefined>();
  const [refusal, setRefusal] = useState<ErrorData | null>(null);
  const [saving, setSaving] = useState<number | null>(null);
  const job = useTopic('transfer.jobs', null)?.find((item) =>
    id === undefined ? item.kind === 'export' && item.stream === stream && !ENDED_WITHOUT.has(item.at) : item.id === id,
  );
  const masked = describeMasked(job?.masked ?? []);
  const leaving = useRef(new AbortController());
  useEffect(() => {
    const { current } = leaving;
    return () => current.abort();
  }, []);
  const range = { from: readSequence(from), to: readSequence(to) };
  const isSubjectWrong = subject !== '' && checkSubject(subject).length > 0;
  const isValid = range.from !== undefined && range.to !== undefined && !isSubjectWrong;
  /** Deletes the file of a finished export from the workspace. */
  const drop = () => {
    if (job?.at === 'done') void host.call('transfer.removeFile', { file: job.file }).catch(() => undefined);
  };
  const close = () => {
    drop();
    onClose();
  };
  /**
   * Wraps the setter of an export option. Changing the option then discards a finished export, so that the user can
   * start a new one. A running export is not affected.
   */
  const wish =
    <T,>(set: (value: T) => void) =>
    (value: T) => {
      set(value);
      if (job?.at === 'running') return;
      drop();
      setId(null);
    };
  const attempt = async (work: () => Promise<unknown>) => {
    setRefusal(null);
    try {
      await work();
    } catch (error) {
      setRefusal(toErrorData(error, 'transfer.export'));
    }
  };
  const start = () =>
    attempt(async () => {
      const asked = {
        stream,
        format,
        subject: subject === '' ? null : subject,
        from: range.from ?? null,
        to: range.to ?? null,
        withSecrets,
      };
      setId((await host.call('transfer.export', asked)).id);
    });
  const save = () =>
    attempt(async () => {
      if (!job) return;
      setSaving(0);
      try {
        const pieces = readPieces(host, job.file, { signal: leaving.current.signal, onProgress: setSaving });
        if (await saveFile(job.file, pieces)) close();
      } finally {
        setSaving(null);
      }
    });
  return (
    <Dialog
      onClose={close}
      title={`Export messages of ${stream}`}
      icon="download"
      leave="Close"
      footer={
        <>
          {job?.at === 'running' && (
            <Button
              size="lg"
              icon="stop"
              onPress={() => void attempt(() => host.call('transfer.cancel', { id: job.id }))}
            >
              Cancel export
            </Button>
          )}
          {job?.at === 'done' ? (
            <Button size="lg" variant="primary" icon="download" busy={saving !== null} onPress={() => void save()}>
              {saving === null ? 'Save file' : `Saving, ${percent(saving * 100)}`}
            </Button>
          ) : (
            <Button
              size="lg"
              variant="primary"
              isDisabled={!isValid || job?.at === 'running'}
              onPress={() => void start()}
            >
              Export
            </Button>
          )}
        </>
      }
    >
      <Field
        label="Format"
        help={
          format === 'ndjson'
            ? 'One line per message, with subject, headers, time and exact payload. You can import this file again.'
            : 'For spreadsheets. Headers are JSON, and binary payloads are base64. You cannot import this file again.'
        }
      >
        {() => <Segmented label="Format" options={FORMATS} value={format} onChange={wish(setFormat)} />}
      </Field>
      <Field label="Subject" error={isSubjectWrong ? 'This is not a valid subject.' : null}>
        {(ids) => <Input {...ids} mono placeholder="all subjects" value={subject} onChange={wish(setSubject)} />}
      </Field>
      <div className={styles.pair}>
        <Field label="From sequence" error={range.from === undefined ? 'Enter a whole number, 1 or higher.' : null}>
          {(ids) => (
            <Input {...ids} mono inputMode="numeric" placeholder="first" value={from} onChange={wish(setFrom)} />
          )}
        </Field>
        <Field label="To sequence" error={range.to === undefined ? 'Enter a whole number, 1 or higher.' : null}>
          {(ids) => <Input {...ids} mono inputMode="numeric" placeholder="last" value={to} onChange={wish(setTo)} />}
        </Field>
      </div>
      {job && <JobProgress job={job} />}
      {masked !== null && <p role="status">{masked}</p>}
      {(withSecrets || masked !== null) && (
        <Checkbox isOn={withSecrets} onChange={wish(setWithSecrets)}>
          Keep the values of secrets
        </Checkbox>
      )}
      {refusal && <ErrorNote error={refusal} />}
    </Dialog>
  );
}
