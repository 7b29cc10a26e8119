import { useState } from 'react';
import { Button } from '#renderer/ui/Button.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Segmented } from '#renderer/ui/Segmented.tsx';

interface PortFieldProps {
  /** The first client port that the user has chosen; `null` for automatic ports. */
  value: number | null;
  /** The first client port of the running cluster. */
  inUse: number | undefined;
  onChange: (value: number | null) => void;
}

/**
 * The lowest and highest value of `Settings.portBase`, the lab's first port. The lab's other ports reach up to
 * `portBase + 4002`.
 */
const LOWEST = 1_024;
const HIGHEST = 4_992;
const DEFAULT = 4_222;

/** Chooses automatic ports or a custom first port. Takes effect at the next start of the cluster. */
export function PortField({ value, inUse, onChange }: PortFieldProps) {
  const [text, setText] = useState(String(value ?? DEFAULT));
  const port = Number(text);
  const isValid = Number.isInteger(port) && port >= LOWEST && port <= HIGHEST;
  const help =
    inUse !== undefined && value !== null && inUse !== value
      ? `The cluster uses this port after its next start. The current port is ${inUse}.`
      : 'Automatic uses port 4222, or the next free ports. A change takes effect at the next start.';
  return (
    <Field
      label="First client port"
      layout="left"
      help={help}
      error={value !== null && !isValid ? `Enter a whole number from ${LOWEST} to ${HIGHEST}.` : null}
    >
      {(ids) => (
        <>
          <Segmented
            label="First client port"
            options={[
              { id: 'automatic', label: 'Automatic' },
              { id: 'fixed', label: 'Fixed' },
            ]}
            value={value === null ? 'automatic' : 'fixed'}
            onChange={(choice) => onChange(choice === 'automatic' ? null : isValid ? port : DEFAULT)}
          />
          {value !== null && (
            <>
              <Input {...ids} mono inputMode="numeric" value={text} onChange={setText} />
              <Button isDisabled={!isValid || port === value} onPress={() => onChange(port)}>
                Set
              </Button>
            </>
          )}
        </>
      )}
    </Field>
  );
}
