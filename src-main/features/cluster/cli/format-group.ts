import { UNKNOWN } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { RaftGroup, RaftMember } from '#broker/cluster/raft/model/raft.ts';
import type { Style } from '#cli/format/style.ts';
import { table } from '#cli/format/table.ts';

/** The name of a group on the command line: the reverse of `groupId`. */
export function groupName(group: Pick<RaftGroup, 'kind' | 'stream' | 'consumer'>): string {
  if (group.kind === 'meta') return 'meta';
  return group.kind === 'stream' ? (group.stream ?? '') : `${group.stream}/${group.consumer}`;
}

/** Formats the output of `jetlab groups`: every Raft group, with its state on each node. */
export function groupLines(groups: readonly RaftGroup[], style: Style): string[] {
  const nodes = [...new Set(groups.flatMap((group) => group.members.map((member) => member.node)))].toSorted();
  return table(
    [
      { title: 'GROUP' },
      { title: 'REPLICAS', align: 'right' },
      { title: 'QUORUM' },
      { title: 'TERM', align: 'right' },
      { title: 'LEADER' },
      ...nodes.map((node) => ({ title: node })),
    ],
    groups.map((group) => [
      style.strong(groupName(group)),
      String(group.replicas),
      formatQuorum(group, style),
      String(group.term ?? UNKNOWN),
      group.leader ?? style.late('none'),
      ...nodes.map((node) =>
        formatMember(
          group.members.find((member) => member.node === node),
          style,
        ),
      ),
    ]),
  );
}

function formatQuorum({ quorum }: RaftGroup, style: Style): string {
  const text = `${quorum.online} up, needs ${quorum.needed}`;
  return quorum.held ? text : style.bad(`${text}: lost`);
}

function formatMember(member: RaftMember | undefined, style: Style): string {
  switch (member?.role) {
    case undefined:
      return '';
    case 'leader':
      return style.strong('leader');
    case 'follower':
      return 'follower';
    case 'catching-up':
      return style.late(member.behind === null ? 'catching up' : `${formatCountOf(member.behind, 'message')} behind`);
    case 'offline':
      return style.bad('offline');
    case 'unknown':
      return style.faint('unknown');
  }
}
