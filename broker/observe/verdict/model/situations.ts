import type { FaultRecipe, NodeAim } from '#broker/cluster/fault/model/fault.ts';
import { MAX_HITS } from '#broker/cluster/fault/model/trip.ts';

/** The program, subjects, consumer and nodes that a situation affects. */
export interface SituationAim {
  program: string;
  /**
   * The subjects of the stream that the program publishes to. If left out, a publish on any subject can be affected.
   */
  subject?: string | undefined;
  /** The consumer that the program receives messages from. */
  consumer?: string | undefined;
  stream: string;
  /** `node` is the node that the program is connected to, and `nodes` lists all nodes. */
  node: NodeAim;
  nodes: readonly string[];
}

/**
 * A problem that programs meet in production, reproduced with one or more faults. `jetlab try`, experiments and lessons
 * run situations.
 */
export interface Situation {
  title: string;
  /**
   * What the program must do for the situation to apply.
   *
   * - `anything`: there is no requirement.
   * - `stream`: use a stream in any way.
   * - `serves`: only answer requests or watch.
   * - `lease`: keep renewing a KV key.
   * - `publishes`: publish to a stream.
   * - `waits`: wait for the stream's acks.
   * - `takes`: receive messages.
   * - `acks`: ack the messages that it receives.
   * - `any-ack`: either wait for acks or send them.
   * - `work`: have work that must outlast its process.
   */
  needs: 'anything' | 'stream' | 'serves' | 'lease' | 'publishes' | 'waits' | 'takes' | 'acks' | 'any-ack' | 'work';
  /** Whether the situation is in the short list that `jetlab try` runs by default. */
  isShort?: true;
  faults(aim: SituationAim): FaultRecipe[];
  /**
   * How long the faults last: until they end by themselves (`over`), until the program has shown that it keeps working
   * despite them (`meanwhile`), or a number of milliseconds.
   */
  lasts: 'over' | 'meanwhile' | number;
  /**
   * Set if the situation kills or stalls a process of the program. Such a situation can run only if Jetlab started that
   * process.
   */
  process?: 'killed' | 'one-of-two-killed' | 'one-of-two-stalled';
  /**
   * If set, Jetlab should give the program only one message at a time, because other traffic would make the verdict
   * unclear.
   */
  isOneAtATime?: true;
}

const once = ({ program, subject }: SituationAim) => ({ program, subject, count: 1 });
const delivery = ({ program, consumer }: SituationAim) => ({ program, consumer, count: 1 });
const named = (node: string): NodeAim => ({ by: 'node', node });

/**
 * All situations, in the order in which `jetlab try` runs them: faults of single messages first, then of the process,
 * then of the cluster.
 */
export const SITUATIONS = {
  steady: { title: 'Nothing goes wrong', needs: 'anything', isShort: true, faults: () => [], lasts: 3_000 },
  'ack-lost': {
    title: 'A publish is stored, and its ack is lost',
    needs: 'waits',
    isShort: true,
    lasts: 'over',
    faults: (aim) => [{ kind: 'program.lose-ack', ...once(aim) }],
  },
  'publish-lost': {
    title: 'A publish is lost',
    needs: 'publishes',
    isShort: true,
    lasts: 'over',
    faults: (aim) => [{ kind: 'program.lose-publish', ...once(aim) }],
  },
  'ack-late': {
    title: 'An ack comes 6 s late',
    needs: 'waits',
    lasts: 'over',
    faults: (aim) => [{ kind: 'program.delay-ack', ...once(aim), delayMs: 6_000 }],
  },
  'no-responders': {
    title: 'No stream answers for 1.5 s',
    needs: 'waits',
    isShort: true,
    lasts: 1_500,
    faults: (aim) => [{ kind: 'program.refuse', ...once(aim), count: MAX_HITS, how: 'no-responders' }],
  },
  'stream-full': {
    title: 'The stream is full for 3 s',
    needs: 'waits',
    lasts: 3_000,
    faults: (aim) => [{ kind: 'program.refuse', ...once(aim), count: MAX_HITS, how: 'stream-full' }],
  },
  'delivery-lost': {
    title: 'A delivery is lost',
    needs: 'takes',
    isShort: true,
    lasts: 'over',
    faults: (aim) => [{ kind: 'program.lose-delivery', ...delivery(aim) }],
  },
  redelivery: {
    title: 'A message comes again after its ack',
    needs: 'acks',
    isShort: true,
    lasts: 'over',
    isOneAtATime: true,
    faults: (aim) => [{ kind: 'program.lose-delivery-ack', ...delivery(aim) }],
  },
  'slow-delivery': {
    title: 'Three deliveries take a second each',
    needs: 'takes',
    lasts: 'over',
    faults: (aim) => [{ kind: 'program.slow-delivery', ...delivery(aim), count: 3, delayMs: 1_000 }],
  },
  cut: {
    title: 'The connection is cut before an ack',
    needs: 'any-ack',
    isShort: true,
    lasts: 'over',
    faults: ({ program }) => [{ kind: 'program.cut', program, count: 1 }],
  },
  crash: {
    title: 'The program is killed in the middle of its work',
    needs: 'work',
    isShort: true,
    lasts: 'over',
    process: 'killed',
    isOneAtATime: true,
    faults: (aim) => [
      aim.subject === undefined
        ? { kind: 'program.lose-delivery-ack', ...delivery(aim) }
        : { kind: 'program.lose-publish', ...once(aim) },
    ],
  },
  'two-instances': {
    title: 'Two instances run, and one is killed',
    needs: 'anything',
    lasts: 2_000,
    process: 'one-of-two-killed',
    faults: () => [],
  },
  'holder-stalled': {
    title: 'Two instances run, and the holder of the lease stalls',
    needs: 'lease',
    isShort: true,
    lasts: 'over',
    process: 'one-of-two-stalled',
    faults: () => [],
  },
  'node-killed': {
    title: 'Its node is killed',
    needs: 'serves',
    isShort: true,
    lasts: 'meanwhile',
    faults: ({ node }) => [{ kind: 'node.kill', aim: node }],
  },
  'leader-killed': {
    title: 'The leader of the stream is killed',
    needs: 'stream',
    isShort: true,
    lasts: 'meanwhile',
    faults: ({ stream }) => [{ kind: 'node.kill', aim: { by: 'leader', group: `stream/${stream}` } }],
  },
  'node-frozen': {
    title: 'Its node is frozen for 10 s',
    needs: 'anything',
    lasts: 10_000,
    faults: ({ node }) => [{ kind: 'node.pause', aim: node }],
  },
  'slow-links': {
    title: 'Its link takes 200 ms each way',
    needs: 'anything',
    lasts: 5_000,
    faults: ({ node }) => [
      { kind: 'link.latency', link: { client: node }, direction: 'both', ms: 200, jitterMs: 50, seed: 1 },
    ],
  },
  'rolling-restart': {
    title: 'All nodes restart, one after the other',
    needs: 'anything',
    lasts: 'over',
    faults: () => [{ kind: 'cluster.rolling-restart' }],
  },
  'jetstream-gone': {
    title: 'JetStream is gone for 20 s',
    needs: 'stream',
    lasts: 20_000,
    faults: ({ nodes }) => [
      nodes.length === 1
        ? { kind: 'cluster.kill-all' }
        : { kind: 'split', groups: nodes.map((node) => [named(node)]), how: 'cut' },
    ],
  },
} satisfies Record<string, Situation>;

export type SituationId = keyof typeof SITUATIONS;
export const SITUATION_IDS = Object.keys(SITUATIONS) as [SituationId, ...SituationId[]];
