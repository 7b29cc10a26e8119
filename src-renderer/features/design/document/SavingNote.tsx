import { useEffect } from 'react';
import { useHost } from '#renderer/host/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { pathOfDesign } from '../designer-path.ts';
import { createDesign } from './design-files.ts';
import { saver, useSaving } from './design-saver.ts';
import { currentText, useDesign } from './design-state.ts';
import { forgetKept } from './kept-text.ts';
import { useIsGone } from './use-follow-file.ts';

/** Says why the design differs from its file, and offers solutions. */
export function SavingNote({ id, showsText }: { id: string; showsText: boolean }) {
  const host = useHost();
  const { saving } = useSaving();
  const isGone = useIsGone(id);
  // A save that failed because the file was away can succeed once it is back.
  useEffect(() => (isGone ? () => void saver.again() : undefined), [isGone]);
  const isBroken = useDesign((state) => state.typed?.isBroken === true);
  const saveCopy = (
    <Button size="sm" onPress={() => void createDesign(host, id, currentText(useDesign.getState()))}>
      Save as copy
    </Button>
  );
  if (isGone)
    return (
      <Note kind="down" title={`The file of ${id} is gone`} actions={saveCopy}>
        It was deleted or renamed, or this branch does not have it. You see its last text.
      </Note>
    );
  if (saving.at !== 'failed')
    return (
      isBroken &&
      !showsText && (
        <Note
          kind="late"
          title="The text of this design has errors"
          actions={
            <Button size="sm" onPress={() => navigate(pathOfDesign(id, 'text'))}>
              Show the text
            </Button>
          }
        >
          You see its last valid state.
        </Note>
      )
    );
  const readAgain = async () => {
    const { text, version } = await host.call('design.read', { id });
    forgetKept(id);
    saver.watch(host, id, text, version);
    useDesign.getState().open(id, text);
  };
  return (
    <ErrorNote
      error={saving.error}
      actions={
        <>
          {saving.error.code === 'design-changed' ? (
            <Button size="sm" onPress={() => void readAgain().catch(() => undefined)}>
              Reload file
            </Button>
          ) : (
            <Button size="sm" onPress={() => void saver.again()}>
              Retry
            </Button>
          )}
          {saveCopy}
        </>
      }
    />
  );
}
