import * as fc from 'fast-check';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

/**
 * A randomly generated message for a test stream. In its strings, `S` is replaced by the first token of the stream's
 * subjects.
 */
export interface RandomMessage {
  subject: string;
  /**
   * In header values, `last`, `previous`, `lastId` and `lastOn S.a` are placeholders. The test replaces them with the
   * stream's current sequences and ids.
   */
  headers: readonly (readonly [string, string])[];
  size: number;
}

/** What happens to the stream before the next message. */
export type RandomAction = 'delete-last' | 'purge' | 'consumer' | 'seal' | null;

export interface Situation {
  config: Partial<StreamConfig>;
  steps: readonly { act: RandomAction; message: RandomMessage }[];
}

const SECOND = 1e9;
const flag = (percent: number) =>
  fc.oneof({ weight: percent, arbitrary: fc.constant(true) }, { weight: 100 - percent, arbitrary: fc.constant(false) });
const oneOf = <const T>(...values: readonly T[]) => fc.constantFrom(...values);

/** Generates a random stream configuration that a server accepts. */
const config: fc.Arbitrary<Partial<StreamConfig>> = fc
  .record({
    storage: oneOf('file', 'memory'),
    retention: oneOf('limits', 'limits', 'limits', 'interest', 'workqueue'),
    num_replicas: oneOf(1, 1, 1, 3),
    discard: oneOf('old', 'new'),
    max_msgs: oneOf(-1, -1, -1, 1, 3),
    max_bytes: oneOf(-1, -1, -1, 400, 2_000),
    max_msgs_per_subject: oneOf(-1, -1, 1, 2),
    discard_new_per_subject: flag(50),
    max_msg_size: oneOf(-1, -1, -1, -1, 100),
    duplicate_window: oneOf(120 * SECOND, 120 * SECOND, 100_000_000),
    allow_direct: flag(50),
    deny_purge: flag(10),
    allow_rollup_hdrs: flag(50),
    allow_msg_ttl: flag(50),
    subject_delete_marker_ttl: oneOf(0, 0, 0, 5 * SECOND),
    allow_msg_counter: flag(10),
    allow_msg_schedules: flag(40),
    allow_atomic: flag(40),
    no_ack: flag(2),
    subject_transform: oneOf(
      undefined,
      undefined,
      undefined,
      { src: 'S.a', dest: 'S.b' },
      { src: 'S.*', dest: 'stored.S.{{wildcard(1)}}' },
      { src: '>', dest: 'kept.>' },
    ),
    republish: oneOf(undefined, undefined, undefined, { src: 'S.a', dest: 'copies.S.a' }),
  })
  .map((made): Partial<StreamConfig> => {
    const { subject_transform, republish, ...own } = made;
    const isCounter = own.allow_msg_counter;
    const hasSchedules = own.allow_msg_schedules && !isCounter;
    const discard = isCounter || hasSchedules ? 'old' : own.discard;
    const marker = isCounter ? 0 : own.subject_delete_marker_ttl;
    const rollup = own.allow_rollup_hdrs || hasSchedules || marker > 0;
    return {
      ...own,
      discard,
      retention: isCounter ? 'limits' : own.retention,
      discard_new_per_subject: discard === 'new' && own.max_msgs_per_subject > 0 && own.discard_new_per_subject,
      allow_msg_schedules: hasSchedules,
      allow_msg_ttl: !isCounter && (own.allow_msg_ttl || marker > 0),
      subject_delete_marker_ttl: marker,
      allow_rollup_hdrs: rollup,
      deny_purge: own.deny_purge && !rollup,
      ...(subject_transform ? { subject_transform } : {}),
      ...(republish ? { republish } : {}),
    };
  });

