import type { ObjectEntry } from '#features/object/model/object.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { useHost } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { bytes, count, limitBytes } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { SafeText } from '#renderer/ui/SafeText.tsx';
import { dateAndClock } from '#renderer/ui/times.ts';
import { ChunkSection } from './ChunkSection.tsx';
import { EditObjectDialog } from './EditObjectDialog.tsx';
import { saveObject } from './object-menu.tsx';
import { bucketPath, objectPath } from './object-path.ts';
import styles from './ObjectInspector.module.css';
import { Preview } from './Preview.tsx';

interface ObjectInspectorProps {
  bucket: string;
  entry: ObjectEntry;
  isSealed: boolean;
  onClose: () => void;
}

/** The side panel for the selected object, with its details, a preview and its chunks. */
export function ObjectInspector({ bucket, entry, isSealed, onClose }: ObjectInspectorProps) {
  const host = useHost();
  const { name, link, metadata, headers } = entry;
  const edit = () => openDialog((close) => <EditObjectDialog bucket={bucket} entry={entry} onClose={close} />);
  return (
    <Inspector
      label={`Object ${name}`}
      width="lg"
      onClose={onClose}
      head={
        <>
          <Icon name={link ? 'link' : 'file'} size={16} />
          <SafeText text={name} className={styles.name} />
        </>
      }
    >
      <Section>
        <div className="chips">
          {!link && (
            <Button icon="download" onPress={() => void callOrToast('object.save', saveObject(host, bucket, name))}>
              Download
            </Button>
          )}
          {link && (
            <Button
              icon="arrow"
              onPress={() =>
                navigate(link.name === null ? bucketPath(link.bucket) : objectPath(link.bucket, link.name))
              }
            >
              {' '}
              Open target{' '}
            </Button>
          )}
          <Button icon="edit" isDisabled={isSealed} onPress={edit}>
            Rename or edit
          </Button>
          <Button
            icon="trash"
            isDisabled={isSealed}
            onPress={() =>
              void callOrToast('object.remove', host.call('object.remove', { bucket, name, revision: entry.revision }))
            }
          >
            Delete
          </Button>
        </div>
        {entry.isOddlyNamed && (
          <Note kind="late" title="Some clients cannot find this object">
            A client stored this name in Latin-1 instead of UTF-8. Other clients, such as the Go client, cannot find the
            object. Rename the object to correct this.
          </Note>
        )}
      </Section>
      <Preview bucket={bucket} entry={entry} />
      {!link && <ChunkSection bucket={bucket} entry={entry} />}
      <Section title="Details">
        <Facts
          rows={[
            ['Size', `${bytes(entry.size)} (${count(entry.size)} bytes)`],
            ['Chunks', count(entry.chunks)],
            entry.maxChunkSize !== null && ['Chunk size', limitBytes(entry.maxChunkSize)],
            ['Modified', dateAndClock(entry.time)],
            ['Revision', count(entry.revision)],
            ['NUID', <CopyValue key="nuid" value={entry.nuid} label="NUID" />],
            entry.digest !== '' && ['Digest', <CopyValue key="digest" value={entry.digest} label="digest" />],
            ['Name subject', <CopyValue key="subject" value={entry.subject} label="subject of the name" />],
            link && ['Target', link.name === null ? `bucket ${link.bucket}` : `${link.name} in ${link.bucket}`],
            entry.description !== '' && ['Description', <SafeText key="text" text={entry.description} />],
          ]}
        />
      </Section>
      {Object.keys(metadata).length > 0 && (
        <Section title="Metadata">
          <Facts
            rows={Object.entries(metadata).map(([key, value]) => [
              <SafeText key="key" text={key} />,
              <SafeText key="value" text={value} />,
            ])}
          />
        </Section>
      )}
      {Object.keys(headers).length > 0 && (
        <Section title="Headers">
          <Facts
            rows={Object.entries(headers).map(([key, values]) => [
              <SafeText key="key" text={key} />,
              <SafeText key="value" text={values.join(', ')} />,
            ])}
          />
        </Section>
      )}
    </Inspector>
  );
}
