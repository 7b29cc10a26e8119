import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { CopyValue } from '#renderer/ui/CopyValue.tsx';
import { Plate } from '#renderer/ui/Plate.tsx';
import { TableHead } from '#renderer/ui/TableHead.tsx';
import styles from './ConnectionsScreen.module.css';

interface NodeAddressesProps {
  lab: LabSnapshot;
}

/** Client and monitor addresses of each node. */
export function NodeAddresses({ lab }: NodeAddressesProps) {
  return (
    <div className={styles.addresses}>
      <table aria-label="Node addresses">
        <TableHead titles={['Node', 'Clients', 'Monitor']} />
        <tbody>
          {lab.nodes.map(({ name, ports, state }) => (
            <tr key={name}>
              <td>
                <Plate name={name} size="sm" role={isDown(state.at) ? 'down' : plateRole(lab, name)} />{' '}
                <span className="text-3 fs-11">{lab.sites?.find(({ nodes }) => nodes.includes(name))?.name}</span>
              </td>
              <td>
                <CopyValue value={`nats://127.0.0.1:${ports.client}`} label={`client URL of ${name}`} />
              </td>
              <td>
                <CopyValue value={`http://127.0.0.1:${ports.monitor}`} label={`monitor address of ${name}`} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function isDown(at: string): boolean {
  return at === 'stopped' || at === 'crashed';
}

function plateRole(lab: LabSnapshot, name: string) {
  return lab.meta.leader === name ? 'leader' : 'follower';
}
