import type { Connection } from '#basics/nats/connection.ts';
import { useCall } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';

/** Asks for confirmation, then removes a connection that was created in Jetlab. */
export function removeConnection(connection: Connection): void {
  openDialog((close) => <RemoveDialog connection={connection} onClose={close} />);
}

function RemoveDialog({ connection: { id, label }, onClose }: { connection: Connection; onClose: () => void }) {
  const { call, isBusy, error } = useCall('connection.remove');
  const remove = async () => {
    if ((await call({ id })) !== undefined) onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Remove ${label}`}
      icon="trash"
      role="alertdialog"
      footer={
        <Button size="lg" variant="danger" icon="trash" busy={isBusy} onPress={() => void remove()}>
          Remove {label}
        </Button>
      }
    >
      <p>Jetlab forgets the address and the login. Nothing changes on the servers.</p>
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
