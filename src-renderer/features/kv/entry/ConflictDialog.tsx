import { base64Of, bytesOf } from '#renderer/ui/base64.ts';
import { bytes, count } from '#renderer/ui/figures.ts';
import { clock } from '#renderer/ui/times.ts';
import { laidOutAs } from './merge3.ts';
import { MergeDialog } from './MergeDialog.tsx';
import type { Trouble } from './use-entry.ts';
import { comparableText, textOf } from './value-text.ts';

interface ConflictDialogProps {
  keyName: string;
  conflict: Extract<Trouble, { at: 'conflict' }>;
  /** Called to write `value` over the other client's `revision` of the key. */
  onPut: (value: Uint8Array, revision: number) => void;
  onTakeTheirs: () => void;
  onClose: () => void;
}

/** The dialog that resolves a conflict, after another client changed the key during the edit. */
export function ConflictDialog({ keyName, conflict, onPut, onTakeTheirs, onClose }: ConflictDialogProps) {
  const { base, theirs } = conflict;
  const mine = conflict.sent.bytes;
  const texts = {
    base: base === null || base.operation !== 'put' ? '' : textOf(bytesOf(base.value)),
    mine: textOf(mine),
    theirs: theirs === null || theirs.operation !== 'put' ? '' : textOf(bytesOf(theirs.value)),
  };
  const revision = theirs?.revision ?? 0;
  const theirWords = theirs === null ? 'gone' : theirs.operation === 'put' ? bytes(theirs.size) : theirs.operation;
  return (
    <MergeDialog
      title={`Somebody else changed ${keyName}`}
      what="value"
      verb="Put"
      base={{
        text: texts.base,
        shown: base ? comparableText(base.value) : '',
        detail: base ? `rev ${count(base.revision)}` : 'no key',
      }}
      mine={{ text: texts.mine, shown: comparableText(base64Of(mine)), detail: `your edit, ${bytes(mine.length)}` }}
      theirs={{
        text: texts.theirs,
        shown: theirs ? comparableText(theirs.value) : '',
        detail: `rev ${count(revision)}, ${theirWords}`,
      }}
      onTheirs={onTakeTheirs}
      onMine={() => onPut(mine, revision)}
      onMerged={(merged) => onPut(new TextEncoder().encode(laidOutAs(texts.theirs ?? '', merged)), revision)}
      onClose={onClose}
    >
      Jetlab has not saved your value. You edited revision {count(base?.revision ?? 0)}, but {keyName} is now at
      revision {count(revision)}
      {theirs ? ` (${theirs.operation} at ${clock(theirs.time)})` : ''}.
    </MergeDialog>
  );
}
