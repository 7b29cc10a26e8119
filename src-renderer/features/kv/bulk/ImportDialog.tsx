import { useEffect, useRef, useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { uploadText } from '#features/kv/contract/upload.ts';
import { importFormatOf, importLimit, requireImportSize } from '#features/kv/model/import-format.ts';
import type { KvExisting, KvImportFormat, KvImportPlan } from '#features/kv/model/kv-bulk.ts';
import { useHost, useWork } from '#renderer/host/index.ts';
import { useKept } from '#renderer/state/use-kept.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes } from '#renderer/ui/figures.ts';
import { FileButton } from '#renderer/ui/FileButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { readText } from '#renderer/ui/read-text.ts';
import { Segmented } from '#renderer/ui/Segmented.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import styles from './bulk.module.css';
import { PlanView } from './PlanView.tsx';

interface ImportDialogProps {
  bucket: string;
  onClose: () => void;
}

/**
 * The dialog that imports keys from a file or from typed text. It first shows a dry run, and then starts a job that
 * writes the keys.
 */
export function ImportDialog({ bucket, onClose }: ImportDialogProps) {
  const host = useHost();
  const [text, setText, forget] = useKept('import', bucket, () => '');
  const [file, setFile] = useState<{ name: string; size: number } | null>(null);
  const [chosenFormat, setFormat] = useState<KvImportFormat | null>(null);
  const [existing, setExisting] = useState<KvExisting>('overwrite');
  const [prefix, setPrefix] = useState('');
  const [profile, setProfile] = useState('');
  const [replacesNames, setReplacesNames] = useState(false);
  const [plan, setPlan] = useState<KvImportPlan | null>(null);
  const { isBusy, error, setError, run } = useWork('kv.planImport');

  const isOpen = useRef(false);
  useEffect(() => {
    isOpen.current = true;
    return () => void (isOpen.current = false);
  }, []);
  // After a dry run, the host keeps the parsed keys until they are written. Tell the host to discard these keys when
  // the user does another dry run or closes the dialog.
  const planned = plan?.upload;
  useEffect(() => {
    if (planned === undefined) return undefined;
    return () => void host.call('kv.uploadForget', { upload: planned }).catch(() => undefined);
  }, [host, planned]);

  const format = chosenFormat ?? importFormatOf(file?.name ?? '', text);
  const changed = <T,>(set: (value: T) => void) =>
    function change(value: T) {
      set(value);
      setPlan(null);
      setError(null);
    };
  const choose = async (chosen: File) => {
    let read: string;
    try {
      read = await readText(chosen, importLimit(chosen.name));
    } catch (thrown) {
      setError(toErrorData(thrown, 'kv.planImport'));
      return;
    }
    changed(setText)(read);
    // Do not keep the file's text as a draft: it is still on the disk, and can be large.
    forget();
    setFile({ name: chosen.name, size: chosen.size });
    setFormat(null);
  };
  const tryIt = () =>
    run(async () => {
      if (format === null) return;
      requireImportSize(format, text.length);
      const upload = await uploadText(host, text);
      const oddNames = replacesNames ? 'replace' : 'refuse';
      const chosen = profile.trim() === '' ? {} : { profile: profile.trim() };
      const made = await host.call('kv.planImport', { upload, bucket, format, existing, prefix, oddNames, ...chosen });
      if (isOpen.current) setPlan(made);
      else await host.call('kv.uploadForget', { upload });
    });
  const start = () =>
    run(async () => {
      await host.call('kv.import', { upload: plan?.upload ?? '' });
      forget();
      onClose();
    });
  const writes = plan ? plan.counts.create + plan.counts.overwrite : 0;
  return (
    <Dialog
      onClose={onClose}
      title={`Import keys into ${bucket}`}
      icon="upload"
      size="lg"
      footer={
        <>
          <Button
            size="lg"
            data-step
            busy={isBusy && plan === null}
            isDisabled={text.trim() === '' || format === null}
            onPress={() => void tryIt()}
          >
            Dry run
          </Button>
          <Button
            size="lg"
            variant="primary"
            busy={isBusy && plan !== null}
            isDisabled={plan === null || writes === 0}
            onPress={() => void start()}
          >
            {plan === null ? 'Import keys' : `Import ${writes} ${writes === 1 ? 'key' : 'keys'}`}
          </Button>
        </>
      }
    >
      <div className={styles.file}>
        <FileButton
          icon="file"
          accept=".json,.ndjson,.jsonl,.yaml,.yml,.env,.properties,.csv,.tsv,.ini,.cfg,.txt"
          onChoose={(chosen) => void choose(chosen)}
        >
          Choose a file
        </FileButton>
        <span>{file ? `${file.name}, ${bytes(file.size)}` : 'or paste text below'}</span>
      </div>
      <Field label="Text" help={format === null ? null : formatHelp[format]}>
        {(ids) => (
          <TextArea
            {...ids}
            rows={5}
            value={text.length > 20_000 ? `${text.slice(0, 20_000)}\n…` : text}
            readOnly={text.length > 20_000}
            onChange={(next) => {
              changed(setText)(next);
              setFile(null);
            }}
          />
        )}
      </Field>
      <Field
        label="Format"
        help={format === null && text.trim() !== '' ? 'Jetlab cannot tell the format. Choose it.' : null}
      >
        {() => (
          <Segmented
            label="Format"
            size="sm"
            value={format}
            onChange={changed(setFormat)}
            options={[
              { id: 'ndjson', label: 'NDJSON' },
              { id: 'json', label: 'JSON' },
              { id: 'yaml', label: 'YAML' },
              { id: 'env', label: '.env' },
              { id: 'properties', label: '.properties' },
              { id: 'ini', label: 'INI' },
              { id: 'csv', label: 'CSV' },
            ]}
          />
        )}
      </Field>
      {format === 'yaml' && /^---/m.test(text) && (
        <Field
          label="Spring profile"
          help="For a file with values for several profiles. default takes only the common ones."
        >
          {(ids) => <Input {...ids} mono value={profile} onChange={changed(setProfile)} />}
        </Field>
      )}
      <div className={styles.two}>
        <Field label="Existing keys">
          {() => (
            <Segmented
              label="Existing keys"
              size="sm"
              value={existing}
              onChange={changed(setExisting)}
              options={[
                { id: 'overwrite', label: 'Overwrite' },
                { id: 'keep', label: 'Keep' },
                { id: 'fail', label: 'Refuse' },
              ]}
            />
          )}
        </Field>
        <Field label="Add prefix" help="For example imported. (with the dot). Leave empty to keep the keys unchanged.">
          {(ids) => <Input {...ids} mono value={prefix} onChange={changed(setPrefix)} />}
        </Field>
      </div>
      {(replacesNames || plan?.keys.some(({ proposal }) => proposal !== undefined)) && (
        <Checkbox isOn={replacesNames} onChange={changed(setReplacesNames)}>
          Use similar valid keys for names that a key cannot have
        </Checkbox>
      )}
      {error && <ErrorNote error={error} />}
      {plan && <PlanView plan={plan} />}
    </Dialog>
  );
}

const formatHelp: Record<KvImportFormat, string> = {
  ndjson: 'One {"key", "value"} per line, as the export writes it.',
  json: 'A list of {"key", "value"}, an object, or an export of Consul, etcd or Redis. Jetlab joins nested names with dots.',
  yaml: 'A mapping. Jetlab joins nested names with dots.',
  env: 'NAME=value per line, with # comments.',
  properties: 'name=value or name: value per line, as Java reads it.',
  ini: 'Sections with name = value. Jetlab joins section and name with a dot.',
  csv: 'A table. Its first line names the columns, with key and value among them.',
};
