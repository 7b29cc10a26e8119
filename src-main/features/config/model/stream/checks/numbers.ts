import type { StreamConfig, StreamFieldName } from '#basics/nats/stream-config/schema.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { INT32_END, INT64_END, isWhole } from '#basics/text/text-size.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamCheckContext, type StreamProblem } from './context.ts';

const MIN_NANOS = 100_000_000;
const SECOND = 1_000_000_000;
const HOUR = 3_600 * SECOND;
const TWO_MINUTES = 120 * SECOND;

/** Reports numbers that the server cannot parse, then those that it does not accept. */
export function checkNumbers(
  config: StreamConfig,
  complete: CompleteStreamConfig,
  context: StreamCheckContext,
): StreamProblem[] {
  const unreadable = checkReadable(config);
  return unreadable.length > 0
    ? unreadable
    : [...checkAges(complete), ...checkWindow(complete), ...checkSize(complete, context)];
}

const SIZES: readonly [StreamFieldName, number][] = [
  ['max_consumers', INT64_END],
  ['max_msgs', INT64_END],
  ['max_bytes', INT64_END],
  ['max_msgs_per_subject', INT64_END],
  ['max_age', INT64_END],
  ['max_msg_size', INT32_END],
  ['duplicate_window', INT64_END],
  ['num_replicas', INT64_END],
  ['subject_delete_marker_ttl', INT64_END],
];

function checkReadable(config: StreamConfig): StreamProblem[] {
  const problems = SIZES.flatMap(([field, end]) => {
    const value = config[field];
    if (typeof value !== 'number' || isWhole(value, end)) return [];
    return [refused(field, 10025, 'Write a whole number that is not too large.')];
  });
  const first = config.first_seq ?? 0;
  if (!Number.isInteger(first) || first < 0 || first >= 2 * INT64_END)
    problems.push(refused('first_seq', 10025, 'Write a whole number, 0 or more.'));
  const { inactive_threshold = 0, max_ack_pending = 0 } = config.consumer_limits ?? {};
  if (!isWhole(inactive_threshold) || !isWhole(max_ack_pending))
    problems.push(refused('consumer_limits', 10025, 'Write a whole number that is not too large.'));
  return problems;
}

function* checkAges({ max_age, subject_delete_marker_ttl }: CompleteStreamConfig): Generator<StreamProblem> {
  if (max_age < 0) yield refused('max_age', 10052, 'The maximum age cannot be negative. 0 keeps messages for ever.');
  if (max_age > 0 && max_age < MIN_NANOS) yield refused('max_age', 10052, 'Choose 100 ms or more.');
  const marker = subject_delete_marker_ttl;
  if (marker < 0) yield refused('subject_delete_marker_ttl', 10052, 'This time cannot be negative.');
  if (marker > 0 && marker < SECOND) yield refused('subject_delete_marker_ttl', 10052, 'Choose 1 s or more.');
}

function checkWindow({ duplicate_window: window, max_age }: CompleteStreamConfig): StreamProblem[] {
  const error = (text: string, remedies?: Parameters<typeof refused>[3]) => [
    refused('duplicate_window', 10052, text, remedies),
  ];
  if (window < 0) return error('The duplicate window cannot be negative.');
  if (max_age > 0 && window > max_age) {
    return error(
      `The duplicate window, ${words(window)}, is longer than the maximum age of messages, ${words(max_age)}.`,
      [
        { label: `Window of ${words(max_age)}`, patch: { duplicate_window: max_age } },
        { label: `Keep messages ${words(window)}`, patch: { max_age: window } },
      ],
    );
  }
  if (window > 0 && window < MIN_NANOS) return error('Choose 100 ms or more.');
  if (window <= HOUR) return [];
  return [
    advised(
      'duplicate_window',
      'long-window',
      `The server keeps the message ids of the last ${words(window)} in memory.`,
      [
        {
          label: 'Window of 2 min',
          patch: { duplicate_window: max_age > 0 ? Math.min(max_age, TWO_MINUTES) : TWO_MINUTES },
        },
        keep(`Keep ${words(window)}`),
      ],
    ),
  ];
}

function checkSize({ max_msg_size }: CompleteStreamConfig, { maxPayload }: StreamCheckContext): StreamProblem[] {
  if (maxPayload === undefined || max_msg_size <= maxPayload) return [];
  return [
    advised(
      'max_msg_size',
      'above-payload',
      `This limit has no effect: the servers refuse messages over ${maxPayload} bytes (max_payload).`,
      [
        { label: `Set ${maxPayload}`, patch: { max_msg_size: maxPayload } },
        { label: 'No limit', patch: { max_msg_size: -1 } },
      ],
    ),
  ];
}

function words(nanos: number): string {
  return formatDuration(nanosFromWire(nanos));
}
