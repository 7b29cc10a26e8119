import { useState } from 'react';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { navigate } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import type { FileText } from './use-file-text.ts';

interface FileButtonsProps {
  entry: { file: string; from: string };
  text: FileText;
  canSave: boolean;
  /**
   * Saves the text. Resolves with the file's name and the app route that shows it, or with `null` if the text has
   * problems.
   */
  save(text: string): Promise<{ file: string; path: string } | null>;
  remove(): Promise<unknown>;
  /** The app route of the screen that lists the files. */
  list: string;
}

/**
 * The Remove, Discard and Save buttons for the open file. A file that comes with Jetlab can only be saved as a copy.
 */
export function FileButtons({ entry, text: { path, text, isChanged, change }, canSave, ...on }: FileButtonsProps) {
  const [isSaving, setSaving] = useState(false);
  const isOwn = entry.from === 'workspace';
  const leaveFor = (other: string) => {
    change(null);
    navigate(other);
  };
  const save = async () => {
    const saved = text === null ? null : await on.save(text);
    if (saved === null) return;
    announce(`Saved ${saved.file}`);
    if (saved.path !== path) leaveFor(saved.path);
  };
  const remove = async () => {
    if (await callOrToast('remove', on.remove())) leaveFor(on.list);
  };
  const discard = () => {
    change(null);
    // The Discard button disappears once the changes are discarded, so move the focus to the editor.
    document.querySelector<HTMLElement>('main [data-typing]')?.focus();
  };
  return (
    <>
      {isOwn && <HoldButton label="Remove" hint={`remove ${entry.file}`} onHeld={remove} />}
      {isChanged && <Button onPress={discard}>Discard changes</Button>}
      <Button
        {...(!isOwn && { icon: 'copy' })}
        busy={isSaving}
        isDisabled={!canSave || (isOwn && !isChanged)}
        onPress={() => {
          setSaving(true);
          void callOrToast('save', save()).then(() => setSaving(false));
        }}
      >
        {isOwn ? 'Save' : 'Save a copy'}
      </Button>
    </>
  );
}
