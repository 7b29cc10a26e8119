import { useState } from 'react';
import type { OutputOf } from '#features/contracts.ts';
import { useCall } from '#renderer/host/index.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { cx } from '#renderer/ui/cx.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Icon } from '#renderer/ui/Icon.tsx';
import styles from '../inspector/inspector.module.css';
import { SubjectText } from '../parts/SubjectText.tsx';

interface AskServerProps {
  /** The concrete subject, without placeholders, to ask the servers about. */
  subject: string;
  /** The streams that store the subject according to the design. */
  planned: readonly string[];
}

type Answer = OutputOf<'design.ask'>;
const MAX_SHOWN = 20;

/** Asks the running servers who receives the subject, and shows how that differs from the design. */
export function AskServer({ subject, planned }: AskServerProps) {
  const call = useCall('design.ask');
  const [answer, setAnswer] = useState<Answer | null>(null);
  const ask = async () => {
    const reported = await call.call({ subject });
    if (reported) setAnswer(reported);
  };
  const shown = answer?.subject === subject ? answer : null;
  return (
    <>
      <div className={styles.actions}>
        <Button size="sm" icon="cluster" busy={call.isBusy} onPress={() => void ask()}>
          Check in the cluster
        </Button>
      </div>
      {call.error && <ErrorNote error={call.error} />}
      {shown && <Answered answer={shown} planned={planned} />}
    </>
  );
}

function Answered({ answer, planned }: { answer: Answer; planned: readonly string[] }) {
  const { streams, subscriptions } = answer;
  const missing = planned.filter((name) => !streams.includes(name));
  const more = streams.filter((name) => !planned.includes(name));
  const rows = subscriptions?.slice(0, MAX_SHOWN) ?? [];
  return (
    <div role="status">
      <p className={styles.caption}>
        {streams.length === 0 ? 'No stream in the cluster stores it' : `Stored by ${streams.join(', ')}`}
        {subscriptions === null
          ? '. The servers do not report subscriptions for wildcards.'
          : subscriptions.length === 0
            ? ', and nobody is subscribed to it.'
            : `, and ${counted(subscriptions.length, 'subscription')} would receive it.`}
      </p>
      {missing.length + more.length > 0 && (
        <p className={cx(styles.caption, 'inline gap-4')}>
          <Icon name="warn" size={12} className="text-down" />
          {[
            missing.length === 0 ? '' : `Only in the plan: ${missing.join(', ')}.`,
            more.length === 0 ? '' : `Only in the cluster: ${more.join(', ')}.`,
          ]
            .filter(Boolean)
            .join(' ')}
        </p>
      )}
      {rows.length > 0 && (
        <table className={styles.table}>
          <thead className="visually-hidden">
            <tr>
              <th scope="col">Server</th>
              <th scope="col">Subscribed to</th>
              <th scope="col">Client</th>
            </tr>
          </thead>
          <tbody>
            {rows.map((row, at) => (
              <tr key={at}>
                <td>{row.node}</td>
                <td>
                  <SubjectText subject={row.subject} />
                </td>
                <td>{row.queue === null ? row.client : `${row.client}, queue ${row.queue}`}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {subscriptions !== null && subscriptions.length > MAX_SHOWN && (
        <p className={styles.caption}>{counted(subscriptions.length - MAX_SHOWN, 'more')} not shown.</p>
      )}
    </div>
  );
}
