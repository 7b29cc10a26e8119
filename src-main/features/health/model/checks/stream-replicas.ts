import { formatPercent } from '#basics/text/count.ts';
import { ofStreams, passes, unreported, type Check } from '../check.ts';

const MAX_SHARE = 0.1;
const IN_TRANSIT_MS = 1_000;

export const streamReplicas: Check = {
  code: 'JETSTREAM_001',
  title: 'Replicas that are behind',
  why: 'If the leader fails now, the stream waits for such a replica, or loses what it does not have.',
  how: 'For 10 s, the last sequence of a replica is over 10 % behind the highest one.',
  severity: 'critical',
  mustLast: true,
  judge: ofStreams(({ name, copies, group }, view) => {
    if (copies.length < 2)
      return (group?.replicas ?? 1) > 1 ? unreported(view, 'its replica') : passes({ Replicas: 1 });
    const highest = Math.max(...copies.map(({ detail }) => detail.state.last_seq));
    const ahead = copies.filter(({ detail }) => detail.state.last_seq === highest);
    // Compute the latest time at which the newest message can have been stored. The nodes are polled at different
    // moments, so a replica that was polled before that time does not count as missing the message.
    const thereAt = Math.min(
      ...ahead.map(({ detail, reportedAt }) =>
        Math.min(reportedAt, (Date.parse(detail.state.last_ts ?? '') || 0) + IN_TRANSIT_MS),
      ),
    );
    const isCatchingUp = (node: string) =>
      group?.members.some((member) => member.node === node && member.role === 'catching-up');
    const late = copies.filter(
      ({ node, detail, reportedAt }) =>
        highest - detail.state.last_seq > highest * MAX_SHARE && (reportedAt >= thereAt || isCatchingUp(node)),
    );
    const [worst] = late;
    const evidence = Object.fromEntries(
      copies.map(({ node, detail }) => [`Last sequence on ${node}`, detail.state.last_seq]),
    );
    if (worst === undefined)
      return copies.length < (group?.replicas ?? 0) ? unreported(view, 'its replica') : passes(evidence);
    const isEmpty = ahead.every(({ detail }) => detail.state.messages === 0);
    const behind = highest - worst.detail.state.last_seq;
    return {
      ...(isEmpty && { severity: 'warning' }),
      cause: `${name} is ${formatPercent((100 * behind) / highest)} behind on ${late.map(({ node }) => node).join(', ')}.`,
      evidence,
      effect: isEmpty
        ? 'The replica that is ahead stores no message now, so this one lacks only sequences.'
        : 'Reads from this replica can miss the newest messages.',
      ways: ['Wait if its server has just started', 'Check the disk and the network of this server'],
    };
  }),
};
