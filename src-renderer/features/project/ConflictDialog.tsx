import { MergeDialog } from '#renderer/features/kv/index.ts';
import { WhenLoaded } from '#renderer/ui/lazy-part.tsx';

interface ConflictDialogProps {
  path: string;
  /** The file's text when the user began to edit it. */
  base: string;
  mine: string;
  /** The file as it is now. */
  theirs: { text: string; version: string };
  /** Called with the text to save, or with `null` if the user keeps the file's current text. */
  onSettle: (text: string | null) => void;
  onClose: () => void;
}

/** Lets the user merge an unsaved request or mock with the change that another program has made to its file. */
export function ConflictDialog({ path, base, mine, theirs, onSettle, onClose }: ConflictDialogProps) {
  const version = (text: string, detail: string) => ({ text, shown: text, detail });
  return (
    <WhenLoaded>
      <MergeDialog
        // This React key remounts the dialog, and so restarts the merge, if the file changes again.
        key={theirs.version}
        title={`Another program changed ${path}`}
        what="text"
        verb="Save"
        base={version(base, 'when you began')}
        mine={version(mine, 'your edit')}
        theirs={version(theirs.text, 'the file now')}
        onTheirs={() => onSettle(null)}
        onMine={() => onSettle(mine)}
        onMerged={onSettle}
        onClose={onClose}
      >
        Jetlab has not saved your text. The file is different from the one that you began with.
      </MergeDialog>
    </WhenLoaded>
  );
}
