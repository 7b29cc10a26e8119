import type { ReactNode } from 'react';
import { PROTOCOL_NAMES, type Listeners } from '#broker/cluster/link/model/listeners.ts';
import { listenerHelp } from '#features/listener/model/help.ts';
import {
  allUrlsOf,
  isOpen,
  LISTENER_TITLES,
  needsRestart,
  type ListenerName,
  type ListenerState,
} from '#features/listener/model/state.ts';
import { useRestart } from '#renderer/features/lab-state/index.ts';
import { useAnswer, useTopic } from '#renderer/host/index.ts';
import { useNow } from '#renderer/state/now.ts';
import { Code } from '#renderer/ui/Code.tsx';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Field } from '#renderer/ui/Field.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Switch } from '#renderer/ui/Switch.tsx';
import styles from './listener.module.css';

const POLL_MS = 5_000;

interface ListenerSectionProps {
  state: ListenerState;
  name: ListenerName;
  /** A text for the user that explains what the listener is for. */
  text: string;
  /** The settings to write when the user switches the listener on (`opened`) or off (`closed`). */
  opened: Partial<Listeners>;
  closed: Partial<Listeners>;
  /** An input for a setting specific to this listener. It is shown while the listener is on. */
  field?: ReactNode;
}

/**
 * The on/off switch of one listener. While the listener is on, also shows its URLs, its login and sample client code.
 */
export function ListenerSection({ state, name, text, opened, closed, field }: ListenerSectionProps) {
  const write = useRestart('listener.write');
  const isOn = isOpen(state, name);
  const change = isOn ? closed : opened;
  const restarts = needsRestart(state, { ...state, ...change });
  const title = LISTENER_TITLES[name];
  return (
    <section className={styles.section} aria-label={title}>
      <header>
        <Switch isOn={isOn} isDisabled={write.isBusy} onChange={() => void write.call(change)}>
          <h2>{title}</h2>
        </Switch>
        <p>{text}</p>
        {restarts && (
          <p className={styles.restart} role="status">
            {write.isBusy ? 'The nodes restart…' : 'A change restarts the nodes.'}
          </p>
        )}
      </header>
      {write.question}
      {write.error && <ErrorNote error={write.error} />}
      {isOn && <Help state={state} name={name} field={field} />}
    </section>
  );
}

function Help({ state, name, field }: Pick<ListenerSectionProps, 'state' | 'name' | 'field'>) {
  const mode = useTopic('access.state', null)?.mode;
  const { answer: login } = useAnswer('listener.login', { name, user: null }, { again: mode });
  const { answer: problems } = useAnswer('listener.problems', name === 'websocket' ? undefined : null, {
    again: useNow(POLL_MS),
  });
  if (!login) return null;
  const { urls, sample } = listenerHelp(state, name, login);
  const secret = login.user === null ? 'JWT' : 'password';
  const lists =
    name === 'network'
      ? state.hosts.flatMap((host) =>
          allUrlsOf(state, host).map((list) => ({
            label: `${PROTOCOL_NAMES[list.protocol]} on ${host}`,
            urls: list.urls,
          })),
        )
      : [{ label: 'Addresses', urls }];
  return (
    <div className={styles.help}>
      <div className={styles.facts}>
        {problems?.[name].map((problem) => (
          <Note key={problem} kind="late">
            {problem}
          </Note>
        ))}
        {field}
        {lists.map((list) => (
          <Field key={list.label} label={list.label}>
            {() => (
              <CopyValue value={list.urls.join(',')} label="URL list">
                {list.urls.map((url) => (
                  <span key={url} className={styles.url}>
                    {url}
                  </span>
                ))}
              </CopyValue>
            )}
          </Field>
        ))}
        {(login.password ?? login.creds) !== null && (
          <Field label="Login">
            {() => (
              <span className="line">
                {login.user !== null && <CopyValue value={login.user} label="user" />}
                {login.creds !== null && <CopyValue value={login.creds} label="credentials file" />}
                {login.password !== null && (
                  <CopyValue value={login.password} label={secret}>
                    {secret} ••••••••
                  </CopyValue>
                )}
              </span>
            )}
          </Field>
        )}
      </div>
      <Field label={sample.fileName}>{() => <Code label={sample.fileName} text={sample.code} />}</Field>
    </div>
  );
}
