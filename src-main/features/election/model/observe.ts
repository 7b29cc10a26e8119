import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Election, GroupFacts, ObservedMessage, MessageOf } from './observed.ts';

/** The observed messages of one Raft group. */
export interface Observation {
  /** The newest messages, oldest first. */
  recent: readonly ObservedMessage[];
  /** The last append entry that reached each server. */
  lastAt: Readonly<Record<NodeName, MessageOf<'append'>>>;
  /** The last election, or the current one. */
  election: Election | null;
}

export const NOTHING_OBSERVED: Observation = { recent: [], lastAt: {}, election: null };

const MAX_RECENT = 60;
/**
 * The maximum number of messages kept for one election. A node that is cut off requests votes every few seconds, for as
 * long as the cut lasts.
 */
const MAX_IN_ELECTION = 160;
/**
 * Two equal Raft messages within this many milliseconds count as one message seen at two servers. The time is short for
 * append entries and their responses, because equal heartbeats repeat every second. It is long for vote requests and
 * votes, which are unique in a term.
 */
const SAME_WITHIN_MS = { append: 500, answer: 500, request: 10_000, vote: 10_000 };
/**
 * After this time without a vote request, the next request begins a new election. A candidate normally retries after 4
 * to 9 s.
 */
const GAVE_UP_MS = 20_000;
/** How long after the win late votes and responses still count as part of the election. */
const LATE_MS = 2_000;

/**
 * Returns the observation with one more Raft message, which one server has received. If the observation already has the
 * same message from another server, only adds the new server to its `heard` list.
 *
 * @param message a message whose `heard` list names exactly one server
 * @param facts returns the group's facts, for an election that begins with this message
 */
export function observe(
  before: Observation,
  message: ObservedMessage,
  facts: () => GroupFacts & Pick<Election, 'group'>,
): Observation {
  const recent = merged(before.recent, message);
  const inElection = before.election && merged(before.election.messages, message);
  const lastAt =
    message.kind === 'append'
      ? { ...before.lastAt, ...Object.fromEntries(message.heard.map(({ node }) => [node, message])) }
      : before.lastAt;
  if (recent || inElection) {
    return {
      recent: recent ?? before.recent,
      lastAt,
      election: before.election && inElection ? { ...before.election, messages: inElection } : before.election,
    };
  }
  return {
    recent: [...before.recent, message].slice(-MAX_RECENT),
    lastAt,
    election: electionWith(before, message, facts),
  };
}

/**
 * If `list` already has the same message from another server, returns a copy of `list` in which that message's `heard`
 * also names the new server. Otherwise returns `null`.
 */
function merged(list: readonly ObservedMessage[], message: ObservedMessage): ObservedMessage[] | null {
  const [here] = message.heard;
  const content = contentOf(message);
  const at = list.findIndex(
    (item) =>
      item.kind === message.kind &&
      item.from === message.from &&
      item.term === message.term &&
      message.at - item.at <= SAME_WITHIN_MS[message.kind] &&
      !item.heard.some(({ node }) => node === here?.node) &&
      contentOf(item) === content,
  );
  const known = list[at];
  if (!known || !here) return null;
  const afterMs = Math.round((message.at - known.at) * 100) / 100;
  return list.with(at, { ...known, heard: [...known.heard, { node: here.node, afterMs }] }) as ObservedMessage[];
}

function contentOf(message: ObservedMessage): string {
  return JSON.stringify({ ...message, at: 0, heard: 0 });
}

function electionWith(
  before: Observation,
  message: ObservedMessage,
  facts: () => GroupFacts & Pick<Election, 'group'>,
): Election | null {
  const { election } = before;
  switch (message.kind) {
    case 'request':
      return election && isPartOf(election, message)
        ? withMessages(election, [message])
        : { ...facts(), messages: [...preludeOf(before, message), message], omitted: 0, missed: [], won: null };
    case 'vote':
      // If Jetlab has observed no election yet, it began to listen in the middle of one, so start the election with
      // this vote.
      return election
        ? withMessages(election, [message])
        : { ...facts(), messages: [message], omitted: 0, missed: [], won: null };
    case 'answer': {
      if (election === null) return null;
      if (election.won) return isFirstStored(election, message) ? withMessages(election, [message]) : election;
      return message.answer === 'refused'
        ? withMessages(election, [...refusedBy(before.recent, message), message])
        : election;
    }
    case 'append': {
      if (election === null || election.won || !isFromWinner(election, message)) return election;
      const won = { leader: message.from, term: message.term, at: message.at };
      return { ...withMessages(election, [message]), won };
    }
  }
}

function isPartOf({ won, messages }: Election, request: MessageOf<'request'>): boolean {
  if (won) return request.term <= won.term && request.at - won.at <= LATE_MS;
  return request.at - (messages.at(-1)?.at ?? 0) <= GAVE_UP_MS;
}

/**
 * Returns the Raft messages that explain why an election began: the heartbeats that were refused since the last
 * election, or else the last heartbeat before the first vote request.
 */
function preludeOf({ recent, lastAt, election }: Observation, request: MessageOf<'request'>): ObservedMessage[] {
  const since = Math.max(election?.won?.at ?? 0, request.at - GAVE_UP_MS);
  const refusals = recent.filter((item) => item.kind === 'answer' && item.answer === 'refused' && item.at > since);
  if (refusals.length > 0) {
    return unique(refusals.flatMap((refusal) => [...refusedBy(recent, refusal as MessageOf<'answer'>), refusal]));
  }
  const newest = Object.values(lastAt).reduce<ObservedMessage | null>(
    (best, item) => (best && best.at >= item.at ? best : item),
    null,
  );
  const last = lastAt[request.from] ?? newest;
  if (last === null || request.at - last.at > GAVE_UP_MS) return [];
  // Prefer the copy in `recent`, which lists all receivers.
  return [recent.findLast((item) => item.kind === 'append' && item.from === last.from && item.at <= last.at) ?? last];
}

function refusedBy(recent: readonly ObservedMessage[], answer: MessageOf<'answer'>): ObservedMessage[] {
  const refused = recent.findLast((item) => item.kind === 'append' && item.from === answer.to && item.at <= answer.at);
  return refused ? [refused] : [];
}

/**
 * Whether an append entry comes from the winner of the election. It does if its sender requested votes in the entry's
 * term. Jetlab may have missed that request, so it is also enough that no message of the election has a newer term than
 * the entry.
 */
function isFromWinner({ messages }: Election, append: MessageOf<'append'>): boolean {
  const asked = messages.some(
    (message) => message.kind === 'request' && message.from === append.from && message.term === append.term,
  );
  return asked || messages.every((message) => message.term <= append.term);
}

/** Whether a follower confirms the first entry of the new leader. */
function isFirstStored({ won, messages }: Election, answer: MessageOf<'answer'>): boolean {
  if (!won || answer.answer !== 'stored' || answer.to !== won.leader || answer.term !== won.term) return false;
  return (
    answer.at - won.at <= LATE_MS &&
    !messages.some((message) => message.kind === 'answer' && message.from === answer.from && message.at >= won.at)
  );
}

function withMessages(election: Election, more: readonly ObservedMessage[]): Election {
  const messages = unique([...election.messages, ...more]);
  const over = Math.max(0, messages.length - MAX_IN_ELECTION);
  // If there are too many messages, drop the oldest ones except the first two, which show what caused the election.
  return { ...election, messages: messages.toSpliced(2, over), omitted: election.omitted + over };
}

function unique(messages: readonly ObservedMessage[]): ObservedMessage[] {
  return messages.filter((message, i) => !messages.slice(0, i).some((other) => other === message));
}
