import type { ReactNode } from 'react';
import { useKept } from '#renderer/state/use-kept.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { CodeEditor } from '#renderer/ui/code-editor/CodeEditor.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { MARKS, mergeValues } from './merge3.ts';
import styles from './MergeDialog.module.css';

interface Version {
  /** The version's text; `null` if the value is binary. */
  text: string | null;
  shown: string;
  /** Shown beside the version's title, such as "rev 4". */
  detail: string;
}

interface MergeDialogProps {
  title: string;
  /** The noun that the dialog's texts use for the edited item. `verb` is the word for storing it. */
  what: 'value' | 'text';
  verb: 'Put' | 'Save';
  base: Version;
  mine: Version;
  theirs: Version;
  /** The explanation of the conflict. */
  children: ReactNode;
  onTheirs: () => void;
  onMine: () => void;
  onMerged: (text: string) => void;
  onClose: () => void;
}

/**
 * The dialog that resolves a conflict between two edits. It shows the original, both edited versions, and the result of
 * merging them.
 */
export function MergeDialog(props: MergeDialogProps) {
  const { title, what, verb, base, mine, theirs, children, onTheirs, onMine, onMerged, onClose } = props;
  const isText = base.text !== null && mine.text !== null && theirs.text !== null;
  const [merged, setMerged] = useKept('merge', JSON.stringify([title, base.text, mine.text, theirs.text]), () =>
    isText ? mergeValues(base.text ?? '', mine.text ?? '', theirs.text ?? '').text : '',
  );
  const left = Object.values(MARKS).reduce(
    (sum, mark) => sum + merged.split('\n').filter((line) => line === mark).length,
    0,
  );
  const conflicts = Math.ceil(left / 3);
  return (
    <Dialog
      onClose={onClose}
      title={title}
      icon="split"
      size="xl"
      leave="Continue editing"
      footer={
        <>
          <Button size="lg" onPress={onTheirs}>
            Use their {what}
          </Button>
          <Button size="lg" onPress={onMine}>
            Overwrite with my {what}
          </Button>
          {isText && (
            <Button size="lg" variant="primary" isDisabled={conflicts > 0} onPress={() => onMerged(merged)}>
              {verb} merged {what}
            </Button>
          )}
        </>
      }
    >
      <p>{children}</p>
      <div className={styles.columns}>
        <Side title="Base" {...base} />
        <Side title="Mine" {...mine} />
        <Side title="Theirs" {...theirs} />
      </div>
      {isText ? (
        <div className={styles.merge}>
          <h3>
            Merged
            <span role="status">
              {conflicts === 0
                ? 'All conflicts solved'
                : `${counted(conflicts, 'conflict')} to solve: edit the text between the marks`}
            </span>
          </h3>
          <CodeEditor label={`Merged ${what}`} value={merged} onChange={setMerged} language="text" lines={9} />
        </div>
      ) : (
        <Note kind="plain">Jetlab cannot merge binary values. Choose one of them.</Note>
      )}
    </Dialog>
  );
}

function Side({ title, detail, shown: text }: Version & { title: string }) {
  return (
    <section className={styles.side} aria-label={title}>
      <h3>
        {title}
        <span className="mono">{detail}</span>
      </h3>
      <pre tabIndex={0} aria-label={`${title}, ${detail}`}>
        {text.slice(0, 100_000) || 'nothing'}
      </pre>
    </section>
  );
}
