import type { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';
import { ActionMenu, menuEntry, type ActionTools } from '#renderer/actions/index.ts';
import { stepDown } from '#renderer/actions/lab/index.ts';
import { moveReplica } from '#renderer/features/member/index.ts';
import { cx } from '#renderer/ui/cx.ts';
import { Icon, type IconName } from '#renderer/ui/Icon.tsx';
import { IconButton } from '#renderer/ui/IconButton.tsx';
import { catchUpFigure, formatGroupQuorum, formatMember, successors } from './raft-view.ts';
import styles from './RaftTable.module.css';

interface RaftRowProps {
  group: RaftGroup;
  index: number;
  nodes: readonly string[];
  /** The nodes that a network fault has cut off from all other nodes, or from this group's leader. */
  cutOff: readonly string[];
  isChosen: boolean;
  onChoose: () => void;
}

/** The table row of one Raft group: its name, a warning if it has lost its quorum, and the role of each node. */
export function RaftRow({ group, index, nodes, cutOff, isChosen, onChoose }: RaftRowProps) {
  const words = `${group.label}. ${formatGroupQuorum(group)}${group.term === null ? '' : `, term ${group.term}`}`;
  return (
    <tr
      className={cx(styles.row, isChosen && styles.chosen)}
      aria-rowindex={index + 2}
      onClick={onChoose}
      title={words}
    >
      <th scope="row" className={cx(group.kind === 'consumer' && styles.consumer)}>
        <span className={styles.name}>
          {!group.quorum.held && <Icon name="down" size={12} label="No quorum" className="text-down" />}
          <button
            type="button"
            aria-pressed={isChosen}
            aria-label={`Show roles for ${words}`}
            className={cx(styles.choose, group.kind !== 'meta' && styles.data)}
            onClick={onChoose}
          >
            {group.kind === 'consumer' ? group.consumer : group.label}
          </button>
          <RowMenu group={group} />
        </span>
      </th>
      {nodes.map((node) => (
        <td key={node}>
          <Role member={group.members.find((m) => m.node === node)} isCutOff={cutOff.includes(node)} />
        </td>
      ))}
    </tr>
  );
}

function RowMenu({ group }: { group: RaftGroup }) {
  const stream = group.kind === 'stream' ? group.stream : null;
  if (group.replicas < 2 && stream === null) return null;
  const leaders = (tools: ActionTools) => [
    menuEntry({ ...stepDown, kind: 'plain' }, { group: group.id }, tools),
    ...successors(group).map((preferred) => ({
      ...menuEntry({ ...stepDown, kind: 'plain' }, { group: group.id, preferred }, tools),
      id: `stepDown ${preferred}`,
    })),
  ];
  const groups = (tools: ActionTools) => [
    { entries: group.replicas < 2 ? [] : leaders(tools) },
    { entries: stream === null ? [] : [menuEntry(moveReplica, { stream }, tools)] },
  ];
  const label = group.replicas < 2 ? `Move the replica of ${group.label}` : `Move the leader of ${group.label}`;
  return (
    <span className={styles.more} onClick={(event) => event.stopPropagation()} role="presentation">
      <ActionMenu label={`Leader of ${group.label}`} groups={groups}>
        <IconButton icon="more" label={label} size="sm" iconSize={14} />
      </ActionMenu>
    </span>
  );
}

const icons: Record<RaftMember['role'], IconName> = {
  leader: 'leader',
  follower: 'follower',
  'catching-up': 'catching-up',
  offline: 'down',
  unknown: 'pending',
};

function Role({ member, isCutOff }: { member: RaftMember | undefined; isCutOff: boolean }) {
  const words = formatMember(member);
  if (!member) return <span className={styles.none} aria-label={words} role="img" title={words} />;
  // Show "cut off" instead of offline, because the node may still be running behind a cut link.
  if (isCutOff && (member.role === 'offline' || member.role === 'unknown'))
    return (
      <span className={cx(styles.role, 'text-cut')} title="cut off">
        <Icon name="cut" size={14} label="cut off" />
      </span>
    );
  return (
    <span className={cx(styles.role, styles[member.role])} title={words}>
      <Icon name={icons[member.role]} size={14} label={words} />
      {member.role === 'catching-up' && <span className={styles.share}>{catchUpFigure(member)}</span>}
    </span>
  );
}
