import { formatFew } from '#basics/text/count.ts';
import { MAX_NODES } from '#broker/cluster/member/model/lab-members.ts';
import { removeServer } from '#broker/cluster/member/model/requests.ts';
import { natsFor } from '#features/codegen/model/nats-command.ts';
import type { Remedy } from '#features/diagnosis/model/finding.ts';
import { action, advice, command } from '#features/diagnosis/model/format.ts';
import type { Group } from './cluster-snapshot.ts';
import { groupsOn, type View } from './view.ts';

const NO_META_LEADER = advice('To remove a member, the meta group needs a leader. Start enough of the others first');
/** Matches the placeholder name that a server reports for a Raft member that it has not seen since its own start. */
const NAMELESS = /^Server name unknown/;

/** Returns the remedies for a node of the lab that has been down for a long time. */
export function labRemedies(node: string, view: View): Remedy[] {
  const start = action('node.start', { node }, command(`Start ${node}`, 'start', node));
  const meta = view.groups.find(({ kind }) => kind === 'meta');
  const isOneCluster =
    meta !== undefined &&
    meta.members.length > 1 &&
    view.nodes.every(({ name, varz }) => !varz?.gateway?.name && meta.members.some((member) => member.node === name));
  if (!isOneCluster) return [start];
  if (meta.leader === null) return [start, NO_META_LEADER];
  const { only, moving } = singleReplicasOn(node, view);
  const deletes = [
    `That deletes the storage of ${node}`,
    only.length > 0 ? `, with the only copy of ${formatFew(only)}` : '',
    moving.length > 0 ? `. The unfinished move of ${formatFew(moving)} may lose data` : '',
  ].join('');
  const change = (verb: string, text: string) =>
    action(
      `member.${verb}`,
      { node },
      command(text, 'node', verb, node, ...(only.length + moving.length > 0 ? ['--confirm', node] : [])),
    );
  const old = view.nodes.find(({ name }) => name === node)?.replacing;
  if (old !== undefined) {
    const finish = `Or finish the replacement of ${old}, which starts ${node} again`;
    return [
      start,
      action('member.replace', { node: old }, command(finish, 'node', 'replace', old)),
      change('remove', `If it will not come back, remove it, which gives up that replacement. ${deletes}`),
    ];
  }
  const remove = `remove it, which leaves a group one replica short if no other node can take it. ${deletes}`;
  // If the lab already has the maximum number of nodes, do not offer to replace the node, because the new node would
  // start before the old one leaves.
  if (meta.members.length >= MAX_NODES) return [start, change('remove', `If it will not come back, ${remove}`)];
  return [
    start,
    change('replace', `If it will not come back, replace it by a new node. ${deletes}`),
    change('remove', `Or ${remove}`),
  ];
}

/** Returns the remedies for a server outside the lab that has been gone for a long time. */
export function remoteRemedies(node: string, peer: string, view: View): Remedy[] {
  const start = advice('Start it, if its storage still exists');
  if (view.groups.some(({ kind, leader }) => kind === 'meta' && leader === null)) return [start, NO_META_LEADER];
  const isNameless = NAMELESS.test(node);
  const { subject, body } = removeServer(node).request;
  const { only } = singleReplicasOn(node, view);
  const text = [
    'If it will not come back, add a server under a new name, and then remove this one.',
    `With a login of the system account, send ${JSON.stringify(isNameless ? { peer_id: peer } : body)} to ${subject}.`,
    `That gives up all that it stored: a stream with its only replica there comes back empty${only.length === 0 ? '' : `, as ${formatFew(only)} will`}`,
  ].join(' ');
  return [start, { text, command: null, nats: natsFor(['node', 'remove', isNameless ? peer : node]) }];
}

/**
 * Returns the single-replica streams and durable consumers that depend on this node. Ephemeral consumers are left out,
 * because their clients recreate them. Those in `only` have no other member. Those in `moving` have another member, but
 * no leader on another node that could confirm that this member's copy is complete.
 */
function singleReplicasOn(node: string, view: View): { only: string[]; moving: string[] } {
  const groups = groupsOn(view, node).filter(
    ({ kind, replicas, leader, isDurable }) =>
      (kind === 'stream' || (kind === 'consumer' && isDurable)) && replicas <= 1 && (leader ?? node) === node,
  );
  const nameOf = ({ stream, consumer }: Group): string => (consumer === null ? `${stream}` : `${stream}/${consumer}`);
  return {
    only: groups.filter(({ members }) => members.length === 1).map(nameOf),
    moving: groups.filter(({ members }) => members.length > 1).map(nameOf),
  };
}
