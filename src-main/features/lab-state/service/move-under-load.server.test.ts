import { jetstream } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import { newObjectBucketDraft } from '#features/object/model/object-bucket.ts';
import { makeStream, publish, textsOf } from './testing/lab-content.ts';

test('a resize keeps every acked message of a running publisher, which continues after a cancel too', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const { host } = lab;
  for (const name of ['A', 'B', 'C']) await makeStream(host, name);
  const connection = await lab.connect(['n1'], { maxReconnectAttempts: -1, reconnectTimeWait: 50 });
  const acked: { text: string; seq: number }[] = [];
  const stop = new AbortController();
  const publishing = (async () => {
    for (let i = 0; !stop.signal.aborted && !connection.isClosed(); i++) {
      const text = `m${i}`;
      await jetstream(connection)
        .publish('a', text, { timeout: 500 })
        .then(
          ({ seq }) => acked.push({ text, seq }),
          () => undefined,
        );
    }
  })();
  const untilMoreAcks = (before = acked.length) =>
    until('the publisher gets acks', () => acked.length > before + 5, { withinMs: 30_000 });
  await untilMoreAcks();

  const cancelled = host.call('lab.resize', { size: 1 });
  for await (const { type } of connection.status()) if (type === 'disconnect') break;
  const own = host.call('publish.send', { ...EMPTY_DRAFT, subject: 'a', body: 'own' });
  await expect(own).rejects.toMatchObject({ code: 'not-allowed' });
  const unschedule = host.call('schedule.cancel', { stream: 'A', subject: 'a' });
  await expect(unschedule).rejects.toMatchObject({ code: 'not-allowed' });
  await host.call('labState.cancel', null);
  await expect(cancelled).rejects.toMatchObject({ code: 'lab-state-cancelled' });
  await untilMoreAcks();
  await publish(host, 'a', 'own');

  await host.call('lab.resize', { size: 1 });
  await untilMoreAcks();
  stop.abort();
  await publishing;
  const stored = await textsOf(host, 'A');
  expect(acked.filter(({ text, seq }) => stored[seq - 1] !== text)).toEqual([]);
});

test('a resize is refused while an upload is paused', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  await lab.call('object.createBucket', { ...newObjectBucketDraft(), bucket: 'files' });
  const { transfer } = await lab.call('object.putBegin', {
    bucket: 'files',
    name: 'a.bin',
    size: null,
    replaces: 0,
    chunkSize: null,
    description: '',
    headers: {},
    metadata: {},
  });
  await lab.call('object.pause', { transfer });

  const resize = lab.call('lab.resize', { size: 1 });

  await expect(resize).rejects.toMatchObject({ code: 'lab-busy' });
});

test('a resize that fails gives the streams in memory their messages back', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  // One node has enough memory to reserve the max_bytes of one of these streams, but not of both.
  for (const name of ['A', 'B']) {
    await lab.call('stream.create', { name, subjects: [name], storage: 'memory', max_bytes: 200e6 });
    await publish(lab.host, name, 'kept');
  }

  const resize = lab.call('lab.resize', { size: 1 });

  await expect(resize).rejects.toMatchObject({ code: 'lab-state-not-restored' });
  expect([await textsOf(lab.host, 'A'), await textsOf(lab.host, 'B')]).toEqual([['kept'], ['kept']]);
});
