import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore } from '#core/testing/test-core.ts';
import { toPattern } from '#features/design/model/tokens.ts';
import type { BalanceRow } from '../model/balance.ts';
import type { PlayStatus } from '../model/status.ts';
import { CLIENT_LOG, type Seen } from './testing/client-log.ts';
import { PlayedLab } from './testing/played-lab.ts';
import { Witness, type Figures } from './testing/witness.ts';

/*
 * Plays random designs while readers stop and nodes are killed, and compares Play's balance with one that `Witness`
 * computes independently. `JETLAB_TEST_SEED=… JETLAB_SITUATIONS=1` runs one seed.
 */

const COUNT = Number(process.env['JETLAB_SITUATIONS'] ?? 3);
const FIRST_SEED = Number(process.env['JETLAB_TEST_SEED'] ?? 1);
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
beforeAll(async () => {
  const standIns = join(import.meta.dirname, 'testing/logged-stand-ins.ts');
  lab = await TestCore.ready({ elections: 'quick', entries: { ...TEST_ENTRIES, standIns } });
});
afterEach(() => lab.call('play.stop', null));
afterAll(() => lab[Symbol.asyncDispose]());

test.for(Array.from({ length: COUNT }, (_, at) => FIRST_SEED + at))(
  'a subscriber and a reading of the streams agree with the balance of seed %i',
  { timeout: 300_000 },
  async (seed) => {
    const [given] = fc.sample(situation, { seed, numRuns: 1, unbiased: true }) as [Situation];
    // Never kill n1, because the `Witness`, which computes the expected balance, is connected to it.
    const kills = [null, 'n2', 'n3'][seed % 3] ?? null;
    const setAll = (names: string[], patch: Parameters<PlayedLab['set']>[1]) =>
      Promise.all(names.map((name) => play.set(name, patch)));
    const readers = (stops: string) => READERS.filter((_, at) => given.readers[at]?.stops === stops);
    const sendMore = async () => {
      const sent = () => play.status.services.reduce((sum, service) => sum + (service.sent ?? 0), 0);
      const before = sent();
      await play.until('more messages', () => sent() > before + 80);
    };
    const logFile = join(lab.workspace, `clients-${seed}.log`);
    writeFileSync(logFile, '');
    process.env[CLIENT_LOG] = logFile;
    // Start at rate 0, so that nothing is sent until the `Witness` has subscribed.
    const play = await PlayedLab.start(lab, designOf(given, 0));
    await play.set('witness', { isOwnProgram: true });
    const connect = (node: string) => lab.connect([node], { user: 'play-witness', pass: 'play-witness' });
    const [connection, ...others] = await Promise.all([connect('n1'), connect('n2'), connect('n3')]);
    const witness = await Witness.listen(connection, others, logFile);
    await Promise.all(others.map((other) => other.close()));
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

    const isRead = ({ readers: [name = ''] }: BalanceRow) => !readers('for good').includes(name);
    // A delivery whose ack was lost comes again, so the figures are final only when no consumer waits for an ack.
    const isSettled = ({ through, waiting }: BalanceRow): boolean => {
      if (through.kind !== 'stream' || through.consumer === null) return waiting === 0;
      const { consumers = [] } = play.status.streams.find(({ name }) => name === through.stream) ?? {};
      return waiting === 0 && consumers.find(({ name }) => name === through.consumer)?.waitingForAck === 0;
    };
    let expected: (Figures & { key: string })[] = [];
    let unheard: readonly Seen[] = [];
    const agree = async (): Promise<boolean> => {
      if (!play.status.balance.filter(isRead).every(isSettled)) return false;
      const evidence = await witness.evidence();
      const witnessed = ({ through, subjects, readers: names }: BalanceRow): Promise<Figures> | Figures => {
        if (through.kind === 'core') return evidence.core(toPattern(subjects[0] ?? ''), names);
        const consumer = through.kind === 'stream' ? through.consumer : null;
        return evidence.stream(through.stream, consumer, dueOn(given, through.stream, consumer));
      };
      expected = await Promise.all(
        play.status.balance.map(async (row) => ({ key: row.key, ...(await witnessed(row)) })),
      );
      ({ unheard } = evidence);
      return isDeepStrictEqual(figuresOf(play.status), expected);
    };
    const lastSeen = () => ({
      differences: figuresOf(play.status)
        .map((row, at) => ({ row, expected: expected[at] }))
        .filter((pair) => !isDeepStrictEqual(pair.row, pair.expected)),
      unheard: unheard.map(({ subject }) => subject),
      streams: play.status.streams,
      given,
    });
    await until('the witness agrees', agree, { everyMs: 500, lastSeen });
    await connection.close();
    const ended = await play.stop();

    expect(ended).toMatchObject({ failure: null, refusedEdit: null, unchecked: [] });
    expect(figuresOf(ended)).toEqual(expected);
    expect(ended.balance.some(({ sent }) => Number(sent) > 20)).toBe(true);
  },
);

function figuresOf({ balance }: PlayStatus): (Figures & { key: string })[] {
  return balance.map(({ key, sent, stored, handled, waiting, lost, twice }) => ({
    key,
    sent,
    stored,
    handled,
    waiting,
    lost,
    twice,
  }));
}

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
