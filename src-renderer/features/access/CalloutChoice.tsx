import type { Callout } from '#broker/cluster/access/model/callout.ts';
import { OPEN_MODE_BYPASS } from '#features/access/model/callout.ts';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from './access.module.css';

interface CalloutChoiceProps {
  callout: Callout | null;
  /** Whether the lab lets clients in without a login. */
  isOpen: boolean;
  onChange: (callout: Callout | null) => void;
}

const KEYS = [
  {
    name: 'issuer',
    letter: 'A',
    label: 'Your issuer key',
    empty: 'Jetlab makes one',
    help: 'The public key with which your service signs.',
  },
  {
    name: 'xkey',
    letter: 'X',
    label: 'Your curve key',
    empty: 'not encrypted',
    help: 'The public key for which the servers encrypt their requests.',
  },
] as const;

/**
 * The switch that enables auth callout, and the fields for its keys. With auth callout, the servers let the user's own
 * service decide on logins.
 */
export function CalloutChoice({ callout, isOpen, onChange }: CalloutChoiceProps) {
  return (
    <section className={styles.block} aria-labelledby="callout">
      <h2 id="callout">Auth callout</h2>
      <Switch isOn={callout !== null} onChange={(isOn) => onChange(isOn ? {} : null)}>
        Ask my service about logins that the lab does not know
      </Switch>
      {callout && isOpen && <p>{OPEN_MODE_BYPASS}</p>}
      {callout && (
        <div className={styles.keys}>
          {KEYS.map(({ name, letter, label, empty, help }) => {
            const key = callout[name];
            const isValid = key === undefined || (key.startsWith(letter) && key.length === 56);
            const error = isValid
              ? null
              : `Write the public key, not its seed. It has 56 characters and begins with ${letter}.`;
            return (
              <Field key={name} label={label} help={help} error={error}>
                {(ids) => (
                  <Input
                    {...ids}
                    mono
                    placeholder={empty}
                    value={key ?? ''}
                    onChange={(text) => onChange({ ...callout, [name]: text.trim() || undefined })}
                  />
                )}
              </Field>
            );
          })}
        </div>
      )}
    </section>
  );
}
