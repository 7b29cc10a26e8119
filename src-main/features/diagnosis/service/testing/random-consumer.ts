import type { ConsumerConfig, StreamConfig } from '@nats-io/jetstream';
import * as fc from 'fast-check';

/**
 * The headers that a test message can have: a TTL that expires before the diagnosis, a TTL that outlasts it, a rollup,
 * and a constant message id.
 */
const HEADERS = {
  short: ['Nats-TTL', '1s'],
  long: ['Nats-TTL', '1h'],
  rollup: ['Nats-Rollup', 'sub'],
  id: ['Nats-Msg-Id', 'same'],
} as const;
export type WithHeader = keyof typeof HEADERS;
export const headerOf = (name: WithHeader): readonly [string, string] => HEADERS[name];

/** One event that happened to a stream or its consumer before the diagnosis. */
export type Step =
  | { does: 'publish'; to: 'a' | 'b' | 'c'; count: number; header?: WithHeader }
  | { does: 'pull'; count: number; client: 'ack' | 'nak' | 'delay' | 'term' | 'leave' | 'working' }
  /** A client tries to consume as a user that lacks the permission to pull, to subscribe to its inbox, or to ack. */
  | { does: 'forbidden'; user: 'no-pull' | 'no-inbox' | 'no-ack' }
  /** `filter`, `reset` and `tune` change the consumer, as a tool other than Jetlab would. */
  | { does: 'filter'; filters: string[] }
  | { does: 'reset'; to: number }
  | { does: 'tune'; change: Pick<ConsumerConfig, 'max_ack_pending' | 'max_deliver'> }
  /** Pauses the consumer; `ms: 0` resumes it. */
  | { does: 'pause'; ms: number }
  /** Makes another server the consumer's leader, if it has several replicas. */
  | { does: 'step-down' }
  /** A client sends a pull request that keeps waiting during the diagnosis. */
  | { does: 'wait-in-line' }
  | { does: 'delete'; at: number }
  | { does: 'purge'; only: 'a' | 'b' | null }
  | { does: 'wait'; ms: number };

/** A stream with a consumer `c`, and its history. In subjects and filters, X is the name of the stream. */
export interface RandomConsumer {
  stream: Partial<StreamConfig>;
  /**
   * Whether and how the stream copies from an origin stream. If it does, the steps publish to the origin. `mirror` and
   * `source` copy all messages, `part` sources only subject `a`, and `renamed` sources with a subject transform.
   */
  copies: 'nothing' | 'mirror' | 'source' | 'part' | 'renamed';
  /** Whether messages are published on other subjects, which an account mapping rewrites to those of the stream. */
  isMapped?: boolean;
  /** The number of messages published before the consumer is created. */
  before: number;
  consumer: Partial<ConsumerConfig>;
  /**
   * When the consumer's pause ends, in milliseconds after its creation. `startAfterMs` is its `opt_start_time`, also in
   * milliseconds after its creation.
   */
  pauseMs?: number;
  startAfterMs?: number;
  steps: Step[];
}

const seconds = (count: number): number => count * 1e9;
/** Generates `value` with a probability of 1 in `oneOf`, and `undefined` otherwise. */
const maybe = <T>(value: fc.Arbitrary<T>, oneOf: number): fc.Arbitrary<T | undefined> =>
  fc.oneof({ weight: oneOf - 1, arbitrary: fc.constant(undefined) }, { weight: 1, arbitrary: value });

const Stream = fc.record(
  {
    retention: fc.constantFrom('limits', 'limits', 'limits', 'workqueue', 'workqueue', 'interest'),
    discard: fc.constantFrom('old', 'new'),
    storage: fc.constantFrom('file', 'file', 'memory'),
    num_replicas: fc.constantFrom(1, 1, 1, 3),
    max_msgs: fc.constantFrom(-1, -1, -1, 4, 8),
    max_bytes: fc.constantFrom(-1, -1, -1, -1, -1, 400),
    discard_new_per_subject: fc.boolean(),
    max_msgs_per_subject: fc.constantFrom(-1, -1, -1, 1, 2),
    max_age: fc.constantFrom(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, seconds(1)),
    subject_transform: maybe(fc.constant({ src: 'X.*', dest: 'X.new.{{wildcard(1)}}' }), 6),
    allow_msg_ttl: maybe(fc.constant(true), 3),
    allow_rollup_hdrs: maybe(fc.constant(true), 4),
  },
  { noNullPrototype: true },
);

