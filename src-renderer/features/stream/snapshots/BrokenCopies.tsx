import { Note } from '#renderer/ui/Note.tsx';

/** Names the mirrors and sources that a deletion or a restore breaks. */
export function BrokenCopies({ sentences }: { sentences: readonly string[] }) {
  if (sentences.length === 0) return null;
  return (
    <Note kind="late" title="Other streams copy this one">
      {sentences.join(' ')}
    </Note>
  );
}
