import { jetstream, jetstreamManager, type ConsumerConfig, type StreamConfig } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { ShownVerdict } from '../model/for-target.ts';

/* Changes a stream while `jetlab why` watches it. The answer must be about the state after the change. */
const lab = forAllTests(async () => {
  const ends = new AsyncDisposableStack();
  const cli = ends.use(await CliLab.up());
  const connection = ends.adopt(await connect({ port: cli.firstPort }), (open) => open.close());
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  return { cli, connection, manager, js: jetstream(connection), [Symbol.asyncDispose]: () => ends.disposeAsync() };
});

interface Change {
  name: string;
  of: 'stream' | 'consumer';
  stream?: Partial<StreamConfig>;
  consumer?: Partial<ConsumerConfig>;
  /** How many messages the stream has before. */
  stored?: number;
  delivered?: number;
  /** Which of Jetlab's requests the change waits for, and for how many. */
  after?: { request: string; max: number };
  act(name: string): Promise<unknown>;
  says: RegExp;
}

/** The requests that Jetlab sends once it has its first sample. */
const FIRST_SAMPLE = { stream: { request: 'CONSUMER.NAMES', max: 1 }, consumer: { request: 'STREAM.INFO', max: 1 } };

const publish = (count: number) => (name: string) =>
  Promise.all(Array.from({ length: count }, (_, at) => lab.js.publish(`${name}.new`, String(at))));
const purge = (name: string) => lab.manager.streams.purge(name);
const FULL = { max_msgs: 5, discard: 'new' } as const;

const CHANGES: Change[] = [
  {
    name: 'BURST',
    of: 'consumer',
    stream: { max_msgs: 10 },
    act: publish(30),
    says: /At least 20 messages .* without a delivery/,
  },
  { name: 'TYPO', of: 'consumer', consumer: { filter_subject: 'TYPO.NEW' }, act: publish(5), says: /TYPO\.new/ },
  {
    name: 'PURGED',
    of: 'consumer',
    stream: { retention: 'workqueue' },
    stored: 5,
    act: purge,
    says: /^(?!.*gone past).*At least 5 messages/,
  },
  {
    name: 'AGAIN',
    of: 'consumer',
    stored: 5,
    async act(name) {
      await lab.manager.consumers.delete(name, 'w');
      await lab.manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', deliver_policy: 'new' });
    },
    says: /goes on after sequence 5/,
  },
  {
    name: 'OVERRUN',
    of: 'stream',
    stream: { max_msgs: 10 },
    consumer: { filter_subject: 'OVERRUN.new' },
    stored: 5,
    // Jetlab reads the second waiting message once it has noted the first.
    after: { request: 'STREAM.MSG.GET', max: 2 },
    act: publish(30),
    says: /that waited for w went without a delivery|is removing messages that w has not reached/,
  },
  {
    name: 'ANEW',
    of: 'stream',
    stored: 2,
    async act(name) {
      await lab.manager.streams.delete(name);
      await lab.manager.streams.add({ name, subjects: [`${name}.*`] });
      await publish(5)(name);
    },
    says: /got a new creation time/,
  },
  {
    name: 'RESET',
    of: 'consumer',
    stored: 5,
    delivered: 3,
    act: (name) => lab.connection.request(`$JS.API.CONSUMER.RESET.${name}.w`, '{"seq":1}', { timeout: 20_000 }),
    says: /counters went back/,
  },
  { name: 'FILLED', of: 'stream', stream: FULL, act: publish(5), says: /max_msgs/ },
  { name: 'DRAINED', of: 'stream', stream: FULL, stored: 5, act: purge, says: /^(?!.*max_msgs)/ },
];

test.concurrent.for(CHANGES)(
  '$name during the watch of a $of',
  async ({ name, of, stream, consumer, stored = 0, delivered = 0, after, act, says }) => {
    await lab.manager.streams.add({ name, subjects: [`${name}.*`], ...stream });
    await lab.manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', ...consumer });
    await publish(stored)(name);
    if (delivered > 0)
      await Array.fromAsync(await (await lab.js.consumers.get(name, 'w')).fetch({ max_messages: delivered }));
    const { request, max } = after ?? FIRST_SAMPLE[of];
    const watching = lab.connection.subscribe(`$JS.API.${request}.${name}`, { max });
    await lab.connection.flush();

    const answer = lab.cli.run('why', of === 'stream' ? name : `${name}/w`, '--for', '6s', '--json');
    await Array.fromAsync(watching);
    await act(name);

    const { findings } = JSON.parse((await answer).out) as ShownVerdict;
    expect(findings.map(({ cause }) => cause).join(' ')).toMatch(says);
  },
);