/** Valid and invalid values for each header that the server acts on. */
const VALUES: Readonly<Record<string, readonly string[]>> = {
  'Nats-Msg-Id': ['one', 'one', 'two', ''],
  'Nats-Expected-Stream': ['S', 'S', 'OTHER'],
  'Nats-Expected-Last-Sequence': ['last', 'last', 'previous', '0', 'x'],
  'Nats-Expected-Last-Subject-Sequence': ['lastOn S.a', 'lastOn S.b', '0', '0', '7', '-1'],
  'Nats-Expected-Last-Subject-Sequence-Subject': ['S.a', 'S.b', 'S.*', 'nowhere'],
  'Nats-Expected-Last-Msg-Id': ['lastId', 'lastId', 'one', 'x'],
  'Nats-TTL': ['1s', '2', '1h30m', 'never', 'Never', '500ms', '0', '-1', '1500ms', '+2s', 'soon', '1d', '.5h'],
  'Nats-Rollup': ['sub', 'sub', 'all', 'SUB', 'yes', ''],
  'Nats-Incr': ['+1', '-5', '7', 'one', '1.5', ''],
  'Nats-Batch-Id': ['b', 'x'.repeat(65)],
  'Nats-Batch-Sequence': ['1', '1', '1', '0', 'x'],
  'Nats-Batch-Commit': ['1', '1', 'eob', 'yes'],
  'Nats-Schedule': [
    '@at 2099-01-01T00:00:00Z',
    '@at 2099-01-01T00:00:00+01:00',
    '@at 2099-13-01T00:00:00Z',
    '@at tomorrow',
    '@every 1h',
    '@every 500ms',
    '@daily',
    '@never',
    '0 0 12 * * mon-fri',
    '0 0 12 31 feb *',
    '0 0 12 31 feb 1',
    '*/7 * * 1,2-4 * ?',
    '0 0 24 * * *',
    '0 12 * * *',
    '',
  ],
  'Nats-Schedule-Target': ['S.target', 'S.target', 'S.a', 'S.*', 'nowhere.else', 'S..a'],
  'Nats-Schedule-TTL': ['5m', '1ms'],
  'Nats-Schedule-Rollup': ['sub', 'all'],
  'Nats-Schedule-Source': ['S.b', 'S.target', 'elsewhere'],
  'Nats-Schedule-Time-Zone': ['Europe/Berlin', 'europe/berlin', 'Mars/Olympus', 'UTC'],
  'Nats-Schedule-Next': ['purge', '2099-01-01T00:00:00Z'],
  'Nats-Scheduler': ['S.b', 'S.a', 'S.*'],
  'Nats-Stream-Source': ['ORIGIN 1 > >'],
  'Nats-Marker-Reason': ['MaxAge'],
  'Nats-Required-Api-Level': ['99'],
  'nats-ttl': ['500ms'],
  'Content-Type': ['text/plain'],
};

const pair = (name: string) => fc.tuple(fc.constant(name), fc.constantFrom(...(VALUES[name] ?? [''])));
const anyHeader = fc.constantFrom(...Object.keys(VALUES)).chain(pair);
/** Headers that only have an effect in combination. */
const together = fc.oneof(
  fc.tuple(pair('Nats-Schedule'), pair('Nats-Schedule-Target')),
  fc.tuple(pair('Nats-Batch-Id'), pair('Nats-Batch-Sequence')),
  fc.tuple(pair('Nats-Batch-Id'), pair('Nats-Batch-Sequence'), pair('Nats-Batch-Commit')),
  fc.tuple(pair('Nats-Expected-Last-Subject-Sequence'), pair('Nats-Expected-Last-Subject-Sequence-Subject')),
  fc.tuple(pair('Nats-Schedule-Next'), pair('Nats-Scheduler')),
);

const headers = fc.oneof(
  { weight: 3, arbitrary: fc.constant([]) },
  { weight: 4, arbitrary: fc.array(anyHeader, { minLength: 1, maxLength: 3 }) },
  { weight: 3, arbitrary: fc.tuple(together, fc.array(anyHeader, { maxLength: 1 })).map(([a, b]) => [...a, ...b]) },
);

const message: fc.Arbitrary<RandomMessage> = fc.record({
  subject: oneOf('S.a', 'S.a', 'S.a', 'S.b', 'S.c.d', 'nobody.S'),
  headers: headers.map((all) => [...new Map(all)]),
  size: oneOf(0, 0, 10, 90, 300),
});

const action = fc.oneof(
  { weight: 12, arbitrary: fc.constant(null) },
  { weight: 3, arbitrary: oneOf<RandomAction>('delete-last', 'purge', 'consumer', 'consumer') },
  { weight: 1, arbitrary: oneOf<RandomAction>(null, null, 'seal') },
);

/** Generates a stream configuration and five steps, each a message with an optional action before it. */
export const situation: fc.Arbitrary<Situation> = fc.record({
  config,
  steps: fc.array(fc.record({ act: action, message }), { minLength: 5, maxLength: 5 }),
});
