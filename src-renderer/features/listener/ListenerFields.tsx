import { useState } from 'react';
import { ALL_ADDRESSES, LOCALHOST, Origin } from '#broker/cluster/link/model/listeners.ts';
import type { ListenerState } from '#features/listener/model/state.ts';
import { useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Select } from '#renderer/ui/Select.tsx';

/** The field for the allowed origins: the web origins whose pages may connect to the lab by WebSocket. */
export function OriginsField({ origins }: { origins: readonly string[] }) {
  const write = useCall('listener.write');
  const [typed, setTyped] = useState<string | null>(null);
  const list = typed?.split(/[\s,]+/).filter((origin) => origin !== '') ?? [...origins];
  const wrong = list.find((origin) => !Origin.safeParse(origin).success);
  const problem = wrong && `${wrong} is not an origin such as https://app.example.com:8443.`;
  const canSave = !problem && list.length > 0 && list.join() !== origins.join();
  const save = async () => {
    if (canSave && (await write.call({ websocket: { origins: list } }))) setTyped(null);
  };
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        void save();
      }}
    >
      <Field
        label="Allowed origins"
        help={`Separated by commas. ${LOCALHOST} is every page of this computer, on any port.`}
        error={problem ?? write.error?.message}
      >
        {(ids) => (
          <>
            <Input {...ids} mono value={typed ?? origins.join(', ')} onChange={setTyped} />
            <Button isDisabled={!canSave} busy={write.isBusy} onPress={() => void save()}>
              Set
            </Button>
          </>
        )}
      </Field>
    </form>
  );
}

/** The field that selects on which of this computer's IP addresses the lab accepts connections from other machines. */
export function AddressField({ address, interfaces }: { address: string } & Pick<ListenerState, 'interfaces'>) {
  const write = useCall('listener.write');
  const options = [
    { id: ALL_ADDRESSES, label: 'All addresses' },
    ...interfaces.map((own) => ({ id: own.address, label: `${own.address} (${own.name})` })),
  ];
  if (!options.some(({ id }) => id === address)) options.push({ id: address, label: `${address} (not connected)` });
  return (
    <Field label="Listen on" error={write.error?.message}>
      {() => (
        <Select
          label="Listen on"
          options={options}
          value={address}
          onChange={(next) => void write.call({ network: { address: next } })}
        />
      )}
    </Field>
  );
}
