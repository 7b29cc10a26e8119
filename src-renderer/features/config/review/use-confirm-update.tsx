import type { PermanentChange } from '#features/config/model/stream/index.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { useConfirmation } from '#renderer/ui/use-confirmation.tsx';

/**
 * Returns `confirmUpdate`, which resolves with whether an update may be sent. If the update deletes data or locks a
 * stream or bucket, the user must first type the name of that stream or bucket. The caller must render the returned
 * `dialog`.
 */
export function useConfirmUpdate() {
  const { confirm, dialog } = useConfirmation();
  const confirmUpdate = async (name: string, changes: readonly PermanentChange[]): Promise<boolean> =>
    // An update that only enables features loses nothing, so it needs no confirmation.
    changes.every(({ kind }) => kind === 'enables') ||
    confirm({
      title: `Change ${name}`,
      word: name,
      confirmLabel: `Change ${name}`,
      children: (
        <Note kind="down" title="You cannot undo this">
          {changes.map(({ text }) => text).join(' ')}
        </Note>
      ),
    });
  return { confirmUpdate, dialog };
}
