import { useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { HoldButton } from '#renderer/ui/HoldButton.tsx';
import type { Chosen } from '../keys/chosen-of.ts';

interface RemoveKeysDialogProps {
  bucket: string;
  chosen: Chosen & { count: number };
  onDone: () => void;
  onClose: () => void;
}

/** The dialog that deletes or purges several keys. It explains how a delete differs from a purge. */
export function RemoveKeysDialog({ bucket, chosen, onDone, onClose }: RemoveKeysDialogProps) {
  const host = useHost();
  const [error, setError] = useState<ErrorData | null>(null);
  const what = counted(chosen.count, 'key');
  const run = async (how: 'delete' | 'purge') => {
    setError(null);
    try {
      const { keys = [], patterns = [] } = chosen;
      await host.call('kv.removeKeys', { bucket, how, chosen: { keys, patterns } });
      onDone();
      onClose();
    } catch (thrown) {
      setError(toErrorData(thrown, 'kv.removeKeys'));
    }
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Delete ${what} of ${bucket}`}
      icon="trash"
      tone="down"
      role="alertdialog"
      footer={
        <>
          <HoldButton size="lg" label={`Purge ${what}`} hint={`purge ${what}`} onHeld={() => run('purge')} />
          <Button size="lg" variant="primary" onPress={() => void run('delete')}>
            Delete {what}
          </Button>
        </>
      }
    >
      <p>
        “Delete” hides the keys but keeps their history. You can undo it in the list of jobs, for up to 32 MB of values.
      </p>
      <p>“Purge” removes the keys with all their revisions. You cannot undo it.</p>
      {chosen.patterns && chosen.patterns.length > 0 && (
        <p>
          This includes new keys that match <span className="mono">{chosen.patterns.join(', ')}</span>.
        </p>
      )}
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