const FILTERS = [
  ...Array.from({ length: 8 }, () => []),
  ['X.a'],
  ['X.a'],
  ['X.a'],
  ['X.b'],
  ['X.a', 'X.c'],
  ['X.a', 'X.c'],
  ['X.none'],
  ['other.a'],
  ['X.new.a'],
  ['X.lost'],
];

const Consumer = fc.record(
  {
    isPush: maybe(fc.constant(true), 8),
    deliver_policy: fc.constantFrom(
      'all',
      'all',
      'all',
      'all',
      'all',
      'all',
      'last',
      'new',
      'by_start_sequence',
      'by_start_time',
      'last_per_subject',
    ),
    startAt: fc.constantFrom(1, 3, 5, 12, 40),
    startAfterMs: fc.constantFrom(-3_600_000, -20, 3_600_000),
    filters: fc.constantFrom(...FILTERS),
    ack_policy: fc.constantFrom('explicit', 'explicit', 'explicit', 'explicit', 'explicit', 'all', 'none'),
    ack_wait: fc.constantFrom(seconds(0.3), seconds(2), seconds(30), seconds(600)),
    max_deliver: fc.constantFrom(-1, -1, 1, 2, 3),
    backoff: maybe(fc.constantFrom([seconds(0.2), seconds(1.5)], [seconds(0.2), seconds(300)]), 6),
    max_ack_pending: fc.constantFrom(-1, 1, 2, 3, 1_000, 1_000),
    pauseMs: maybe(fc.constantFrom(-1_000, 2_500, 3_600_000), 8),
    max_batch: maybe(fc.constantFrom(1, 5), 6),
    max_expires: maybe(fc.constant(seconds(120)), 6),
    headers_only: maybe(fc.constant(true), 8),
    priority_policy: maybe(fc.constantFrom('overflow', 'prioritized', 'pinned_client', 'pinned_client'), 6),
    replay_policy: fc.constantFrom('instant', 'instant', 'instant', 'original'),
    mem_storage: maybe(fc.constant(true), 8),
  },
  { noNullPrototype: true },
);

const count = fc.integer({ min: 1, max: 4 });
const to = fc.constantFrom('a' as const, 'a' as const, 'b' as const, 'c' as const);
const Steps = fc.array(
  fc.oneof(
    {
      weight: 8,
      arbitrary: fc.record({
        does: fc.constant('publish' as const),
        to,
        count,
        header: maybe(fc.constantFrom<WithHeader>('short', 'long', 'rollup', 'id'), 3),
      }),
    },
    {
      weight: 6,
      arbitrary: fc.record({
        does: fc.constant('pull' as const),
        count,
        client: fc.constantFrom(
          'ack',
          'ack',
          'nak',
          'nak',
          'delay',
          'delay',
          'term',
          'leave',
          'leave',
          'leave',
          'working',
        ),
      }),
    },
    { weight: 1, arbitrary: fc.record({ does: fc.constant('delete' as const), at: fc.integer({ min: 0, max: 9 }) }) },
    {
      weight: 1,
      arbitrary: fc.record({ does: fc.constant('purge' as const), only: fc.constantFrom('a', 'b', null) }),
    },
    { weight: 2, arbitrary: fc.record({ does: fc.constant('wait' as const), ms: fc.constantFrom(50, 400, 1_200) }) },
    {
      weight: 1,
      arbitrary: fc.record({
        does: fc.constant('forbidden' as const),
        user: fc.constantFrom('no-pull', 'no-inbox', 'no-ack'),
      }),
    },
    {
      weight: 1,
      arbitrary: fc.record({
        does: fc.constant('filter' as const),
        filters: fc.constantFrom([], ['X.a'], ['X.b'], ['X.a', 'X.b']),
      }),
    },
    { weight: 1, arbitrary: fc.record({ does: fc.constant('reset' as const), to: fc.constantFrom(1, 4, 40) }) },
    {
      weight: 2,
      arbitrary: fc.record({
        does: fc.constant('tune' as const),
        change: fc.constantFrom(
          { max_ack_pending: 1 },
          { max_ack_pending: 50 },
          { max_deliver: 2 },
          { max_deliver: -1 },
        ),
      }),
    },
    {
      weight: 1,
      arbitrary: fc.record({ does: fc.constant('pause' as const), ms: fc.constantFrom(0, 2_500, 3_600_000) }),
    },
    { weight: 2, arbitrary: fc.record({ does: fc.constant('step-down' as const) }) },
  ),
  { minLength: 1, maxLength: 8 },
) as fc.Arbitrary<Step[]>;

