import type { ClientConnection } from '#broker/cluster/lab/model/node.ts';
import { useAnswer } from '#renderer/host/index.ts';
import { ErrorNote } from '#renderer/ui/ErrorNote.tsx';
import { Facts } from '#renderer/ui/Facts.tsx';
import { counted } from '#renderer/ui/figures.ts';
import { Inspector, Section } from '#renderer/ui/Inspector.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { formatClient } from './connections-view.ts';
import styles from './ConnectionsTab.module.css';

interface ConnectionDetailProps {
  connection: ClientConnection;
  onClose: () => void;
}

/** One connection with its subscriptions. */
export function ConnectionDetail({ connection, onClose }: ConnectionDetailProps) {
  const { node, cid, name, account, subscriptions } = connection;
  const { answer, error } = useAnswer('node.subscriptions', { node, cid }, { again: subscriptions });
  return (
    <Inspector
      label="Connection"
      onClose={onClose}
      head={
        <>
          <Plate name={node} size="sm" />
          <h2 className="ellipsis">{name ?? `Client ${cid}`}</h2>
        </>
      }
    >
      <Section>
        <Facts
          rows={[
            ['CID', String(cid)],
            ['Client', formatClient(connection) ?? 'unknown'],
            ['Account', account ?? 'unknown'],
          ]}
        />
      </Section>
      <Section title={answer ? counted(answer.length, 'subscription') : 'Subscriptions'}>
        {error && <ErrorNote error={error} />}
        {answer?.length === 0 && <p className="text-2 fs-12">This connection receives no messages.</p>}
        <ul className={styles.subscriptions}>
          {answer?.map(({ subject, queue, messages }, i) => (
            <li key={i}>
              <span className="mono">{subject}</span>
              <small>
                {queue !== null && `queue group ${queue}, `}
                {counted(messages, 'message')} received
              </small>
            </li>
          ))}
        </ul>
      </Section>
    </Inspector>
  );
}
