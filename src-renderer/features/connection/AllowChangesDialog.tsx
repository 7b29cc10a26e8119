import { useState } from 'react';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Connection } from '#basics/nats/connection.ts';
import { useHost } from '#renderer/host/index.ts';
import { Checkbox } from '#renderer/ui/Checkbox.tsx';
import { ConfirmDialog } from '#renderer/ui/ConfirmDialog.tsx';

const HOUR_MS = 3_600_000;

/**
 * The dialog in which the user allows Jetlab to make changes through a read-only connection. By default, the connection
 * becomes read-only again after an hour.
 */
export function AllowChangesDialog({ id, label, onClose }: Pick<Connection, 'id' | 'label'> & { onClose: () => void }) {
  const host = useHost();
  const [isShort, setShort] = useState(true);
  return (
    <ConfirmDialog
      title={`Allow changes on ${label}`}
      icon="edit"
      word={label}
      confirmLabel="Allow changes"
      where={` on ${label}`}
      onConfirm={(confirm) =>
        host.call('connection.setMayChange', { id, mayChange: true, confirm, ...(isShort ? { forMs: HOUR_MS } : {}) })
      }
      explain={(thrown) => toErrorData(thrown, 'connection.setMayChange')}
      onClose={onClose}
    >
      <p>Jetlab can then create, change and delete streams, consumers, messages and keys on these servers.</p>
      <Checkbox isOn={isShort} onChange={setShort}>
        Make it read-only again after an hour
      </Checkbox>
    </ConfirmDialog>
  );
}