/**
 * Generates random situations that a server accepts: it never combines configuration fields that exclude each other.
 */
const Any: fc.Arbitrary<RandomConsumer> = fc
  .record({
    stream: Stream,
    copies: fc.constantFrom(
      ...(['nothing', 'nothing', 'nothing', 'nothing', 'nothing', 'nothing'] as const),
      ...(['mirror', 'source', 'part', 'renamed'] as const),
    ),
    isMapped: maybe(fc.constant(true), 6),
    before: fc.integer({ min: 0, max: 12 }),
    consumer: Consumer,
    steps: Steps,
    isLined: fc.boolean(),
  })
  .map(({ stream, copies, isMapped, before, consumer, steps, isLined }) => {
    const {
      isPush,
      startAt,
      startAfterMs,
      filters,
      pauseMs,
      max_batch,
      max_expires,
      priority_policy,
      backoff,
      ...config
    } = consumer;
    const isPinned = priority_policy === 'pinned_client' && !isPush;
    // Add a waiting client only after another client is pinned. Without a pin, the waiting client would take the
    // messages that the test expects.
    const waiting: Step[] = isPinned && isLined ? [PINS, { does: 'wait-in-line' }] : [];
    const isQueue = stream.retention === 'workqueue';
    const ack_policy = isQueue ? 'explicit' : config.ack_policy;
    const acks = ack_policy !== 'none';
    const policy = isQueue ? 'all' : config.deliver_policy;
    const deliver_policy = policy === 'last_per_subject' && filters.length === 0 ? 'last' : policy;
    const isOne = filters.length < 2;
    return {
      copies,
      before,
      steps: [...steps.map((step) => possible(step, { stream, copies })), ...waiting],
      ...(isMapped && { isMapped }),
      ...(pauseMs !== undefined && { pauseMs }),
      ...(deliver_policy === 'by_start_time' && { startAfterMs }),
      stream: defined({
        ...stream,
        ...(copies === 'mirror' && { subject_transform: undefined }),
        // Give mirrors and sources `discard: old`, because with `discard: new` they stop copying permanently once they
        // are full.
        ...(copies !== 'nothing' && { discard: 'old' }),
        discard_new_per_subject:
          stream.discard_new_per_subject &&
          stream.discard === 'new' &&
          stream.max_msgs_per_subject > 0 &&
          copies === 'nothing',
      }),
      consumer: defined({
        ...config,
        ack_policy,
        deliver_policy,
        ...(isOne ? { filter_subject: filters[0] } : { filter_subjects: filters }),
        opt_start_seq: deliver_policy === 'by_start_sequence' ? startAt : undefined,
        ...(!acks && { ack_wait: undefined, max_deliver: undefined, max_ack_pending: undefined }),
        ...(acks && backoff !== undefined && (config.max_deliver < 0 || config.max_deliver > 1) && { backoff }),
        ...(isPush
          ? { deliver_subject: 'to-X.deliver' }
          : {
              max_batch,
              max_expires,
              ...(priority_policy !== undefined && { priority_policy, priority_groups: ['g'] }),
            }),
      }),
    } as unknown as RandomConsumer;
  });

const PINS: Step = { does: 'pull', count: 1, client: 'ack' };

/** Leaves out headers that the stream refuses, or that could delete a message before it is copied. */
function possible(
  step: Step,
  context: {
    stream: { allow_msg_ttl: boolean | undefined; allow_rollup_hdrs: boolean | undefined };
    copies: RandomConsumer['copies'];
  },
): Step {
  if (step.does !== 'publish' || step.header === undefined) return step;
  const { header, ...plain } = step;
  const isAllowed = {
    short: context.stream.allow_msg_ttl === true && context.copies === 'nothing',
    long: context.stream.allow_msg_ttl === true,
    rollup: context.stream.allow_rollup_hdrs === true && context.copies === 'nothing',
    id: context.copies === 'nothing',
  }[header];
  return isAllowed ? step : plain;
}

function defined<T extends object>(value: T): T {
  return Object.fromEntries(Object.entries(value).filter(([, one]) => one !== undefined)) as T;
}

/** Generates a random stream and consumer to diagnose. The same seed gives the same ones. */
export async function randomConsumer(seed: number): Promise<RandomConsumer> {
  // Scramble the seed, because neighbouring seeds give similar first values.
  const [consumer] = await fc.sample(Any, { seed: Math.imul(seed, 0x9e3779b1), numRuns: 1, plugins: [fc.unbiased()] });
  if (consumer === undefined) throw new Error('no situation');
  return consumer;
}
