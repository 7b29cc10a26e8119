import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { Election, MessageOf } from './observed.ts';

/** Counts the votes that a candidate has in a term, its own included. */
export function votesFor(candidate: NodeName, term: number, { messages }: Pick<Election, 'messages'>): number {
  const voters = messages.flatMap((message) =>
    message.kind === 'vote' && message.granted && message.to === candidate && message.term === term
      ? [message.from]
      : [],
  );
  return 1 + new Set(voters).size;
}

/** The last vote request of an election that has no winner yet. */
export function openRequest(election: Election | null | undefined): MessageOf<'request'> | null {
  if (!election || election.won) return null;
  return (election.messages.findLast((message) => message.kind === 'request') ?? null) as MessageOf<'request'> | null;
}
