import { jetstream, jetstreamManager, type Consumer, type ConsumerConfig, type StreamConfig } from '@nats-io/jetstream';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { Verdict } from '../../model/finding.ts';

/**
 * Starts one lab for the tests of a file, with the official client to cause problems and Jetlab to diagnose them.
 *
 * Make tests `concurrent` only if they own their streams and mostly wait. Diagnoses that run side by side delay each
 * other, and each leaves out the facts that take longer than `ANSWER_MS`.
 *
 * @param options.callLog switch it off to test what Jetlab infers from the counters, as on other clusters
 */
export function troubleLab({ callLog = true } = {}) {
  const lab = forAllTests(async () => {
    const core = await TestCore.ready({ elections: 'quick' });
    if (!callLog) await core.call('settings.update', { callLog });
    const connection = await core.connect(['n1']);
    const manager = await jetstreamManager(connection, { timeout: 20_000 });
    const js = jetstream(connection, { timeout: 20_000 });
    // The clients for polls with `until`. A request that is sent while a node starts is never answered, and with the
    // clients above, the next poll would come only 20 s later.
    const polling = {
      manager: await jetstreamManager(connection, { timeout: 2_000, checkAPI: false }),
      js: jetstream(connection, { timeout: 2_000 }),
    };
    return { core, connection, manager, js, polling, [Symbol.asyncDispose]: () => core[Symbol.asyncDispose]() };
  });

  /** Creates a stream on n1 with the consumer `w`, and publishes to it. */
  async function make(
    name: string,
    stream: Partial<StreamConfig>,
    consumer: Partial<ConsumerConfig>,
    messages: number,
  ) {
    await lab.manager.streams.add({ name, subjects: [`${name}.*`], placement: on('n1'), ...stream });
    await lab.manager.consumers.add(name, { durable_name: 'w', ack_policy: 'explicit', ...consumer });
    for (let i = 0; i < messages; i += 1) await lab.js.publish(`${name}.a`, 'x');
    return lab.js.consumers.get(name, 'w');
  }

  /** Asks again if the chunks of an object store were not counted: on a busy machine, that takes too many requests. */
  async function whyStream(stream: string): Promise<Verdict> {
    const ask = async () => {
      const verdict = await lab.core.call('diagnosis.asset', { kind: 'stream', stream, watchMs: 300 });
      const chunks = verdict.checks.find(({ code }) => code === 'bucket.missing-chunks');
      return chunks?.result === 'not-checked' ? null : verdict;
    };
    return (await ask()) ?? until('the chunks are counted', ask);
  }

  const whyConsumer = (stream: string, consumer = 'w') =>
    lab.core.call('diagnosis.consumer', { stream, consumer, watchMs: 300 });

  return { lab, make, whyStream, whyConsumer };
}

/** The placement of a stream on one node. */
export const on = (node: string) => ({ cluster: '', tags: [`node:${node}`] });

export async function ackAll(consumer: Consumer, count: number): Promise<void> {
  for await (const message of await consumer.fetch({ max_messages: count })) await message.ackAck();
}

export const commands = ({ findings }: Verdict) =>
  findings.flatMap(({ ways }) => ways.flatMap(({ command }) => command ?? []));
export const warnings = ({ findings }: Verdict) =>
  findings.filter(({ severity }) => severity !== 'info').map(({ code }) => code);
export const row = ({ balance }: Verdict, label: string) => balance.find((figure) => figure.label === label)?.value;
export const said = ({ findings }: Verdict) => findings.map(({ cause, effect }) => `${cause} ${effect}`).join('\n');
