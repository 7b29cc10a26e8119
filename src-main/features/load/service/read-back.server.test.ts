import { jetstreamManager, RetentionPolicy } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { describeReadBack } from '../model/read-back.ts';

test('says how many acked messages were read back, and the true reason for those that were not', async () => {
  await using lab = await TestCore.ready();
  const { streams } = await jetstreamManager(await lab.connect());
  const status = lab.topic('load.status', null);
  const fill = async (stream: string, retention: RetentionPolicy) => {
    await streams.add({ name: stream, subjects: [stream], retention });
    await lab.call('load.start', { stream, subjects: [stream], rate: 200, size: 32 });
    await until('acks', () => status.value.at === 'running' && status.value.figures.acked > 20);
    await lab.call('load.stop', null);
    return (await streams.info(stream)).state.messages;
  };
  const words = async () => describeReadBack((await lab.call('load.readBack', null)) ?? expect.unreachable());
  expect(await lab.call('load.readBack', null)).toBeNull();

  const acked = await fill('ORDERS', RetentionPolicy.Limits);
  expect(await words()).toMatch(/had been acked by then, and all were read back\.$/);
  expect(await lab.call('load.readBack', null)).toMatchObject({ acked, checked: acked });
  await streams.purge('ORDERS', { keep: 10 });
  expect(await words()).toMatch(/the newest 10 were read back\. .* no longer reaches back to them/);
  await streams.deleteMessage('ORDERS', acked - 1);
  expect(await words()).toBe('The stream lacks 1 of 10 acked messages.');
  await streams.purge('ORDERS');
  expect(await words()).toMatch(/did not check them, because the stream no longer reaches back/);

  await fill('JOBS', RetentionPolicy.Workqueue);
  expect(await words()).toMatch(/did not check them, because this stream removes messages by itself/);
});

test('reads each message of a long load once, also at the edges of its growing parts', async () => {
  await using lab = await TestCore.ready();
  const { streams } = await jetstreamManager(await lab.connect());
  const status = lab.topic('load.status', null);
  await streams.add({ name: 'ORDERS', subjects: ['orders'] });
  await lab.call('load.start', { stream: 'ORDERS', subjects: ['orders'], rate: 5_000, size: 32 });
  await until('acks', () => status.value.at === 'running' && status.value.figures.acked > 4_000);
  await lab.call('load.stop', null);
  const { messages: acked } = (await streams.info('ORDERS')).state;

  for (const before of [999, 1_000, 2_999, 3_000]) await streams.deleteMessage('ORDERS', acked - before);

  expect(await lab.call('load.readBack', null)).toMatchObject({ acked, checked: acked, missing: 4 });
});
