import { Chip } from './Chip.tsx';
import { Plate } from './Plate.tsx';

/** The nodes with a stream's replicas. Marks the leader, or says that there is none. */
export function ReplicaPlates({ nodes, leader }: { nodes: readonly string[]; leader: string | null }) {
  if (leader === null) return <Chip kind="down">no leader</Chip>;
  return (
    <span className="inline gap-4">
      {nodes.map((node) => (
        <Plate key={node} name={node} role={node === leader ? 'leader' : 'follower'} size="sm" withIcon />
      ))}
    </span>
  );
}
