import { Chip } from './Chip.tsx';
import { Plate } from './Plate.tsx';

interface ReplicaPlatesProps {
  nodes: readonly string[];
  leader: string | null;
  /** The nodes to mark as down. */
  down?: readonly string[] | undefined;
}

/**
 * Shows a badge for each node that has a replica of a stream, with the leader marked. Without a leader, shows only "no
 * leader".
 */
export function ReplicaPlates({ nodes, leader, down = [] }: ReplicaPlatesProps) {
  if (leader === null) return <Chip kind="down">no leader</Chip>;
  return (
    <span className="inline gap-4">
      {nodes.map((node) => (
        <Plate
          key={node}
          name={node}
          role={node === leader ? 'leader' : down.includes(node) ? 'down' : 'follower'}
          size="sm"
          withIcon
        />
      ))}
    </span>
  );
}
