import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, jetstreamManager, type ConsumerMessages, type JsMsg } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { TestCore } from '#core/testing/test-core.ts';
import { nameOfAsset } from '../model/asset.ts';

/*
 * Runs fifty healthy applications on a real cluster for a minute. `everyday.predictions.test.ts` simulates the same
 * over hours. `JETLAB_EVERYDAY_SECONDS=360` runs an hour at ten times the speed.
 */
const LASTS_MS = Number(process.env['JETLAB_EVERYDAY_SECONDS'] ?? 60) * 1_000;

interface Application {
  /** How many messages come in the second `at`. */
  publishes(at: number): number;
  /** Whether its client runs in the second `at`. */
  runs(at: number): boolean;
  workMs: number;
}

const KINDS: Record<string, Application> = {
  steady: { publishes: () => 1, runs: () => true, workMs: 20 },
  bursts: { publishes: (at) => (at % 20 === 5 ? 60 : 0), runs: () => true, workMs: 20 },
  nights: { publishes: (at) => (at % 40 < 20 ? 2 : 0), runs: () => true, workMs: 20 },
  'long jobs': { publishes: (at) => (at % 30 === 0 ? 1 : 0), runs: () => true, workMs: 12_000 },
  deployments: { publishes: () => 1, runs: (at) => at % 25 < 19, workMs: 20 },
};

test('fifty applications with nothing wrong give no finding', { timeout: LASTS_MS + 180_000 }, async () => {
  await using core = await TestCore.ready();
  const connection = await core.connect(['n1', 'n2', 'n3']);
  const manager = await jetstreamManager(connection, { timeout: 20_000 });
  const js = jetstream(connection, { timeout: 20_000 });
  const all = Object.entries(KINDS).flatMap(([kind, application], i) =>
    Array.from({ length: 10 }, (_, at) => ({ ...application, kind, stream: `E${i}`, name: `c${at}` })),
  );
  const streams = [...new Set(all.map((item) => item.stream))];
  for (const [i, name] of streams.entries()) {
    const isQueue = i % 2 === 1;
    await manager.streams.add({
      name,
      subjects: [`${name}.*`],
      num_replicas: 3,
      retention: isQueue ? 'workqueue' : 'limits',
    });
    if (isQueue) continue;
    await manager.streams.add({ name: `${name}-mirror`, mirror: { name } });
    await manager.streams.add({ name: `${name}-source`, sources: [{ name }] });
  }
  await Promise.all(
    all.map(({ stream, name }) =>
      manager.consumers.add(stream, {
        durable_name: name,
        ack_policy: 'explicit',
        ack_wait: 30e9,
        filter_subject: `${stream}.${name}`,
      }),
    ),
  );
  const report = core.topic('health.report', null);
  const reported = new Set<string>();
  const clients = new Map<string, ConsumerMessages>();
  const begin = performance.now();

  for (let at = 0; performance.now() - begin < LASTS_MS; at = Math.floor((performance.now() - begin) / 1_000)) {
    for (const item of all) {
      const key = `${item.stream}/${item.name}`;
      const client = clients.get(key);
      if (item.runs(at) && client === undefined) {
        const messages = await (await js.consumers.get(item.stream, item.name)).consume({ max_messages: 5 });
        clients.set(key, messages);
        void work(messages, item.workMs);
      }
      if (!item.runs(at) && client !== undefined) {
        await client.close();
        clients.delete(key);
      }
      await Promise.all(Array.from({ length: item.publishes(at) }, () => js.publish(`${item.stream}.${item.name}`)));
    }
    for (const { about, code, severity, cause } of report.value?.findings ?? [])
      if ((about.kind === 'consumer' || about.kind === 'stream') && severity !== 'info')
        reported.add(`${code} ${nameOfAsset(about)}: ${cause}`);
    await delay(Math.max(0, begin + (at + 1) * 1_000 - performance.now()));
  }
  for (const { stream, name } of all.filter((_, i) => i % 5 === 0)) {
    const { findings } = await core.call('diagnosis.consumer', { stream, consumer: name });
    for (const { code, severity, cause } of findings)
      if (severity !== 'info') reported.add(`${code} ${stream}/${name}: ${cause}`);
  }
  for (const { config } of await manager.streams.list().next()) {
    const { findings } = await core.call('diagnosis.asset', { kind: 'stream', stream: config.name });
    for (const { code, severity, cause } of findings) if (severity !== 'info') reported.add(`${code}: ${cause}`);
  }

  expect([...reported]).toEqual([]);
  expect(report.value?.checks.map(({ code }) => code)).toContain('JETLAB_CONSUMER_PENDING');
  await Promise.all([...clients.values()].map((client) => client.close()));
});

/** Processes one message after the other. A long job sends in-progress acks. */
async function work(messages: AsyncIterable<JsMsg>, workMs: number): Promise<void> {
  for await (const message of messages) {
    for (let left = workMs; left > 0; left -= 5_000) {
      await delay(Math.min(left, 5_000));
      message.working();
    }
    message.ack();
  }
}
