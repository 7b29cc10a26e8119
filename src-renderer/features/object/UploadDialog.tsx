import { useState } from 'react';
import { parseBytes } from '#basics/text/bytes.ts';
import type { ObjectEntry } from '#features/object/model/object.ts';
import { parsePairs } from '#renderer/features/bucket/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { bytes, counted } from '#renderer/ui/figures.ts';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { TextArea } from '#renderer/ui/TextArea.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import styles from './dialogs.module.css';
import { isBeyondAscii, type PlannedUpload } from './upload-plan.ts';
import type { UploadOptions } from './upload-queue.ts';

interface UploadDialogProps {
  bucket: string;
  plan: readonly PlannedUpload[];
  /** The existing objects, by name. */
  entries: ReadonlyMap<string, ObjectEntry>;
  onUpload: (files: { name: string; file: File; replaces: number }[], options: UploadOptions) => void;
  onClose: () => void;
}

const MAX_LISTED = 200;

/**
 * The dialog shown before an upload. It lists the object names that the files will get, and which existing objects they
 * will replace.
 */
export function UploadDialog({ bucket, plan, entries, onUpload, onClose }: UploadDialogProps) {
  const [name, setName] = useState(plan[0]?.name ?? '');
  const [chunk, setChunk] = useState('128 KiB');
  const [description, setDescription] = useState('');
  const [metadata, setMetadata] = useState('');
  const [headers, setHeaders] = useState('');
  const [skips, setSkips] = useState(false);
  const only = plan.length === 1 ? plan[0] : undefined;
  const named = only && name !== only.name ? [{ ...only, name, replaced: entries.get(name) ?? null }] : plan;
  const replaced = named.filter((upload) => upload.replaced !== null);
  const beyond = named.filter((upload) => isBeyondAscii(upload.name));
  const chunkSize = readBytes(chunk);
  const pairs = parsePairs(metadata);
  const headerPairs = parsePairs(headers);
  const wanted = skips ? named.filter((upload) => upload.replaced === null) : named;
  const isReady =
    chunkSize !== null &&
    pairs.problem === null &&
    headerPairs.problem === null &&
    wanted.length > 0 &&
    (!only || name !== '');
  const upload = () => {
    onUpload(
      wanted.map((upload) => ({ name: upload.name, file: upload.file, replaces: upload.replaced?.revision ?? 0 })),
      { chunkSize, description, metadata: pairs.values, headers: listed(headerPairs.values) },
    );
    onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      size="lg"
      icon="upload"
      title={only ? `Upload to ${bucket}` : `Upload ${counted(plan.length, 'file')} to ${bucket}`}
      footer={
        <Button size="lg" variant="primary" icon="upload" isDisabled={!isReady} onPress={upload}>
          {replaced.length > 0 && !skips
            ? `Upload and replace ${replaced.length}`
            : `Upload ${counted(wanted.length, 'file')}`}
        </Button>
      }
    >
      {only ? (
        <Field label="Name" help={`${bytes(only.file.size)}. A slash in the name creates a folder.`}>
          {(ids) => <Input {...ids} mono size="lg" value={name} onChange={setName} autoFocus />}
        </Field>
      ) : (
        <ul className={styles.files} aria-label="Files" tabIndex={0}>
          {named.slice(0, MAX_LISTED).map((upload) => (
            <li key={upload.name}>
              <SafeText text={upload.name} />
              <span className="mono">{bytes(upload.file.size)}</span>
              {upload.replaced && <span className="text-late">replaces {bytes(upload.replaced.size)}</span>}
            </li>
          ))}
          {named.length > MAX_LISTED && <li>{counted(named.length - MAX_LISTED, 'more file')}</li>}
        </ul>
      )}
      {replaced.length > 0 && (
        <Note
          kind="late"
          title={
            replaced.length === 1
              ? `${replaced[0]?.name} already exists`
              : `${replaced.length} of these files already exist`
          }
        >
          {replaced.length === 1 && replaced[0]?.replaced
            ? `The upload replaces the old object (${bytes(replaced[0].replaced.size)}, ${dateAndClock(replaced[0].replaced.time)}). You cannot undo this. Other clients see the old object until the upload is complete.`
            : 'The upload replaces the old objects. You cannot undo this. Other clients see each old object until its upload is complete.'}
          {plan.length > 1 && (
            <Button size="sm" onPress={() => setSkips(!skips)}>
              {skips ? 'Replace them' : 'Skip them'}
            </Button>
          )}
        </Note>
      )}
      {beyond.length > 0 && (
        <Note kind="plain" title="The name contains non-ASCII letters">
          The Go client and the nats CLI can find this name. The JavaScript library @nats-io/obj 3.4 cannot, because it
          encodes the name differently.
        </Note>
      )}
      <div className={styles.pair}>
        <Field label="Chunk size" error={chunkSize === null ? 'Enter a size, for example 128 KiB.' : null}>
          {(ids) => <Input {...ids} mono value={chunk} onChange={setChunk} />}
        </Field>
        <Field label="Description">{(ids) => <Input {...ids} value={description} onChange={setDescription} />}</Field>
      </div>
      <div className={styles.columns}>
        <Field label="Metadata" help="One pair per line: version = 7.2.1" error={pairs.problem}>
          {(ids) => <TextArea {...ids} rows={2} value={metadata} onChange={setMetadata} />}
        </Field>
        <Field label="Headers" help="One pair per line: Content-Type = image/png" error={headerPairs.problem}>
          {(ids) => <TextArea {...ids} rows={2} value={headers} onChange={setHeaders} />}
        </Field>
      </div>
    </Dialog>
  );
}

/** Wraps each value in a list, because a header can have several values. */
function listed(values: Record<string, string>): Record<string, string[]> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [name, [value]]));
}

function readBytes(text: string): number | null {
  try {
    const size = parseBytes(text);
    return size > 0 ? size : null;
  } catch {
    return null;
  }
}
