import type { NodeName } from '#broker/cluster/lab/model/node.ts';
import type { ObservedMessage } from '#features/election/model/observed.ts';

/** A message in transit over one link of the topology view. */
export interface Travel {
  key: string;
  variant: 'beat' | 'ask' | 'yes' | 'no';
  from: NodeName;
  to: NodeName;
  delayMs: number;
}

/**
 * The duration of one animation step. A real election lasts only a few milliseconds, which is too fast to follow. The
 * animation therefore delays each message until the message that caused it has arrived.
 */
const STEP_MS = 800;
const ELECTION_MS = 2_000;

/**
 * Returns the animations for the Raft messages sent after `since`, one for each node at which Jetlab saw the message
 * arrive.
 */
export function travelsOf(messages: readonly ObservedMessage[], since: number): Travel[] {
  return messages.flatMap((message) => {
    const appearance = appearanceOf(message);
    if (appearance === null || message.at <= since) return [];
    return message.heard.flatMap(({ node: to }) => {
      if (to === message.from || ('to' in message && to !== message.to)) return [];
      const key = [appearance, message.from, to, message.term, message.at].join(' ');
      return [{ key, variant: appearance, from: message.from, to, delayMs: STEP_MS * causesBefore(message, messages) }];
    });
  });
}

/**
 * Returns the style in which a Raft message is drawn, or `null` if it is not drawn. Replies to appends are drawn only
 * if they refuse the append, because the others are as frequent as heartbeats.
 */
function appearanceOf(message: ObservedMessage): Travel['variant'] | null {
  switch (message.kind) {
    case 'append':
      return 'beat';
    case 'request':
      return 'ask';
    case 'vote':
      return message.granted ? 'yes' : 'no';
    case 'answer':
      return message.answer === 'refused' ? 'no' : null;
  }
}

function causesBefore(message: ObservedMessage, messages: readonly ObservedMessage[]): number {
  if (message.kind === 'request') return 0;
  if (message.kind !== 'append') return 1;
  const isFirst = messages.some(
    (candidate) =>
      candidate.kind === 'request' && candidate.from === message.from && message.at - candidate.at < ELECTION_MS,
  );
  return isFirst ? 2 : 0;
}
