import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ObservedMessage } from './observed.ts';

/** The progress of one entry of a Raft log: appended by the leader, stored by followers, committed. */
export interface ObservedEntry {
  index: number;
  term: number;
  at: number;
  leader: NodeName;
  /** The followers that have confirmed the entry, each with the time from sending to confirmation. */
  stored: { node: NodeName; afterMs: number }[];
  isCommitted: boolean;
}

/** The log entries that appear in the messages, newest first. */
export function entriesIn(messages: readonly ObservedMessage[]): ObservedEntry[] {
  const committed = Math.max(
    0,
    ...messages.flatMap((message) => (message.kind === 'append' ? [message.committed] : [])),
  );
  return messages
    .flatMap((message): ObservedEntry[] => {
      if (message.kind !== 'append' || message.entries === 0) return [];
      const { from, at, term, last } = message;
      const stored = messages.flatMap((other) =>
        other.kind === 'answer' && other.answer === 'stored' && other.to === from && other.index === last.index
          ? [{ node: other.from, afterMs: Math.max(0, other.at - at) }]
          : [],
      );
      // Keep only each follower's first confirmation, because later heartbeats are confirmed with the same index.
      const first = stored.filter(({ node }, i) => stored.findIndex((item) => item.node === node) === i);
      return [
        {
          index: last.index,
          term,
          at,
          leader: from,
          stored: first,
          isCommitted: committed >= last.index,
        },
      ];
    })
    .toReversed();
}
