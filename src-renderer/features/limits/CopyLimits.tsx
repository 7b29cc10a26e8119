import type { OutputOf } from '#features/contracts.ts';
import { useCall, useTopic } from '#renderer/host/index.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Select } from '#renderer/ui/Select.tsx';

interface CopyLimitsProps {
  onRead: (read: OutputOf<'limits.ofConnection'>, connection: string) => void;
}

/** Lets the user copy the limits of a saved connection into the form. */
export function CopyLimits({ onRead }: CopyLimitsProps) {
  const connections = useTopic('connection.list', null) ?? [];
  const read = useCall('limits.ofConnection');
  const copy = async (id: string) => {
    const found = await read.call({ id, tier: null });
    if (found) onRead(found, connections.find((connection) => connection.id === id)?.label ?? id);
  };
  return (
    <>
      <Field
        label="Copy from"
        layout="left"
        help="Fills the form with the limits of a connection, such as production. Nothing changes there."
      >
        {(ids) => (
          <Select
            {...ids}
            label="Copy from"
            placeholder={
              read.isBusy ? 'Reading…' : connections.length === 0 ? 'No connection yet' : 'Choose a connection'
            }
            isDisabled={read.isBusy || connections.length === 0}
            options={connections.map(({ id, label }) => ({ id, label }))}
            value={null}
            onChange={(id) => void copy(id)}
          />
        )}
      </Field>
      {read.error && <ErrorNote error={read.error} />}
    </>
  );
}
