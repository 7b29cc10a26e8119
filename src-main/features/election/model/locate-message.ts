import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { RaftMessage } from '#broker/cluster/raft/model/election/raft-message.ts';
import type { ObservedMessage } from './observed.ts';

/** Where and when one server received a message. */
export interface Reception {
  on: NodeName;
  /** When the message was received, in milliseconds since the epoch. */
  at: number;
  /** The owner of the inbox that a vote or an answer was sent to. */
  to: NodeName | null;
  /**
   * Whether the message has a reply subject. A follower that lacks log entries sets a reply subject, on which it
   * receives the missing entries.
   */
  hasReply: boolean;
  /** The name of the node with this peer id. */
  nameOf(peer: string): NodeName | null;
}

/**
 * Converts a parsed Raft message to an `ObservedMessage`, with the names of its sender and addressee. Returns `null` if
 * one of these nodes is unknown.
 */
export function locateMessage(
  message: RaftMessage,
  { on, at, to, hasReply, nameOf }: Reception,
): ObservedMessage | null {
  const from = nameOf(
    message.kind === 'append' ? message.leader : message.kind === 'request' ? message.candidate : message.peer,
  );
  if (from === null) return null;
  const { term } = message;
  const sent = { at: Math.round(at * 100) / 100, from, heard: [{ node: on, afterMs: 0 }], term };
  switch (message.kind) {
    case 'append': {
      const { previous, entries, committed } = message;
      // The server stores a whole append entry message as one log entry, however many entries it carries (`storeToWAL`
      // in server/raft.go). So the index grows by one.
      const last = entries === 0 ? previous : { index: previous.index + 1, term };
      return { kind: 'append', ...sent, entries, last, committed };
    }
    case 'request':
      return { kind: 'request', ...sent, last: message.last };
    case 'vote':
      return to === null ? null : { kind: 'vote', ...sent, to, granted: message.granted, empty: message.empty };
    case 'answer': {
      const answer = message.accepted ? 'stored' : hasReply ? 'lacks' : 'refused';
      return to === null ? null : { kind: 'answer', ...sent, to, index: message.index, answer };
    }
  }
}
