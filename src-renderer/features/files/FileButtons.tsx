import { useEffect, useEffectEvent, useState } from 'react';
import { matches } from '#renderer/actions/index.ts';
import { callOrToast } from '#renderer/actions/toast-refusal.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { navigate } from '#renderer/state/route.ts';
import { announce } from '#renderer/ui/announcer.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import { Tooltip } from '#renderer/ui/Tooltip.tsx';
import { OverwriteDialog } from './OverwriteDialog.tsx';
import type { FileText } from './use-file-text.ts';

interface FileButtonsProps {
  entry: { file: string; from: string; path?: string | undefined };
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
export function FileButtons({ entry, text: file, canSave, ...on }: FileButtonsProps) {
  const { path, text, isChanged, change } = file;
  const [isSaving, setSaving] = useState(false);
  const isOwn = entry.from === 'workspace';
  const leaveFor = (other: string) => {
    change(null);
    navigate(other);
  };
  const save = async () => {
    const saved = text === null ? null : await on.save(text);
    if (saved === null || text === null) return;
    if (saved.path === path) file.noteSaved(text);
    announce(`Saved ${saved.file}`);
    if (saved.path !== path) leaveFor(saved.path);
  };
  const discard = () => {
    change(null);
    // The Discard button disappears once the changes are discarded, so move the focus to the editor.
    document.querySelector<HTMLElement>('main [data-typing]')?.focus();
  };
  const start = () => {
    setSaving(true);
    void callOrToast('save', save()).then(() => setSaving(false));
  };
  const isDisabled = !canSave || (isOwn && !isChanged);
  const press = () => {
    if (!isOwn || !file.isOutdated) return start();
    openDialog((close) => (
      <OverwriteDialog file={entry.file} onOverwrite={start} onDiscard={discard} onClose={close} />
    ));
  };
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (event.defaultPrevented || !matches(event, 'Mod+S') || document.querySelector('[data-modal]')) return;
    event.preventDefault();
    if (isChanged && !isDisabled && !isSaving) press();
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event);
    addEventListener('keydown', listener);
    return () => removeEventListener('keydown', listener);
  }, []);
  const remove = async () => {
    if (await callOrToast('remove', on.remove())) leaveFor(on.list);
  };
  return (
    <>
      {entry.path !== undefined && (
        <Tooltip content={`${entry.path} stays where it is`}>
          <Button isDisabled={isChanged} onPress={() => void remove()}>
            Close file
          </Button>
        </Tooltip>
      )}
      {isOwn && entry.path === undefined && <HoldButton label="Remove" hint={`remove ${entry.file}`} onHeld={remove} />}
      {isChanged && <Button onPress={discard}>Discard changes</Button>}
      <Button {...(!isOwn && { icon: 'copy' })} busy={isSaving} isDisabled={isDisabled} onPress={press}>
        {!isOwn ? 'Save a copy' : file.isOutdated ? 'Save …' : 'Save'}
      </Button>
    </>
  );
}
