import { formatCountOf } from '#basics/text/count.ts';
import { formatUptime } from '#basics/text/elapsed.ts';
import type { NodeState } from '#broker/cluster/lab/model/node.ts';
import type { Trouble } from '#features/diagnosis/model/trouble.ts';
import { inconclusive, passes, unreported, type Check, type Judged, type Judgement } from '../check.ts';
import { lastContact } from '../last-contact.ts';
import { labRemedies, remoteRemedies } from '../member-remedies.ts';
import { groupsOn, type View } from '../view.ts';

/** How long a server must be gone before it is reported. A restart or an upgrade takes less time. */
const LONG_MS = 5 * 60_000;

export const memberGone: Check = {
  code: 'JETLAB_MEMBER_GONE',
  title: 'Members that have been gone for long',
  why: 'The servers never replace a member by themselves. It counts for every quorum until somebody removes it.',
  how: 'For 5 min, no leader has had contact with a server that does not answer, or Jetlab knows that its process has ended. A node that somebody stopped on purpose is only a note.',
  severity: 'warning',
  judge(view) {
    const servers = view.nodes.filter(({ isOfLeaders }) => !isOfLeaders);
    const isLab = servers.some(({ process }) => process !== null);
    const members = isLab ? [] : view.groups.flatMap((group) => group.members.map(({ node }) => node));
    const names = new Set([...servers.map(({ name }) => name), ...members]);
    const judged = [...names].map((node): Judged => {
      const { process, jsz } = servers.find(({ name }) => name === node) ?? {};
      const judgement = process
        ? ofProcess(node, process, view)
        : jsz
          ? passes({ Answers: true })
          : ofReports(node, view);
      return [{ kind: 'node', node }, judgement];
    });
    // For an ordinary account, also report the cluster as not checked, because such an account sees only the servers
    // that have a replica of its streams.
    return servers.length === 0 ? [[{ kind: 'cluster' }, unreported(view, 'the meta group')], ...judged] : judged;
  },
};

function ofProcess(node: string, process: NodeState, view: View): Judgement {
  const isDown = process.at === 'crashed' || (process.at === 'stopped' && process.how !== 'never-started');
  if (!isDown) return passes({ Process: process.at });
  const length = formatUptime(view.at - process.since);
  if (view.at - process.since < LONG_MS) return passes({ 'Down for': length });
  return {
    ...consequences(node, view, { 'Down for': length }),
    severity: process.at === 'stopped' ? 'info' : 'warning',
    cause: `${node} has been down for ${length}, and is still a member.`,
    ways: labRemedies(node, view),
  };
}

function ofReports(node: string, view: View): Judgement {
  if (view.streams.some(({ detail }) => detail?.cluster?.leader === node))
    return passes({ 'Answers as a leader': true });
  const contact = lastContact(node, view);
  if (contact === null) return inconclusive('no leader reports when it last had contact with this server');
  const length = `${contact.isLowerBound ? 'at least ' : ''}${formatUptime(contact.agoMs)}`;
  if (contact.agoMs < LONG_MS) {
    return contact.isLowerBound
      ? inconclusive('the leaders have had no contact with this server, but were elected less than 5 min ago')
      : passes({ 'Last contact': `${length} ago` });
  }
  return {
    ...consequences(node, view, { 'Without contact for': length, 'Peer id': contact.peer }),
    cause: `No leader has had contact with ${node} for ${length}, and it is still a member.`,
    ways: remoteRemedies(node, contact.peer, view),
  };
}

function consequences(node: string, view: View, figures: Trouble['evidence']): Pick<Trouble, 'evidence' | 'effect'> {
  const streams = groupsOn(view, node).filter(({ kind }) => kind === 'stream').length;
  return {
    evidence: { ...figures, 'Reported streams with a replica there': streams },
    effect: `The servers do not replace it by themselves.${streams === 0 ? '' : ` ${formatCountOf(streams, 'stream lacks', 'streams lack')} a replica until it returns or is removed.`}`,
  };
}
