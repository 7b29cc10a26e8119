import { useState } from 'react';
import type { ErrorValue } from '#basics/errors/error-value.ts';
import type { Connection } from '#basics/nats/connection.ts';
import { useCall } from '#renderer/host/index.ts';
import { openDialog } from '#renderer/state/dialogs.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { SecretInput } from './SecretInput.tsx';

type Named = Pick<Connection, 'id' | 'label'>;

/**
 * Returns the kind of secret that Jetlab needs to connect, such as "password"; `null` if the error is not about a
 * missing secret.
 */
export function neededSecret(problem: ErrorValue | null): string | null {
  return problem?.code === 'secret-needed' ? String(problem.details['secret']) : null;
}

/**
 * Asks for a connection's secret, which Jetlab has not stored.
 *
 * @param secret the result of `neededSecret`
 */
export function askForSecret(connection: Named, secret: string): void {
  openDialog((close) => <SecretDialog connection={connection} secret={secret} onClose={close} />);
}

/** A button that opens the dialog for the secret again. */
export function EnterSecret({ connection, secret }: { connection: Named; secret: string }) {
  return (
    <Button size="sm" icon="lock" onPress={() => askForSecret(connection, secret)}>
      Enter the {secret}
    </Button>
  );
}

function SecretDialog({ connection, secret, onClose }: { connection: Named; secret: string; onClose: () => void }) {
  const { id, label } = connection;
  const [typed, setTyped] = useState('');
  const { call, isBusy, error } = useCall('connection.giveSecret');
  const connect = async () => {
    // Never try an empty secret or send one twice: each failed login is an error in the server's log.
    if (typed === '' || isBusy) return;
    if ((await call({ id, secret: typed })) !== undefined) onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title={`Connect to ${label}`}
      icon="lock"
      footer={
        <Button size="lg" variant="primary" busy={isBusy} isDisabled={typed === ''} onPress={() => void connect()}>
          Connect
        </Button>
      }
    >
      <form
        onSubmit={(event) => {
          event.preventDefault();
          void connect();
        }}
      >
        <Field label={`The ${secret} of ${label}`}>
          {(ids) => (
            <SecretInput {...ids} isLong={secret === 'credentials'} value={typed} onChange={setTyped} autoFocus />
          )}
        </Field>
      </form>
      {error && <ErrorNote error={error} causeTitle="Details" />}
    </Dialog>
  );
}
