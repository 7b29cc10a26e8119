import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { LogEnd } from '#broker/cluster/raft/model/election/raft-message.ts';
import type { Election, MessageOf } from './observed.ts';
import { requestOf } from './order.ts';

/**
 * Why a node refused its vote, as far as the messages show. A vote itself has only yes or no, and the voter's term.
 *
 * - `newer-term`: the voter is in a newer term than the request
 * - `voted`: it has given its vote for this term to another node, or to itself
 * - `longer-log`: its own log has entries that the candidate's log lacks
 * - `unknown`: one of the last two, but no message shows which
 */
export type RefusalReason =
  | { at: 'newer-term'; asked: number | null }
  | { at: 'voted'; candidate: NodeName }
  | { at: 'longer-log'; candidate: LogEnd; own: LogEnd }
  | { at: 'unknown' };

/** Determines from the election's messages why a node refused its vote. */
export function refusalReason(vote: MessageOf<'vote'>, election: Election): RefusalReason {
  const { messages, logs } = election;
  const request = requestOf(vote, messages);
  if (request === undefined || vote.term > request.term) return { at: 'newer-term', asked: request?.term ?? null };
  for (const message of messages) {
    // Look for an earlier message of the voter in this term. The times are reliable here, because Jetlab observes one
    // node's messages in the order in which they were sent.
    if (message.from !== vote.from || message.term !== vote.term || message.at >= vote.at) continue;
    if (message.kind === 'request') return { at: 'voted', candidate: message.from };
    if (message.kind === 'vote' && message.granted) return { at: 'voted', candidate: message.to };
  }
  const own = [
    ...messages.flatMap((message) => (message.kind === 'request' && message.from === vote.from ? [message.last] : [])),
    ...logs.filter(({ node }) => node === vote.from).map(({ index, term }) => ({ index, term })),
  ].find((end) => isNewer(end, request.last));
  return own ? { at: 'longer-log', candidate: request.last, own } : { at: 'unknown' };
}

/** Whether log `a` is newer than log `b`. Raft compares first the term of the last entry, then its index. */
export function isNewer(a: LogEnd, b: LogEnd): boolean {
  return a.term > b.term || (a.term === b.term && a.index > b.index);
}
