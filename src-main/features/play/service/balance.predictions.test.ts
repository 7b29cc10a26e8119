import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { TestCore } from '#core/testing/test-core.ts';
import type { Knobs } from '../model/status.ts';
import { labWithClientLog, playWitnessed, SEEDS } from './testing/witnessed-play.ts';

/*
 * Plays random designs while readers stop and nodes are killed, and compares Play's balance with one that `Witness`
 * computes independently.
 */

const READERS = ['ann', 'bob', 'cy'];
const PUBLISHERS = ['pat', 'pia'];

const oneOf = <const T>(...values: readonly T[]) => fc.constantFrom(...values);
const situation = fc.record({
  streams: fc.array(
    fc.record({
      config: oneOf<object>(
        {},
        {},
        { max_msgs: 15 },
        { max_msgs: 40, discard: 'new' },
        { max_msgs_per_subject: 5 },
        { retention: 'workqueue' },
      ),
      place: oneOf<object>({ num_replicas: 3 }, { num_replicas: 3, storage: 'memory' }, { num_replicas: 1 }),
      copy: oneOf(null, 'mirror', 'source'),
      consumers: fc.array(
        fc.record({
          reader: oneOf(...READERS),
          takes: oneOf('>', 'a.*', 'b.*', 'a.eu'),
          max_deliver: oneOf(-1, -1, 2),
        }),
        { maxLength: 2 },
      ),
    }),
    { minLength: 1, maxLength: 3 },
  ),
  requests: fc.array(fc.record({ readers: fc.subarray(READERS, { minLength: 1 }), isQueue: fc.boolean() }), {
    minLength: 1,
    maxLength: 2,
  }),
  readers: fc.array(
    fc.record({
      knobs: fc.record({ instances: oneOf(1, 1, 3), handleMs: oneOf(0, 0, 3), failShare: oneOf(0, 0, 0.3) }),
      stops: oneOf('never', 'for a while', 'for good'),
    }),
    { minLength: READERS.length, maxLength: READERS.length },
  ),
});
type Situation = typeof situation extends fc.Arbitrary<infer Value> ? Value : never;

let lab: TestCore;
beforeAll(async () => void (lab = await labWithClientLog()));
afterEach(() => lab.call('play.stop', null));
afterAll(() => lab[Symbol.asyncDispose]());

test.for(SEEDS)(
  'a subscriber and a reading of the streams agree with the balance of seed %i',
  { timeout: 300_000 },
  async (seed) => {
    const [given] = (await fc.sample(situation, { seed, numRuns: 1, plugins: [fc.unbiased()] })) as [Situation];
    // Never kill n1, because the `Witness`, which computes the expected balance, is connected to it.
    const kills = [null, 'n2', 'n3'][seed % 3] ?? null;
    const setAll = (names: string[], patch: Partial<Knobs>) => Promise.all(names.map((name) => play.set(name, patch)));
    const readers = (stops: string) => READERS.filter((_, at) => given.readers[at]?.stops === stops);
    const witnessed = await playWitnessed(lab, designOf(given, 0));
    const { play } = witnessed;
    const sendMore = () => witnessed.sendMore(80);
    await Promise.all(READERS.map((name, at) => play.set(name, given.readers[at]?.knobs ?? {})));
    await lab.call('play.update', { source: { text: designOf(given, 20) } });

    await sendMore();
    await setAll([...readers('for a while'), ...readers('for good')], { isRunning: false });
    await sendMore();
    if (kills !== null) await lab.call('node.kill', { node: kills });
    await sendMore();
    await setAll(readers('for a while'), { isRunning: true });
    if (kills !== null) await lab.call('node.start', { node: kills });
    await lab.waitForLab('all nodes are ready', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
    await sendMore();
    await setAll(PUBLISHERS, { rateFactor: 0 });

    await witnessed.untilAgreed({ stopped: readers('for good'), dueOn: (...line) => dueOn(given, ...line) });
    const ended = await witnessed.stop();

    expect(ended.balance.some(({ sent }) => Number(sent) > 20)).toBe(true);
  },
);

/**
 * Builds the streams of a random design. A stream that sets `retention` gets at most one consumer, because a work queue
 * allows only one consumer per message. Only a stream without limits is mirrored or sourced by a second stream.
 */
function streamsOf({ streams }: Situation) {
  return streams.flatMap(({ config, place, copy, consumers }, at) => {
    const origin = `S${at}`;
    const own = 'retention' in config ? consumers.slice(0, 1) : consumers;
    const stream = {
      prefix: `data.s${at}`,
      consumers: own,
      config: { name: origin, subjects: [`data.s${at}.>`], ...config, ...place },
    };
    if (copy === null || Object.keys(config).length > 0) return [stream];
    const from = copy === 'mirror' ? { mirror: { name: origin } } : { sources: [{ name: origin }] };
    return [stream, { ...stream, config: { name: `COPY${at}`, num_replicas: 3, ...from } }];
  });
}

/**
 * Returns the subject patterns that a consumer's filter selects. For `consumer: null`, returns the stream's subjects
 * that none of its consumers selects.
 */
function dueOn(given: Situation, name: string, consumer: string | null): string[] {
  const { prefix = '', consumers = [] } = streamsOf(given).find(({ config }) => config.name === name) ?? {};
  const isTaken = (tail: string) => consumers.some(({ takes }) => ['>', tail, `${tail[0]}.*`].includes(takes));
  const tails =
    consumer === null
      ? ['a.eu', 'a.us', 'b.eu', 'b.us'].filter((tail) => !isTaken(tail))
      : [consumers[Number(consumer.slice(1))]?.takes];
  return tails.map((tail) => `${prefix}.${tail}`);
}

function designOf(given: Situation, rate: number): string {
  const streams = streamsOf(given);
  const reads = (service: string) =>
    streams.flatMap(({ config, consumers }) =>
      consumers.flatMap(({ reader }, at) => (reader === service ? `${config.name}/c${at}` : [])),
    );
  return JSON.stringify({
    version: 1,
    name: 'random',
    placeholders: [{ name: 'region', type: 'enum', values: ['eu', 'us'] }],
    services: [{ name: 'witness' }, ...READERS.map((name) => ({ name, reads: reads(name) }))],
    subjects: [
      ...given.streams.flatMap((_, at) =>
        ['a', 'b'].map((token) => ({ subject: `data.s${at}.${token}.{region}`, rate, publishers: PUBLISHERS })),
      ),
      ...given.requests.map(({ readers, isQueue }, at) => ({
        subject: `data.r${at}.{region}`,
        kind: 'request',
        rate,
        publishers: PUBLISHERS,
        subscribers: readers.map((name) => (isQueue ? { name, queue: 'workers' } : name)),
      })),
    ],
    streams: streams.map(({ config }) => config),
    consumers: streams.flatMap(({ config, prefix, consumers }) =>
      consumers.map(({ takes, max_deliver }, at) => ({
        stream: config.name,
        durable_name: `c${at}`,
        ack_policy: 'explicit',
        ack_wait: '3s',
        filter_subject: `${prefix}.${takes}`,
        max_deliver,
      })),
    ),
  });
}
