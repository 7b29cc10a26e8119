import type { PermanentChange } from '#features/config/model/stream/index.ts';
import { useHost } from '#renderer/host/index.ts';
import { Note } from '#renderer/ui/Note.tsx';
import { useConfirmation } from '#renderer/ui/use-confirmation.tsx';

/**
 * Returns `confirmUpdate`, which resolves with whether an update may be sent. If the update deletes data or locks a
 * stream or bucket, the user must first type the name of that stream or bucket. The caller must render the returned
 * `dialog`.
 */
export function useConfirmUpdate() {
  const host = useHost();
  const { confirm, dialog } = useConfirmation();
  const confirmUpdate = async (name: string, changes: readonly PermanentChange[], stream = name): Promise<boolean> => {
    // An update that only enables features loses nothing, so it needs no confirmation.
    if (changes.every(({ kind }) => kind === 'enables')) return true;
    const isFinal =
      changes.some(({ kind }) => kind === 'locks') ||
      (await host.call('stream.losses', { name: stream, what: { kind: 'purge', purge: {} } })).undo.can !== 'undo';
    return confirm({
      title: `Change ${name}`,
      word: name,
      confirmLabel: `Change ${name}`,
      children: (
        <Note
          kind={isFinal ? 'down' : 'late'}
          title={isFinal ? 'You cannot undo this' : 'Jetlab takes a snapshot first'}
        >
          {changes.map(({ text }) => text).join(' ')}
        </Note>
      ),
    });
  };
  return { confirmUpdate, dialog };
}
