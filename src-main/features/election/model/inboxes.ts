/** One subscription as `/subsz` lists it. `cid` is the same for all subscriptions of a member of a Raft group. */
export interface ListedSubscription {
  subject: string;
  cid: number | null;
  sid: string;
}

/** The inboxes of one member of a Raft group. They stay the same until its process exits. */
export interface RaftInboxes {
  /** The inbox for the responses to the member's vote requests. */
  votes: string;
  /** The inbox for the responses to the member's append entries, while it is the leader. */
  answers: string;
}

/**
 * Finds the inboxes of a server's Raft groups, and returns them by group name. A member subscribes to each inbox
 * immediately before the corresponding Raft subject (`createInternalSubs` in server/raft.go). So each inbox is the
 * subscription whose id comes just before that of the Raft subject.
 */
export function raftInboxesOf(subscriptions: readonly ListedSubscription[]): Map<string, RaftInboxes> {
  const found = new Map<string, RaftInboxes>();
  const members = Map.groupBy(
    subscriptions.filter(({ subject, cid }) => cid !== null && subject.startsWith('$NRG.')),
    ({ cid }) => cid,
  );
  for (const own of members.values()) {
    const sorted = own.toSorted((a, b) => Number(a.sid) - Number(b.sid)).map(({ subject }) => subject);
    const before = (prefix: string) => {
      const at = sorted.findIndex((subject) => subject.startsWith(prefix));
      return sorted.slice(0, Math.max(0, at)).findLast((subject) => subject.startsWith('$NRG.R.'));
    };
    const group = sorted.find((subject) => subject.startsWith('$NRG.V.'))?.slice('$NRG.V.'.length);
    const [votes, answers] = [before('$NRG.V.'), before('$NRG.AE.')];
    if (group !== undefined && group !== '>' && votes && answers) found.set(group, { votes, answers });
  }
  return found;
}
