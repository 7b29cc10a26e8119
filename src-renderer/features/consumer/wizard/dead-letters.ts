import { isSubset } from '#basics/subject/subject.ts';
import { nanos } from '#basics/text/duration.ts';
import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import type { StreamConfig } from '#features/config/model/stream/index.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';

/** Subjects of the advisories about a stream's dead letters: max_deliver reached, or terminated. */
export function noticeSubjects(stream: string): string[] {
  return [
    `$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.${stream}.*`,
    `$JS.EVENT.ADVISORY.CONSUMER.MSG_TERMINATED.${stream}.*`,
  ];
}

/** Returns the stream that already stores the dead-letter advisories of `stream`; `null` if there is none. */
export function capturingStreamOf(stream: string, streams: readonly StreamSummary[]): string | null {
  const [exhausted = ''] = noticeSubjects(stream);
  return streams.find((stream) => stream.subjects.some((subject) => isSubset(exhausted, subject)))?.name ?? null;
}

/**
 * Whether the server eventually stops redelivering an unacked message: the consumer uses acks and has a `max_deliver`
 * limit.
 */
export function mayGiveUp({ max_deliver, ack_policy }: ConsumerConfig): boolean {
  return (ack_policy ?? 'none') !== 'none' && (max_deliver ?? -1) > 0;
}

/** Returns the configuration of a stream that stores the dead-letter advisories for 30 days. */
export function deadLetterStream(stream: string, replicas: number): StreamConfig {
  return {
    name: `${stream}_DEAD_LETTERS`,
    description: `Dead letters of ${stream}: messages that reached max_deliver or were terminated`,
    subjects: noticeSubjects(stream),
    retention: 'limits',
    storage: 'file',
    num_replicas: replicas,
    max_age: nanos({ days: 30 }),
    allow_direct: true,
  };
}
