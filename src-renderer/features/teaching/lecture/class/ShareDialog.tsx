import { useEffect, useState } from 'react';
import type { ErrorData } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ClassAddress } from '#features/teaching/model/lecture/classroom.ts';
import { useCall, useHost } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Dialog } from '#renderer/ui/Dialog.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Select } from '#renderer/ui/Select.tsx';

/** The dialog that shares the class page with the learners. The speaker chooses the network on which it is served. */
export function ShareDialog({ onClose }: { onClose: () => void }) {
  const host = useHost();
  const open = useCall('class.open');
  const [addresses, setAddresses] = useState<ClassAddress[]>([]);
  const [chosen, setChosen] = useState<string | null>(null);
  const [failure, setFailure] = useState<ErrorData | null>(null);
  useEffect(() => {
    host.call('class.addresses', null).then(
      (found) => {
        setAddresses(found);
        setChosen(found[0]?.address ?? null);
      },
      (thrown: unknown) => setFailure(toErrorData(thrown, 'class.addresses')),
    );
  }, [host]);
  const error = open.error ?? failure;
  const share = async () => {
    if (chosen !== null && (await open.call({ address: chosen })) !== undefined) onClose();
  };
  return (
    <Dialog
      onClose={onClose}
      title="Let the class take part"
      icon="users"
      footer={
        <Button
          size="lg"
          variant="primary"
          busy={open.isBusy}
          isDisabled={chosen === null}
          onPress={() => void share()}
        >
          Share the page
        </Button>
      }
    >
      <p>
        Learners open a page on their phones, see the scene and guess before it happens. They need no account and no
        name.
      </p>
      <p className="text-2">
        Everybody on this network can reach the page until the lecture ends. It accepts guesses and nothing else.
      </p>
      <Select
        label="Network"
        options={addresses.map(({ address, network, isLoopback }) => ({
          id: address,
          label: isLoopback ? `${address}, only this computer` : `${address} (${network})`,
        }))}
        value={chosen}
        onChange={setChosen}
      />
      {error && <ErrorNote error={error} />}
    </Dialog>
  );
}
