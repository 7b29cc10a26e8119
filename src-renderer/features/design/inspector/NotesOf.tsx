import { addItem, removeItem, updateItem } from '#features/design/model/edit/items.ts';
import { Section } from '#renderer/ui/Inspector.tsx';
import { useDesign } from '../document/design-state.ts';
import type { DesignModel } from '../view/design-model.ts';
import { ValueField } from './ValueField.tsx';

interface NotesOfProps {
  model: DesignModel;
  /**
   * What the notes are attached to: a subject or branch, `stream:NAME`, `consumer:STREAM/NAME` or `role:NAME`; empty
   * for the whole design.
   */
  on: string;
}

/**
 * Edits the notes of one item. Clearing a note's text deletes the note, and typing into the blank last field adds one.
 */
export function NotesOf({ model, on }: NotesOfProps) {
  const notes = model.design.notes.flatMap((note, at) => (note.on === on ? [{ ...note, at }] : []));
  const take = (at: number | null) => (text: string) => {
    const { history, change } = useDesign.getState();
    const typed = text.trim();
    if (!history || (at === null && typed === '')) return null;
    if (at === null) change(addItem(history.design, 'notes', { on, text: typed }));
    else if (typed === '') change(removeItem(history.design, 'notes', at));
    else change(updateItem(history.design, 'notes', at, { text: typed }));
    return null;
  };
  return (
    <Section title="Notes">
      {notes.map((note, i) => (
        <ValueField key={note.at} label={`Note ${i + 1}`} isLong value={note.text} onTake={take(note.at)} />
      ))}
      <ValueField
        key={`new ${notes.length}`}
        label={notes.length === 0 ? 'Note' : 'New note'}
        isLong
        value=""
        placeholder="Reasons, open questions"
        onTake={take(null)}
      />
    </Section>
  );
}
