import { useState } from 'react';
import type { ConnectionId } from '#basics/nats/connection.ts';
import type { InputOf } from '#features/contracts.ts';
import { uploadText } from '#features/kv/contract/upload.ts';
import { kvError } from '#features/kv/model/errors.ts';
import { importFormatOf, importLimit, requireImportSize } from '#features/kv/model/import-format.ts';
import { KvImportFormat } from '#features/kv/model/kv-bulk.ts';
import type { KvComparison } from '#features/kv/model/kv-compare.ts';
import { describeTakeLoss } from '#features/kv/model/take-loss.ts';
import { useHost, useTopic, useWork } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { FileButton } from '#renderer/ui/FileButton.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { readText } from '#renderer/ui/read-text.ts';
import { Select } from '#renderer/ui/Select.tsx';
import styles from '../bulk/bulk.module.css';
import { DifferenceTable } from './DifferenceTable.tsx';
import { takenOf, type Taken } from './taken.ts';

const HERE = 'here';
const LAB = 'lab';

/**
 * Compares a bucket with a file or another bucket, which may be on other servers, and copies the chosen values into
 * this bucket.
 */
export function CompareDialog({ bucket, onClose }: { bucket: string; onClose: () => void }) {
  const host = useHost();
  const connections = useTopic('connection.list', null) ?? [];
  const [site, setSite] = useState<string>(HERE);
  const [other, setOther] = useState('');
  const [found, setFound] = useState<KvComparison | null>(null);
  const [taken, setTaken] = useState<Taken>(new Map());
  const { isBusy, error, run } = useWork('kv.compare');

  const compare = (getOther: () => Promise<InputOf<'kv.compare'>['other']>) =>
    run(async () => {
      setFound(null);
      setTaken(new Map());
      setFound(await host.call('kv.compare', { bucket, other: await getOther() }));
    });
  const withBucket = () =>
    compare(() =>
      Promise.resolve({
        bucket: other.trim(),
        ...(site === HERE ? {} : { site: site === LAB ? null : (site as ConnectionId) }),
      }),
    );
  const withFile = (file: File) =>
    compare(async () => {
      const text = await readText(file, importLimit(file.name));
      const format = importFormatOf(file.name, text);
      if (format === null) throw kvError('format-unknown', { name: file.name, formats: KvImportFormat.options });
      requireImportSize(format, text.length);
      return { upload: await uploadText(host, text), format };
    });
  const loss = found && describeTakeLoss(bucket, found, takenOf(taken));
  const take = () =>
    run(async () => {
      if (found === null) return;
      await host.call('kv.take', { comparison: found.comparison, take: takenOf(taken) });
      onClose();
    });
  return (
    <Dialog
      onClose={onClose}
      title={`Compare ${bucket}`}
      icon="split"
      size="xl"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={isBusy && found !== null}
          isDisabled={taken.size === 0}
          onPress={() => void take()}
        >
          {taken.size === 0 ? 'Take the chosen values' : `Change ${counted(taken.size, 'key')} of ${bucket}`}
        </Button>
      }
    >
      <form
        className={styles.compare}
        onSubmit={(event) => {
          event.preventDefault();
          if (other.trim() !== '') void withBucket();
        }}
      >
        <Field label="Other bucket">
          {(ids) => <Input {...ids} mono autoFocus value={other} onChange={setOther} />}
        </Field>
        <Field label="On">
          {() => (
            <Select
              label="On"
              options={[
                { id: HERE, label: 'These servers' },
                { id: LAB, label: 'The lab' },
                ...connections.map(({ id, label }) => ({ id: id as string, label })),
              ]}
              value={site}
              onChange={setSite}
            />
          )}
        </Field>
        <Button type="submit" isDisabled={other.trim() === ''} busy={isBusy && found === null}>
          Compare
        </Button>
        <FileButton icon="file" onChoose={(file) => void withFile(file)}>
          Compare with a file
        </FileButton>
      </form>
      {error && <ErrorNote error={error} />}
      {loss && <Note kind="down">{loss} You cannot undo this.</Note>}
      {found && <DifferenceTable found={found} taken={taken} onTaken={setTaken} />}
    </Dialog>
  );
}
