import { formatCount } from '#basics/text/count.ts';
import { COPY_LATE_MS, type CopyFacts } from '#features/stream/model/copy-facts.ts';
import type { StreamFlow } from './balance/stream-balance.ts';
import { editStream } from './publish/facts.ts';
import type { Rule } from './rule.ts';

/** A generous size for the header `Nats-Stream-Source`, which a source adds to each message. */
const SOURCE_HEADER_BYTES = 512;

/** Finds a mirror or source that lacks a message that is over its `max_msg_size`. */
export const tooLargeToCopy: Rule<{ flow?: StreamFlow | undefined; copies?: readonly CopyFacts[] | undefined }> = {
  code: 'stream.too-large-to-copy',
  role: 'aside',
  judge({ flow, copies = [] }) {
    const most = flow?.config.max_msg_size ?? -1;
    if (flow === undefined || most <= 0 || flow.config.sealed === true) return null;
    const [stuck] = copies.flatMap(({ name, isMirror, lacks }) => {
      if (!lacks || lacks.bytes === undefined) return [];
      const mayBeOver = !isMirror && lacks.forMs > COPY_LATE_MS && lacks.bytes + SOURCE_HEADER_BYTES > most;
      return lacks.bytes > most || mayBeOver ? { name, bytes: lacks.bytes } : [];
    });
    if (stuck === undefined) return null;
    const isOver = stuck.bytes > most;
    return {
      severity: isOver ? 'critical' : 'info',
      cause: `${flow.config.name} has max_msg_size ${formatCount(most)}, and lacks a message of ${stuck.name} that has ${formatCount(stuck.bytes)} bytes.`,
      evidence: [],
      effect: isOver
        ? 'It cannot store that message.'
        : 'A source adds a header to each message, which can take it over that limit.',
      ways: [editStream(flow, 'Remove the limit. The copy can take a minute to try again', 'max_msg_size=-1')],
    };
  },
};
