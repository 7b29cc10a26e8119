import { useState } from 'react';
import { draftBytes, type PayloadDraft } from '#renderer/features/message/payload/index.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { base64Of } from '#renderer/ui/base64.ts';
import { DiffView } from '#renderer/ui/diff/DiffView.tsx';
import { count } from '#renderer/ui/figures.ts';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './EntryPane.module.css';
import { comparableText } from './value-text.ts';

interface DiffPaneProps {
  bucket: string;
  keyName: string;
  /** The revision shown on the left side of the comparison. */
  from: number;
  draft: PayloadDraft;
  isEdited: boolean;
  revisions: readonly number[];
  onClose: () => void;
}

/**
 * Shows a diff between one revision of a key and either another revision or the text in the editor. JSON values are
 * pretty-printed before they are compared.
 */
export function DiffPane({ bucket, keyName, from, draft, isEdited, revisions, onClose }: DiffPaneProps) {
  const [to, setTo] = useState('edit');
  const before = useRevisionText(bucket, keyName, from);
  const after = useRevisionText(bucket, keyName, to === 'edit' ? null : Number(to));
  const bytes = draftBytes(draft);
  const edited = bytes === null ? draft.text : comparableText(base64Of(bytes));
  const editWord = isEdited ? 'your edit' : 'the current value';
  const options = [
    { id: 'edit', label: editWord },
    ...revisions
      .filter((revision) => revision !== from)
      .map((revision) => ({ id: String(revision), label: `rev ${count(revision)}` })),
  ];
  return (
    <section className={styles.diff} aria-label="Differences">
      <header className={styles.diffHead}>
        <h3>Diff</h3>
        <span className="mono">rev {count(from)} to</span>
        <Select label="Compare to" size="sm" mono options={options} value={to} onChange={setTo} className={styles.to} />
        <span className="grow" />
        <IconButton icon="close" label="Close comparison" size="sm" onPress={onClose} />
      </header>
      {before !== null && (to === 'edit' || after !== null) && (
        <DiffView
          label={`Differences between revision ${from} and ${to === 'edit' ? editWord : `revision ${to}`}`}
          before={before}
          after={to === 'edit' ? edited : (after ?? '')}
          beforeTitle={`rev ${count(from)}`}
          afterTitle={to === 'edit' ? editWord : `rev ${count(Number(to))}`}
        />
      )}
    </section>
  );
}

/** Returns the text of a revision; `null` until it has been read, or if `revision` is `null`. */
function useRevisionText(bucket: string, key: string, revision: number | null): string | null {
  const asked = revision === null ? undefined : { bucket, key, revision };
  const { answer, error, isCurrent } = useAnswer('kv.get', asked);
  if (!isCurrent || revision === null || (answer === null && error === null)) return null;
  return answer?.entry ? comparableText(answer.entry.value) : '';
}
