import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { cloneShop } from './testing/shop.ts';

test('one `up --apply` makes changes that depend on each other', async () => {
  await using computer = await cloneShop();
  const folder = join(computer.home, 'team');
  mkdirSync(folder);
  const jetlab = computer.jetlabIn(folder);
  const files = { limits: 'max_streams: 3', stream: 'A', worker: 'w1', reader: 'r1' };
  const pull = (change: Partial<typeof files>): void => {
    const { limits, stream, worker, reader } = Object.assign(files, change);
    const lab = `lab: { nodes: 1, limits: { ${limits} } }`;
    writeFileSync(join(folder, 'jetlab.yaml'), `jetlab: project\ndesign: design.yaml\n${lab}\n`);
    const design = [
      'version: 1',
      'name: a',
      'streams:',
      '  - { name: WORK, subjects: [work], retention: workqueue }',
      '  - { name: NEWS, subjects: [news], retention: interest }',
      `  - { name: ${stream}, subjects: [of.${stream}] }`,
      'consumers:',
      `  - { stream: WORK, durable_name: ${worker} }`,
      `  - { stream: NEWS, durable_name: ${reader} }`,
      `  - { stream: ${stream}, durable_name: c }`,
    ];
    writeFileSync(join(folder, 'design.yaml'), `${design.join('\n')}\n`);
  };
  pull({});
  const { out } = await jetlab('up', '--detach');
  await using client = await connect({ servers: /nats:\/\/[\d.:]+/.exec(out)?.[0] ?? '' });
  const manager = await jetstreamManager(client);
  const pending = async (stream: string) =>
    Object.fromEntries((await manager.consumers.list(stream).next()).map((one) => [one.name, one.num_pending]));
  for (const subject of ['work', 'work', 'news']) await jetstream(client).publish(subject, 'kept');
  const succeeded = { code: 0, err: '' };

  // A work queue refuses overlapping consumers, so the old one is deleted first. One undo reverts both steps.
  pull({ worker: 'w2' });
  expect(await jetlab('up', '--apply')).toMatchObject(succeeded);
  expect(await pending('WORK')).toEqual({ w2: 2 });
  expect((await jetlab('design', 'undo')).code).toBe(0);
  expect(await pending('WORK')).toEqual({ w1: 2 });

  await (await (await jetstream(client).consumers.get('WORK', 'w1')).next())?.ackAck();
  expect((await jetlab('up', '--apply')).err).toMatch(/--confirm WORK\/w1[^]*other changes, confirm them/);
  expect(await jetlab('up', '--apply', '--confirm', 'WORK/w1')).toMatchObject(succeeded);
  expect(await pending('WORK')).toEqual({ w2: 1 });

  // The old stream is deleted first, because two streams would exceed max_streams.
  pull({ stream: 'B' });
  expect(await jetlab('up', '--apply')).toMatchObject(succeeded);
  expect(await pending('B')).toEqual({ c: 0 });

  // In an interest stream, the new consumer r2 keeps the message stored, so deleting r1 loses nothing.
  pull({ reader: 'r2' });
  expect(await jetlab('up', '--apply')).toMatchObject(succeeded);
  expect(await pending('NEWS')).toEqual({ r2: 1 });

  // r3 starts at new messages, so it does not keep the stored message. Deleting r2 therefore needs a confirmation.
  pull({ reader: 'r3, deliver_policy: new' });
  expect(await jetlab('up', '--apply')).toMatchObject({ code: 1, out: expect.stringContaining('deletes 1 message') });
  expect(await pending('NEWS')).toEqual({ r2: 1, r3: 0 });

  // An existing consumer that sets no max_ack_pending gets the account's limit as its value, as it would in a new lab.
  pull({ limits: 'max_ack_pending: 100' });
  expect(await jetlab('up', '--apply', '--confirm', 'NEWS/r2')).toMatchObject(succeeded);
  expect((await manager.consumers.info('B', 'c')).config.max_ack_pending).toBe(100);
  expect((await jetlab('up', '--detach')).out).toContain('The lab is as the project says.');
});
