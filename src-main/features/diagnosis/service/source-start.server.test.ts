import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { headers } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { ConfiguredServer, oldServerProgram, until } from '#broker/testing/index.ts';
import { openWith } from '#features/connection/service/testing/open-with.ts';
import { ruledOut } from './testing/ruled-out.ts';

test(
  'on nats-server 2.10, a source that skips messages of a new origin says so',
  { timeout: 180_000 },
  async ({ skip }) => {
    const old = await oldServerProgram();
    if ('absent' in old) return skip(old.absent);
    await using server = await ConfiguredServer.start('', old.path);
    await using opened = await openWith({ old: { url: `127.0.0.1:${server.clientPort}` } });
    const connection = await server.connect();
    const { streams } = await jetstreamManager(connection, { timeout: 20_000 });
    const fill = async (name: string, count: number): Promise<void> => {
      await streams.add({ name, subjects: [name] });
      for (let sent = 0; sent < count; sent += 1) await jetstream(connection, { timeout: 20_000 }).publish(name);
    };
    const hasStored = (name: string, count: number) =>
      until(`${name} has ${count}`, async () => (await streams.info(name)).state.messages === count, {
        withinMs: 120_000,
      });
    const why = (stream: string) =>
      until(`the origins of ${stream} answer`, async () => {
        const verdict = await opened.core
          .hostFor('cli', 'context/old')
          .call('diagnosis.asset', { kind: 'stream', stream, watchMs: 300 });
        return JSON.stringify(verdict).includes('could not compare the two') ? null : verdict;
      });
    await fill('ORIGIN', 3);
    await streams.add({ name: 'COPY', sources: [{ name: 'ORIGIN' }] });
    await hasStored('COPY', 3);
    await streams.delete('ORIGIN');
    await fill('ORIGIN', 2);
    const waiting = await why('COPY');
    await fill('ORIGIN', 3);
    await fill('LATER', 2);
    await hasStored('COPY', 5);

    const skipped = await why('COPY');
    // An origin that is newer than the stream, but was not recreated, must not be reported.
    await streams.update('COPY', { sources: [{ name: 'LATER' }] });
    await hasStored('COPY', 7);
    const whole = await why('COPY');

    expect(waiting.findings[0]?.cause).toMatch(/ORIGIN was created again.*lacks up to 2 messages/);
    expect(skipped.findings[0]).toMatchObject({
      severity: 'critical',
      cause: expect.stringContaining('ORIGIN was created again'),
    });
    expect(ruledOut(skipped)).not.toContain('No origin has a message for it beyond its position.');
    expect(ruledOut(whole)).toContain('No origin has a message for it beyond its position.');
  },
);

test('a source whose origin has lost its storage does not have the newest message', async ({ skip }) => {
  const old = await oldServerProgram();
  if ('absent' in old) return skip(old.absent);
  await using server = await ConfiguredServer.start('', old.path);
  await using opened = await openWith({ old: { url: `127.0.0.1:${server.clientPort}` } });
  const connection = await server.connect();
  const { streams } = await jetstreamManager(connection, { timeout: 20_000 });
  const js = jetstream(connection, { timeout: 20_000 });
  await streams.add({ name: 'ORIGIN', subjects: ['origin'] });
  await streams.add({ name: 'COPY', subjects: ['copy'], sources: [{ name: 'ORIGIN' }] });
  await js.publish('origin');
  await until('it has copied', async () => (await streams.info('COPY')).state.messages === 1);
  // Simulate an origin that reached sequence 9 and then started over with the same creation time: give the copy a
  // message that was sourced at sequence 9.
  const earlier = headers();
  earlier.set('Nats-Stream-Source', 'ORIGIN 9 > >');
  await js.publish('copy', '', { headers: earlier });
  await streams.deleteMessage('COPY', 1);

  const { findings, checks } = await opened.core
    .hostFor('cli', 'context/old')
    .call('diagnosis.asset', { kind: 'stream', stream: 'COPY', watchMs: 300 });

  expect(findings[0]?.cause).toContain('is of an earlier ORIGIN');
  expect(ruledOut({ checks })).not.toContain('No origin has a message for it beyond its position.');
});
