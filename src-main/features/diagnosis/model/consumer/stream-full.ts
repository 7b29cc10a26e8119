import { formatBytes } from '#domain/text/bytes.ts';
import { formatCount } from '#domain/text/count.ts';
import type { StreamFlow } from '../balance/stream-balance.ts';
import { command, timeOf } from '../format.ts';
import type { Rule } from '../rule.ts';
import type { ConsumerCase } from './case.ts';

/** Finds a stream that refuses publishers, so that its consumers get nothing new. */
export const streamFull: Rule<ConsumerCase> = {
  code: 'stream.full',
  isAside: true,
  judge({ stream, flow }) {
    if (flow?.config.discard !== 'new' || flow.second.last_seq > flow.first.last_seq) return null;
    const limit = reachedLimit(flow);
    if (limit === null) return null;
    return {
      severity: 'warning',
      cause: `${stream} is full: it has ${limit.used}, and discard is new.`,
      since: timeOf(flow.second.last_ts),
      evidence: [],
      effect: `It refuses ${limit.refused} (10077), so the consumer never sees them.`,
      ways: [command(`Diagnose ${stream}`, 'why', stream)],
    };
  },
};

function reachedLimit({ config, second: { messages, bytes } }: StreamFlow) {
  const { max_msgs: maxMessages = -1, max_bytes: maxBytes = -1 } = config;
  if (maxMessages > 0 && messages >= maxMessages)
    return { used: `reached max_msgs ${formatCount(maxMessages)}`, refused: 'messages that would exceed it' };
  if (maxBytes > 0 && messages > 0 && bytes + bytes / messages > maxBytes)
    return {
      used: `${formatBytes(bytes)} of max_bytes ${formatBytes(maxBytes)}`,
      refused: 'messages as large as its average one',
    };
  return null;
}
