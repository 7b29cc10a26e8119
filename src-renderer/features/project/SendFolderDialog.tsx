import { useState } from 'react';
import type { OutputOf, ValueOf } from '#features/contracts.ts';
import { countExpectations, countRuns, notesOfRun } from '#features/project/model/request/outcome.ts';
import { useCall } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import { useDrafts } from './drafts.ts';
import { useEnvironment } from './Environment.tsx';
import { pathOfRequest } from './request-paths.ts';
import { VerdictChip } from './VerdictChip.tsx';

type Result = OutputOf<'request.runFolder'>;

const ALL = '/';

/** Sends the saved requests of a folder in the order of their names, and lists the results. */
export function SendFolderDialog({ found, onClose }: { found: ValueOf<'request.files'>; onClose: () => void }) {
  const [chosen, setChosen] = useState(ALL);
  const [result, setResult] = useState<(Result & { folder: string; environment: string | null }) | null>(null);
  const [tried, setTried] = useState<{ folder: string; environment: string | null } | null>(null);
  const environment = useEnvironment(found.environments, found.files[0] ?? '');
  const send = useCall('request.runFolder');
  const folder = chosen === ALL ? '' : chosen;
  const unsaved = Object.keys(useDrafts((state) => state.drafts)).filter((path) => path.startsWith(folder));
  const options = [{ id: ALL, label: 'All requests' }, ...foldersOf(found.files).map((id) => ({ id, label: id }))];
  const run = async () => {
    setResult(null);
    const wanted = { folder, environment: environment.name };
    setTried(wanted);
    const sent = await send.call(wanted);
    if (sent) setResult({ ...sent, ...wanted });
  };
  const open = (path: string) => {
    onClose();
    navigate(pathOfRequest(path));
  };
  return (
    <Dialog
      onClose={onClose}
      title="Send a folder"
      icon="send"
      size="lg"
      leave="Close"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={send.isBusy}
          isDisabled={environment.elsewhere !== null}
          onPress={() => void run()}
        >
          Send
        </Button>
      }
    >
      <div className="line">
        <Select label="Folder" options={options} value={chosen} onChange={setChosen} className="grow" />
        {environment.choice && <Select label="Environment" {...environment.choice} />}
      </div>
      {environment.elsewhere}
      {unsaved.length > 0 && <p className="text-late fs-12">Unsaved changes are not sent: {unsaved.join(', ')}.</p>}
      {send.error && tried?.folder === folder && tried.environment === environment.name && (
        <ErrorNote error={send.error} />
      )}
      {result?.folder === folder && result.environment === environment.name && (
        <Results result={result} onOpen={open} />
      )}
    </Dialog>
  );
}

function Results({ result: { sent, others, unread }, onOpen }: { result: Result; onOpen: (path: string) => void }) {
  const outcomes = sent.map(({ outcome }) => outcome);
  return (
    <section aria-label="Results" className="stack gap-6">
      <p role="status" className="fw-semi">
        {countRuns(outcomes)}. {countExpectations(outcomes)}.
      </p>
      <ul className="stack gap-6">
        {sent.map(({ file, outcome, remarks }) => (
          <li key={file}>
            <div className="line">
              <VerdictChip outcome={outcome} />
              <Button size="sm" variant="quiet" onPress={() => onOpen(file)}>
                {file}
              </Button>
            </div>
            {notesOfRun(outcome).map((text, i) => (
              <p key={i} className="text-2 fs-12">
                <SafeText text={text} />
              </p>
            ))}
            {remarks.map(({ line, text }, i) => (
              <p key={i} className="text-late fs-12">
                <SafeText text={`Line ${line}: ${text}.`} />
              </p>
            ))}
          </li>
        ))}
      </ul>
      {others.length > 0 && (
        <p className="text-late fs-12">Not sent, because they lack the line jetlab: request: {others.join(', ')}.</p>
      )}
      {unread.length > 0 && <p className="text-late fs-12">Not read, and so not sent: {unread.join(', ')}.</p>}
    </section>
  );
}

/** Returns every folder that occurs in these file paths, including parent folders. Each ends with a slash. */
function foldersOf(files: readonly string[]): string[] {
  const all = files.flatMap((file) => [...file.matchAll(/\//g)].map(({ index }) => file.slice(0, index + 1)));
  return [...new Set(all)];
}
