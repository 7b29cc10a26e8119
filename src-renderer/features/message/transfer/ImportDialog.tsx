import { useEffect, useRef, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { TransferJob } from '#features/message/model/transfer.ts';
import { useHost, useTopic } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted, percent } from '#renderer/ui/figures.ts';
import { FileButton } from '#renderer/ui/FileButton.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import { uploadFile, uploadName } from './file-pieces.ts';
import { formatCounts } from './format.ts';
import { ImportReportView } from './ImportReportView.tsx';
import { JobProgress } from './JobProgress.tsx';

interface ImportDialogProps {
  stream: string;
  onClose: () => void;
}

/** Imports messages from a file, but first shows the result of a dry run. */
export function ImportDialog({ stream, onClose }: ImportDialogProps) {
  const host = useHost();
  const [file, setFile] = useState<string | null>(null);
  const [sent, setSent] = useState<number | null>(null);
  const [checkId, setCheckId] = useState<string | null>(null);
  const [importId, setImportId] = useState<string | null>(null);
  const [leaveOutActing, setLeaveOutActing] = useState(true);
  const [messageIds, setMessageIds] = useState(true);
  const [refusal, setRefusal] = useState<ErrorData | null>(null);
  const leaving = useRef(new AbortController());
  useEffect(() => {
    const { current } = leaving;
    return () => current.abort();
  }, []);
  const check = useTransferJob(checkId);
  const job = useTransferJob(importId);
  const running = [check, job].find((item) => item?.at === 'running');
  const attempt = async (work: () => Promise<unknown>) => {
    setRefusal(null);
    try {
      await work();
    } catch (error) {
      setRefusal(toErrorData(error, 'transfer.import'));
    }
  };
  // Cancels the dry run and removes the uploaded file. If an import is still running, the host waits for its end before
  // deleting the file.
  const forget = () => {
    if (check?.at === 'running') void host.call('transfer.cancel', { id: check.id }).catch(() => undefined);
    if (file !== null) void host.call('transfer.removeFile', { file }).catch(() => undefined);
  };
  const close = () => {
    forget();
    onClose();
  };
  const choose = (chosen: File) =>
    attempt(async () => {
      forget();
      const name = uploadName(chosen.name);
      setFile(null);
      setCheckId(null);
      setImportId(null);
      setSent(0);
      try {
        await uploadFile(host, chosen, { name, signal: leaving.current.signal, onProgress: setSent });
      } finally {
        setSent(null);
      }
      setFile(name);
      setCheckId((await host.call('transfer.check', { file: name, stream })).id);
    });
  const start = () =>
    attempt(async () => {
      if (file === null) return;
      setImportId((await host.call('transfer.import', { file, stream, leaveOutActing, messageIds })).id);
    });
  const report = check?.report ?? null;
  return (
    <Dialog
      onClose={close}
      size="lg"
      title={`Import messages into ${stream}`}
      icon="upload"
      leave="Close"
      footer={
        <>
          {running && (
            <Button
              size="lg"
              icon="stop"
              onPress={() => void attempt(() => host.call('transfer.cancel', { id: running.id }))}
            >
              Cancel import
            </Button>
          )}
          <Button
            size="lg"
            variant="primary"
            isDisabled={
              report === null || report.messages - report.notTaken === 0 || running !== undefined || job?.at === 'done'
            }
            onPress={() => void start()}
          >
            {report === null ? 'Import' : `Import ${counted(report.messages - report.notTaken, 'message')}`}
          </Button>
        </>
      }
    >
      <div className="line gap-12 fs-12">
        <FileButton
          icon="file"
          busy={sent !== null}
          accept=".ndjson,.jsonl,.json,.txt"
          onChoose={(chosen) => void choose(chosen)}
        >
          {sent === null ? 'Choose a file' : `Reading, ${percent(sent * 100)}`}
        </FileButton>
        {file === null ? (
          <span>An NDJSON file from a Jetlab export, or a JSON list of messages</span>
        ) : (
          <span className="mono">{file}</span>
        )}
      </div>
      {check && !job && <JobProgress job={check} />}
      {report && !job && <ImportReportView report={report} stream={stream} />}
      {report && !job && (
        <>
          <Switch isOn={leaveOutActing} onChange={setLeaveOutActing}>
            Remove headers that change how the server stores a message, such as expectations, rollups and TTL
          </Switch>
          <Switch isOn={messageIds} onChange={setMessageIds}>
            Add a message id to each message, so that a second import stores no duplicates
          </Switch>
        </>
      )}
      {job && <JobProgress job={job} />}
      {job?.counts && job.at !== 'running' && (
        <Note
          kind={job.counts.refused + job.counts.indeterminate > 0 || job.at !== 'done' ? 'late' : 'ok'}
          title={formatCounts(job.counts)}
          role="status"
        >
          {job.at === 'cancelled' && 'The stream keeps the messages that were already acked.'}
        </Note>
      )}
      {refusal && <ErrorNote error={refusal} />}
    </Dialog>
  );
}

/** Returns the current state of the import or export job with this id. */
function useTransferJob(id: string | null): TransferJob | undefined {
  return useTopic('transfer.jobs', null)?.find((job) => job.id === id);
}
