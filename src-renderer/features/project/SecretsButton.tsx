import { useState, type SyntheticEvent } from 'react';
import { useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Popover } from '#renderer/ui/Popover.tsx';
import styles from './project.module.css';

/**
 * The button with which the user enters the secrets that a request uses. They are stored in the computer's keychain.
 * Renders nothing if the request uses no secrets.
 */
export function SecretsButton({ names }: { names: readonly string[] }) {
  if (names.length === 0) return null;
  return (
    <Popover
      label="Secrets"
      placement="bottom end"
      className={styles.secrets}
      trigger={
        <Button size="sm" variant="quiet" icon="lock">
          Secrets
        </Button>
      }
    >
      <p className="text-2 fs-12">
        They go into the keychain of this computer, for this project only. An environment variable of the same name
        comes first.
      </p>
      {names.map((name) => (
        <Secret key={name} name={name} />
      ))}
    </Popover>
  );
}

function Secret({ name }: { name: string }) {
  const [secret, setSecret] = useState('');
  const [isKept, setKept] = useState(false);
  const keep = useCall('request.keepSecret');
  const submit = async (event: SyntheticEvent) => {
    event.preventDefault();
    if (secret === '' || (await keep.call({ name, secret })) === undefined) return;
    setSecret('');
    setKept(true);
  };
  return (
    <form className={styles.stack} onSubmit={(event) => void submit(event)}>
      <Field label={name} help={isKept && <span role="status">It is in the keychain now.</span>}>
        {(ids) => (
          <div className="line">
            <Input {...ids} type="password" autoComplete="off" className="grow" value={secret} onChange={setSecret} />
            <Button type="submit" busy={keep.isBusy} isDisabled={secret === ''}>
              Keep
            </Button>
          </div>
        )}
      </Field>
      {keep.error && <ErrorNote error={keep.error} />}
    </form>
  );
}
