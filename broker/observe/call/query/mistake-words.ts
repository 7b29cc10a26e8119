import { formatCountOf } from '#basics/text/count.ts';
import type { CallMistakeKind } from '../model/call-log.ts';
import type { Call } from '../model/call.ts';

/** The facts of a mistake. */
export interface Found {
  kind: CallMistakeKind;
  program: string;
  target: string;
  /** How many calls show it, and the latest of them. */
  count: number;
  last: Call | undefined;
  /** How many messages the program has received, or else sent. */
  messages: number;
  /** A program or a stream whose subject differs from that of the calls only by a slip. */
  near: (({ who: string } | { stream: string }) & { subject: string }) | null;
}

/** Says what a program does wrong, and what to do about it. */
export function wordsOf({ kind, program, target, count, last, messages, near }: Found): {
  text: string;
  advice: string;
} {
  const times = formatCountOf(count, 'time');
  const nearby =
    near && ('who' in near ? `${near.who} listens on ${near.subject}.` : `${near.stream} takes ${near.subject}.`);
  switch (kind) {
    case 'no-responders':
      return {
        text: `${program} sent to ${target} ${times}, and the server answered "no responders".`,
        advice: nearby ?? 'Start the service, or create the stream, that takes this subject.',
      };
    case 'not-received':
      return {
        text: `${program} published ${formatCountOf(count, 'message')} on ${target} that no program received.`,
        advice: nearby ?? 'Start its subscriber first, or let a stream store the subject.',
      };
    case 'api-refused':
      return {
        text: `The server refused "${target}" of ${program}: ${last?.resultNote}${last?.code ? ` (${last.code})` : ''}.`,
        advice: 'Check that the program handles this error.',
      };
    case 'duplicates':
      return {
        text: `${target} dropped ${formatCountOf(count, 'publish', 'publishes')} of ${program} for a Nats-Msg-Id that it had already acked.`,
        advice: 'Give each message an id of its own. Only a retry repeats one.',
      };
    case 'consumer-per-message':
      return {
        text: `${program} created a consumer on ${target} ${times} for ${formatCountOf(messages, 'message')}.`,
        advice: 'Create one at the start, and keep it.',
      };
    case 'info-per-message':
      return {
        text: `${program} asked for the info of ${target} ${times} for ${formatCountOf(messages, 'message')}.`,
        advice: 'Ask once. Each delivery has the sequence and the pending count.',
      };
    case 'connection-per-message':
      return {
        text: `${program} opened ${formatCountOf(count, 'connection')}, each for one or two messages.`,
        advice: 'Connect once, and share the connection.',
      };
    case 'outlasts-ack-wait':
      return {
        text: `${program} did not answer ${formatCountOf(count, 'delivery', 'deliveries')} of ${target} within its ack_wait.`,
        advice:
          last?.durationMs === null
            ? 'Ack each message, or report progress.'
            : 'Report progress, pull fewer messages at a time, or raise ack_wait.',
      };
    case 'nak-without-delay':
      return {
        text: `${program} sent ${formatCountOf(count, 'nak')} to ${target} without a delay, so the message comes again at once.`,
        advice: 'Give the nak a delay.',
      };
  }
}
