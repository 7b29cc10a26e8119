import { formatLength } from '#basics/text/elapsed.ts';
import type { StreamContext } from './background.ts';
import { advice, duration } from './format.ts';
import type { Rule } from './rule.ts';

/** Finds two stored messages with one id: a retry after the duplicate window, or an id that is not unique. */
export const storedTwice: Rule<StreamContext> = {
  code: 'stream.stored-twice',
  role: 'aside',
  judge({ flow, background }) {
    const same = background?.newest?.sameId;
    if (!flow || !same) return null;
    const { mirror, duplicate_window: window } = flow.config;
    const isLongEnough = !mirror && (window ?? 0) / 1e6 > same.apartMs;
    const cause = `${flow.config.name} has the id ${same.id} at least twice: as ${same.seqs.join(' and ')}, stored ${formatLength(same.apartMs)} apart.`;
    const evidence = window ? [{ label: 'duplicate_window', value: duration(window) }] : [];
    if (same.differs)
      return {
        // Without a window, as is usual for a stream with sources, equal ids do no harm.
        severity: window ? 'warning' : 'info',
        cause: `${cause} Their subjects or payloads differ.`,
        evidence,
        effect: 'Within a duplicate_window, a stream drops the second message with an id, whatever it contains.',
        ways: [
          advice(
            'If they are different messages, give each its own id. Only if the second is a retry, lengthen the window',
          ),
        ],
      };
    return {
      severity: 'warning',
      cause,
      evidence,
      effect: 'For consumers, these are two messages.',
      ways: [
        advice(
          isLongEnough
            ? 'The present duplicate_window is longer than that. Look whether it was shorter then'
            : `${mirror ? `Its origin ${mirror.name}` : 'The stream'} knows an id only for its duplicate_window. If the second is a retry, make that longer than the retries take. It then drops every message that reuses an id in that time`,
        ),
      ],
    };
  },
};

/** Finds two stored messages with the same subject and payload that do not share an id. Only the user knows why. */
export const equalMessages: Rule<StreamContext> = {
  code: 'stream.equal-messages',
  role: 'note',
  judge({ flow, background }) {
    const equal = background?.newest?.equal;
    if (!flow || !equal || background?.newest?.sameId) return null;
    const { name, mirror, sources } = flow.config;
    const way = mirror
      ? `Look at its origin ${mirror.name}`
      : sources?.length
        ? 'Compare their Nats-Stream-Source headers, to see whether one message came in two ways'
        : 'If the second is a retry, send each try with the same Nats-Msg-Id, within the duplicate_window';
    return {
      severity: 'info',
      cause: `Messages ${equal.seqs.join(' and ')} of ${name} have the same subject and payload, and were stored ${formatLength(equal.apartMs)} apart.`,
      evidence: [{ label: 'Subject', value: equal.subject }],
      effect: 'For consumers, these are two messages. Jetlab cannot tell whether that is intended.',
      ways: [advice(way)],
    };
  },
};
