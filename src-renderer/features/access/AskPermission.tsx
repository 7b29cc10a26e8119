import { useState } from 'react';
import { LAB_USER, type AccessState } from '#broker/cluster/access/model/access.ts';
import type { AccessAnswer } from '#features/access/model/may.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { Chip } from '#renderer/ui/Chip.tsx';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Input } from '#renderer/ui/Input.tsx';
import { Note } from '#renderer/ui/Note.tsx';
import { Select } from '#renderer/ui/Select.tsx';
import styles from './access.module.css';

/**
 * A form that checks what a NATS user may do with a subject. It shows both what the saved rules say and what a server
 * answers.
 */
export function AskPermission({ state }: { state: AccessState }) {
  const users = [LAB_USER, ...state.accounts.flatMap((account) => account.users.map(({ name }) => name))];
  const [chosen, setUser] = useState<string | null>(null);
  const [subject, setSubject] = useState('');
  const user = users.find((name) => name === chosen) ?? users[1] ?? LAB_USER;
  const input = subject.trim() === '' ? undefined : { user, subject: subject.trim() };
  const { answer, error } = useAnswer('access.ask', input, { again: JSON.stringify(state), quietMs: 300 });
  return (
    <section className={styles.block} aria-labelledby="ask">
      <h2 id="ask">What may a user do?</h2>
      <div className={styles.ask}>
        <Select
          label="User"
          mono
          options={users.map((name) => ({ id: name, label: name }))}
          value={user}
          onChange={setUser}
        />
        <Input aria-label="Subject" mono placeholder="orders.created" value={subject} onChange={setSubject} />
      </div>
      {input && error && <ErrorNote error={error} />}
      {input && answer && <Answer answer={answer} />}
    </section>
  );
}

function Answer({ answer: { rules, server, user, subject } }: { answer: AccessAnswer }) {
  const reported = server !== null && 'node' in server ? server : null;
  const rows = [
    { act: 'publish on', rule: rules.publish, by: reported?.publish ?? null },
    { act: 'subscribe to', rule: rules.subscribe, by: reported?.subscribe ?? null },
  ];
  return (
    <div role="status" className="stack gap-6">
      {rows.map(({ act, rule, by }) => (
        <span key={act} className="line">
          <Chip kind={rule?.allowed ? 'ok' : 'down'}>{rule?.allowed ? 'yes' : 'no'}</Chip>
          <span>
            {user} {rule?.allowed ? 'may' : 'may not'} {act} <span className="mono">{subject}</span>:{' '}
            {rule?.because ?? 'nobody can publish on wildcards'}.
            {by !== null && ` ${reported?.node} ${by ? 'allows' : 'refuses'} it.`}
          </span>
        </span>
      ))}
      {server === null && <span className="text-2">No server runs, so only the rules answer.</span>}
      {server !== null && 'problem' in server && <Note kind="late">{server.problem}.</Note>}
    </div>
  );
}
