import { formatCount } from '#basics/text/count.ts';
import type { Election, MessageOf } from './observed.ts';
import { refusalReason } from './vote-reason.ts';

/**
 * Explains what is surprising about an election, and cites the messages that prove it; `null` if nothing is surprising.
 * An election after a node was killed or asked to step down is not surprising.
 */
export function explainElection(election: Election): string | null {
  const { messages } = election;
  const sentences = [returned(election)].filter((item) => item !== null);
  for (const vote of messages) {
    if (vote.kind !== 'vote' || vote.granted || vote.to === election.won?.leader) continue;
    const reason = refusalReason(vote as MessageOf<'vote'>, election);
    if (reason.at !== 'longer-log') continue;
    sentences.push(
      `${vote.to} asked for votes and lost: its log ended at entry ${formatCount(reason.candidate.index)}, that of ${vote.from} at entry ${formatCount(reason.own.index)}.`,
    );
    break;
  }
  return sentences.length === 0 ? null : sentences.join(' ');
}

/**
 * Explains an election that was caused by a node returning from a network cut. While it was cut off, the node raised
 * its term with each vote request. When it reconnected, the group had to adopt that term. Returns `null` for any other
 * election.
 */
function returned({ messages, won }: Election): string | null {
  const refusal = messages.find((message) => message.kind === 'answer' && message.answer === 'refused');
  const alone = messages.filter((message) => message.kind === 'request' && message.heard.length === 1);
  const node = refusal?.from ?? alone[0]?.from;
  const own = alone.filter((item) => item.from === node);
  const highest = Math.max(refusal?.term ?? 0, ...own.map(({ term }) => term));
  const isBack = messages.some(
    (message) => message.from === node && message.at > (own.at(-1)?.at ?? 0) && message.heard.length > 1,
  );
  if (node === undefined || won === null || won.term <= highest || (refusal === undefined && !isBack)) return null;
  const times = ['once', 'twice'][own.length - 1] ?? `${own.length} times`;
  const why =
    own.length === 0
      ? ''
      : `While no other node heard ${node}, it asked for votes ${times}. Each request begins a new term. `;
  if (refusal?.kind !== 'answer') return `${why}So the group is in term ${won.term} now.`;
  const led = messages.find(
    (message) => message.kind === 'append' && message.from === refusal.to && message.term < highest,
  );
  const older = led ? ` of term ${led.term}` : '';
  return `${why}${node} was in term ${highest} when it refused the heartbeat of ${refusal.to}${older}. So ${refusal.to} had to step down, and the group elected again.`;
}
