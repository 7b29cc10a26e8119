import type { ClientConnection } from '#broker/cluster/lab/model/node.ts';
import { formatRtt } from '#renderer/features/monitor/index.ts';
import { navigate } from '#renderer/state/route.ts';
import { Button } from '#renderer/ui/Button.tsx';
import { count } from '#renderer/ui/figures.ts';
import styles from './inspector.module.css';

interface NodeConnectionsProps {
  connections: readonly ClientConnection[] | undefined;
  isLive: boolean;
}

/** The maximum number of connections that the inspector lists. The Monitor shows all. */
const MAX_SHOWN = 50;

/** Lists the applications that are connected to one node. */
export function NodeConnections({ connections, isLive }: NodeConnectionsProps) {
  if (!isLive) return <p className={styles.foot}>Connections are not recorded. Press Esc to return to live.</p>;
  if (!connections) return null;
  return (
    <>
      {connections.length === 0 && <p className={styles.foot}>No application is connected to this node.</p>}
      {connections.length > 0 && (
        <table className={styles.connections}>
          <thead>
            <tr>
              <th>Client</th>
              <th className={styles.number}>Round trip</th>
              <th className={styles.number}>In</th>
              <th className={styles.number}>Out</th>
            </tr>
          </thead>
          <tbody>
            {connections.slice(0, MAX_SHOWN).map((c) => (
              <tr key={c.cid}>
                <td title={c.name ?? undefined}>{c.name ?? `Client ${c.cid}`}</td>
                <td className={styles.number}>{formatRtt(c)}</td>
                <td className={styles.number}>{count(c.inMessages)}</td>
                <td className={styles.number}>{count(c.outMessages)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <p className={styles.foot}>
        {connections.length > MAX_SHOWN && `${connections.length - MAX_SHOWN} more. `}
        <Button size="sm" variant="quiet" onPress={() => navigate('/monitor/connections')}>
          Show the connections of all nodes
        </Button>
      </p>
    </>
  );
}
