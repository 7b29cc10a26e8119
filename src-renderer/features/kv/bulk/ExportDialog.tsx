import { useEffect, useRef, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import type { KvExportFormat } from '#features/kv/model/kv-bulk.ts';
import { checkKeyPattern } from '#features/kv/model/kv-key.ts';
import { describeMasked } from '#features/message/model/masked-secrets.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { saveFile } from '#renderer/ui/save-file.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { errorOf } from '../error-of.ts';

interface ExportDialogProps {
  bucket: string;
  onClose: () => void;
}

type State =
  | { at: 'idle' }
  | { at: 'running'; keys: number }
  | { at: 'done'; keys: number; masked: string[]; leftOut: { key: string; reason: string }[] }
  | { at: 'failed'; error: ErrorData; keys: number };

/** Exports keys to a file. */
export function ExportDialog({ bucket, onClose }: ExportDialogProps) {
  const host = useHost();
  const [format, setFormat] = useState<KvExportFormat>('ndjson');
  const [pattern, setPattern] = useState('>');
  const [history, setHistory] = useState(false);
  const [withSecrets, setWithSecrets] = useState(false);
  const [state, setState] = useState<State>({ at: 'idle' });
  const stop = useRef<(() => void) | null>(null);
  const problem = checkKeyPattern(pattern);
  useEffect(() => () => stop.current?.(), []);

  const start = () => {
    const parts: string[] = [];
    setState({ at: 'running', keys: 0 });
    const withHistory = history && format === 'ndjson';
    stop.current = host.follow(
      'kv.export',
      { bucket, pattern, format, history: withHistory, withSecrets },
      ({ items }, restarted) => {
        if (restarted) parts.length = 0;
        for (const part of items) {
          parts.push(part.text);
          setState({ at: 'running', keys: part.keys });
          if (!part.done) continue;
          stop.current?.();
          stop.current = null;
          if (part.error) setState({ at: 'failed', error: errorOf(part.error), keys: part.keys });
          else {
            const { keys, masked, leftOut } = part;
            void saveFile(`${bucket}${fileEnds[format]}`, parts.join('')).then((isSaved) =>
              setState(isSaved ? { at: 'done', keys, masked, leftOut } : { at: 'idle' }),
            );
          }
        }
      },
      (error) => setState({ at: 'failed', error: error.toData(), keys: 0 }),
    );
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Export keys of ${bucket}`}
      icon="download"
      leave="Close"
      footer={
        <Button size="lg" variant="primary" busy={state.at === 'running'} isDisabled={problem !== null} onPress={start}>
          Save file
        </Button>
      }
    >
      <Field label="Format" help={help[format]}>
        {() => (
          <Segmented
            label="Format"
            size="sm"
            value={format}
            onChange={setFormat}
            options={[
              { id: 'ndjson', label: 'NDJSON' },
              { id: 'json', label: 'JSON' },
              { id: 'yaml', label: 'YAML' },
              { id: 'env', label: '.env' },
            ]}
          />
        )}
      </Field>
      <Field
        label="Keys"
        help="> exports all keys, vehicle.> one branch, vehicle.*.route the key “route” of each vehicle."
        error={problem}
      >
        {(ids) => <Input {...ids} mono value={pattern} onChange={setPattern} />}
      </Field>
      <Checkbox isOn={history && format === 'ndjson'} isDisabled={format !== 'ndjson'} onChange={setHistory}>
        Include all revisions and deleted keys (NDJSON only)
      </Checkbox>
      {(withSecrets || (state.at === 'done' && state.masked.length > 0)) && (
        <Checkbox isOn={withSecrets} onChange={setWithSecrets}>
          Keep the values of secrets
        </Checkbox>
      )}
      {state.at === 'running' && <p role="status">{counted(state.keys, 'record')} read</p>}
      {state.at === 'done' && (
        <Note
          kind={state.leftOut.length > 0 ? 'late' : 'ok'}
          title={`${counted(state.keys, 'record')} saved`}
          role="status"
        >
          {describeMasked(state.masked)}
          {state.leftOut.length > 0 && (
            <ul className="text-3 fs-11">
              {state.leftOut.slice(0, 20).map(({ key, reason }) => (
                <li key={key}>
                  <span className="mono">{key}</span> was skipped: {reason}.
                </li>
              ))}
            </ul>
          )}
        </Note>
      )}
      {state.at === 'failed' && <ErrorNote error={state.error} />}
    </Dialog>
  );
}

const fileEnds: Record<KvExportFormat, string> = { ndjson: '.ndjson', json: '.json', yaml: '.yaml', env: '.env' };

const help: Record<KvExportFormat, string> = {
  ndjson: 'One record per line, with exact bytes, revisions, times and TTLs.',
  json: 'A list of the same records as NDJSON.',
  yaml: 'Maps keys to values. Binary values are written as !!binary.',
  env: 'NAME="value" lines. Includes only text values whose keys are valid variable names.',
};
