import { formatBytes } from '#domain/text/bytes.ts';
import { formatCount } from '#domain/text/count.ts';
import type { StreamFlow } from './balance/stream-balance.ts';
import { timeOf } from './format.ts';
import { editStream } from './publish/facts.ts';
import type { Rule } from './rule.ts';

/**
 * Finds a stream that has reached one of its limits and refuses new messages, so that its consumers get nothing new.
 */
export const streamFull: Rule<{ flow?: StreamFlow | undefined }> = {
  code: 'stream.full',
  isAside: true,
  judge({ flow }) {
    // Skip a sealed stream: it has `discard: new` too, but a higher limit would not help it.
    if (flow?.config.discard !== 'new' || flow.config.sealed === true) return null;
    const limit = reachedLimit(flow);
    if (limit === null || flow.second.last_seq > flow.first.last_seq) return null;
    const mayReplace = (flow.config.max_msgs_per_subject ?? 0) > 0 && flow.config.discard_new_per_subject !== true;
    return {
      severity: 'warning',
      cause: `${flow.config.name} is full: it has ${limit.used}, and discard is new.`,
      since: timeOf(flow.second.last_ts),
      evidence: [],
      effect: `It refuses ${limit.refused} (10077), so no consumer gets them.${mayReplace ? ' One that replaces an older message of its subject can still fit.' : ''}`,
      ways: [editStream(flow, 'Raise the limit', limit.raised)],
    };
  },
};

function reachedLimit({ config, second: { messages, bytes } }: StreamFlow) {
  const { max_msgs: maxMessages = -1, max_bytes: maxBytes = -1 } = config;
  if (maxMessages > 0 && messages >= maxMessages) {
    const used = `reached max_msgs ${formatCount(maxMessages)}`;
    return { used, refused: 'messages that would exceed it', raised: `max_msgs=${messages * 2}` };
  }
  if (maxBytes > 0 && messages > 0 && bytes + bytes / messages > maxBytes) {
    const used = `${formatBytes(bytes)} of max_bytes ${formatBytes(maxBytes)}`;
    return {
      used,
      refused: 'messages as large as its average one',
      raised: `max_bytes=${Math.max(bytes, maxBytes) * 2}`,
    };
  }
  return null;
}
