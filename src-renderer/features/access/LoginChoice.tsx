import type { Access, AccessState } from '#broker/cluster/access/model/access.ts';
import { useCall } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { ChoiceCards } from '#renderer/ui/ChoiceCards.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import styles from './access.module.css';

interface LoginChoiceProps {
  access: Access;
  state: AccessState;
  onChange: (part: Partial<Access>) => void;
}

const DAY_MS = 86_400_000;

/** The controls that set how clients log in, and whether their connections are encrypted. */
export function LoginChoice({ access, state, onChange }: LoginChoiceProps) {
  const renew = useCall('access.renew');
  const now = useNow(60_000);
  const end = state.certificatesEnd;
  return (
    <section className={styles.block} aria-labelledby="login-mode">
      <h2 id="login-mode">How clients log in</h2>
      <ChoiceCards
        label="How clients log in"
        value={access.mode}
        onChange={(mode) => onChange({ mode })}
        options={[
          { id: 'open', label: 'Open', text: 'Clients need no login. The users below can log in too.' },
          { id: 'users', label: 'Users', text: 'Each client needs a password or an NKey.' },
          { id: 'operator', label: 'Operator', text: 'Each client needs a credentials file, which has a JWT.' },
        ]}
      />
      <ChoiceCards
        label="Encryption"
        value={access.encryption}
        onChange={(encryption) => onChange({ encryption })}
        options={[
          { id: 'none', label: 'Not encrypted', text: 'As on a trusted network.' },
          { id: 'tls', label: 'TLS', text: 'Clients trust the authority that Jetlab makes for this lab.' },
          { id: 'mutual', label: 'Mutual TLS', text: 'Clients also need a certificate of that authority.' },
        ]}
      />
      {end !== null && access.encryption !== 'none' && (
        <div className="line">
          <span className="text-2">
            The certificates are valid until {new Date(end).toLocaleDateString()}
            {end < now + 30 * DAY_MS ? ', which is soon. The next start of the lab renews them.' : '.'}
          </span>
          <Button busy={renew.isBusy} onPress={() => void renew.call(null)}>
            Renew now
          </Button>
        </div>
      )}
      {renew.error && <ErrorNote error={renew.error} />}
      {(state.mode !== 'open' || state.encryption !== 'none') && (
        <p className="text-2 fs-12">
          Certificates, credentials and seeds are in <CopyValue value={state.folder} label="folder with the files" />
        </p>
      )}
    </section>
  );
}
