import { formatCount } from '#basics/text/count.ts';
import { ackRemark } from '../model/ack-remark.ts';
import type { PublishResult } from '../model/publish.ts';

/** Formats the output of `jetlab pub`. */
export function resultLines(result: PublishResult): string[] {
  switch (result.at) {
    case 'acked': {
      const { node, seq, stream, duplicate, value } = result.ack;
      if (result.ack.isUnconfirmed)
        return [
          `Acked as ${duplicate ? 'a duplicate of ' : ''}seq ${formatCount(seq)} of ${stream}.${ackRemark(result.ack)}`,
        ];
      if (duplicate) return [`Not stored again: a duplicate of seq ${formatCount(seq)} of ${stream}.`];
      const counter = value === null ? '' : ` The counter is now ${value}.`;
      return [
        `Stored by ${node ?? 'the leader'} as seq ${formatCount(seq)} of ${stream}.${counter}${ackRemark(result.ack)}`,
      ];
    }
    case 'sent':
      return [`Sent to ${result.node ?? 'a server'}.`];
    case 'replied':
      return ['Answered.'];
    case 'refused':
      return [result.error.message, result.error.help];
    case 'indeterminate':
      return [`Jetlab does not know whether the message was stored. ${result.reason}`];
  }
}
