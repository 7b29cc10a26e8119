import { useState } from 'react';
import { useCall } from '#renderer/host/index.ts';
import { callsPath } from '#renderer/state/paths.ts';
import { redirect } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';

/** Gives a name to a connection that has none. */
export function NameDialog({ program, onClose }: { program: string; onClose: () => void }) {
  const [name, setName] = useState('');
  const rename = useCall('calls.rename');
  const save = async () => {
    if ((await rename.call({ program, name: name.trim() })) === undefined) return;
    redirect(callsPath(name.trim()));
    onClose();
  };
  return (
    <Dialog
      title={`Name ${program}`}
      icon="edit"
      onClose={onClose}
      footer={
        <Button
          variant="primary"
          size="lg"
          busy={rename.isBusy}
          isDisabled={name.trim() === ''}
          onPress={() => void save()}
        >
          Name it
        </Button>
      }
    >
      <Field
        label="Name"
        help="It lasts until the program ends. For good, give the connection a name in the program."
        error={rename.error && `${rename.error.message} ${rename.error.help}`}
      >
        {(ids) => <Input {...ids} value={name} onChange={setName} maxLength={200} />}
      </Field>
    </Dialog>
  );
}
