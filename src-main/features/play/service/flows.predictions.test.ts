import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/nats-core';
import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import type { TestCore } from '#core/testing/test-core.ts';
import { labWithClientLog, playWitnessed, SEEDS } from './testing/witnessed-play.ts';

/*
 * Plays random flows while stages stop and nodes are killed. Stream S0 has the first messages, and stage n reads an
 * earlier stream and publishes to Sn.
 */

const oneOf = <const T>(...values: readonly T[]) => fc.constantFrom(...values);
const flow = fc.array(
  fc.record({
    after: fc.nat(),
    instances: oneOf(1, 2),
    concurrency: oneOf(1, 4),
    work: oneOf('0ms', '3ms'),
    fails: oneOf('0%', '20%'),
    perInput: oneOf(1, 1, 2, 0.5),
    asks: fc.boolean(),
    stops: oneOf('never', 'never', 'for a while', 'for good'),
  }),
  { minLength: 3, maxLength: 4 },
);

async function stagesOf(seed: number) {
  const [stages = []] = await fc.sample(flow, { seed, numRuns: 1, plugins: [fc.unbiased()] });
  return stages.map((stage, at) => ({ ...stage, name: `stage${at + 1}`, from: stage.after % (at + 1), to: at + 1 }));
}
type Stages = Awaited<ReturnType<typeof stagesOf>>;

let lab: TestCore;
beforeAll(async () => void (lab = await labWithClientLog()));
afterEach(() => lab.call('play.stop', null));
afterAll(() => lab[Symbol.asyncDispose]());

test.for(SEEDS)(
  'the streams agree with the balance of flow %i, and each output has its input',
  { timeout: 300_000 },
  async (seed) => {
    const stages = await stagesOf(seed);
    const kills = [null, 'n2', 'n3'][seed % 3] ?? null;
    const named = (stops: string) => stages.filter((stage) => stage.stops === stops).map(({ name }) => name);
    const witnessed = await playWitnessed(lab, designOf(stages, 0));
    const { play } = witnessed;
    const run = (names: string[], isRunning: boolean) =>
      Promise.all(names.map((name) => play.set(name, { isRunning })));
    await lab.call('play.update', { source: { text: designOf(stages, 30) } });

    await witnessed.sendMore(150);
    await run([...named('for a while'), ...named('for good')], false);
    await witnessed.sendMore(60);
    if (kills !== null) await lab.call('node.kill', { node: kills });
    await witnessed.sendMore(100);
    await run(named('for a while'), true);
    if (kills !== null) await lab.call('node.start', { node: kills });
    await lab.waitForLab('all nodes are ready', ({ nodes }) => nodes.every(({ state }) => state.at === 'ready'));
    await witnessed.sendMore(60);
    await play.set('api', { rateFactor: 0 });
    await witnessed.untilAgreed({ stopped: named('for good'), dueOn: (stream) => [`data.${stream}.*`] });

    for (const { name, from, to, perInput, stops } of stages) {
      const inputs = new Map((await read(witnessed.connection, `S${from}`)).map((input) => [input.id, input]));
      const outputs = await read(witnessed.connection, `S${to}`);
      const { handled, twice } = play.row(`consumer S${from}/${name}`);
      const byInput = Map.groupBy(outputs, ({ cause }) => cause);

      expect(outputs.map(({ first, region }) => ({ first, region }))).toEqual(
        outputs.map(({ cause }) => ({ first: inputs.get(cause)?.first, region: inputs.get(cause)?.region })),
      );
      // A stop or a kill can come between the outputs and the ack, and the redelivery then repeats them.
      if (kills === null && stops === 'never' && twice === 0)
        expect(Math.abs(outputs.length - Number(handled) * perInput)).toBeLessThanOrEqual(perInput < 1 ? 1 : 0);
      if (perInput >= 1)
        expect([...byInput.values()].filter(({ length }) => length >= perInput).length).toBeGreaterThanOrEqual(
          Number(handled),
        );
    }
    const { balance } = await witnessed.stop();
    expect(balance.filter(({ sent }) => Number(sent) > 10).length).toBeGreaterThanOrEqual(stages.length);
  },
);

/** Each message of a stream: its id, those of its input and of the first message, and the last token of its subject. */
async function read(connection: NatsConnection, stream: string) {
  const { state } = await (await jetstreamManager(connection, { checkAPI: false })).streams.info(stream);
  const stored = await jetstream(connection).streams.get(stream);
  const messages = await Promise.all(
    Array.from({ length: state.messages }, (_, at) => stored.getMessage({ seq: at + 1 })),
  );
  return messages.map((message) => {
    const id = message?.header.get('Jetlab-Play');
    const [cause, first = id] = message?.header.get('Jetlab-Cause').split(' ') ?? [];
    return { id, cause, first, region: message?.subject.split('.').at(-1) };
  });
}

function designOf(stages: Stages, rate: number): string {
  const subjectOf = (stream: number) => `data.S${stream}.{region}`;
  const streams = [0, ...stages.map(({ to }) => to)];
  const isAsked = stages.some(({ asks }) => asks);
  return JSON.stringify({
    version: 1,
    name: 'random',
    placeholders: [{ name: 'region', type: 'enum', values: ['eu', 'us', 'asia'] }],
    services: [
      { name: 'witness' },
      ...stages.map(({ name, from, to, instances, concurrency, work, fails, perInput, asks }) => ({
        name,
        instances,
        concurrency,
        reads: [`S${from}/${name}`],
        handles: [
          {
            input: subjectOf(from),
            work,
            fails,
            requests: asks ? ['data.ask'] : [],
            publishes: [{ subject: subjectOf(to), [perInput < 1 ? 'share' : 'count']: perInput }],
          },
        ],
      })),
    ],
    subjects: [
      ...streams.map((at) => ({ subject: subjectOf(at), ...(at === 0 && { rate, publishers: ['api'] }) })),
      ...(isAsked ? [{ subject: 'data.ask', kind: 'request', subscribers: ['replier'] }] : []),
    ],
    streams: streams.map((at) => ({ name: `S${at}`, subjects: [`data.S${at}.>`], num_replicas: 3 })),
    consumers: stages.map(({ name, from }) => ({
      stream: `S${from}`,
      durable_name: name,
      ack_policy: 'explicit',
      ack_wait: '3s',
    })),
  });
}
