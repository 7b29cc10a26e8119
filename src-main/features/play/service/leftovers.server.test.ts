import { expect, test } from 'vitest';
import { TestCore } from '#core/testing/test-core.ts';
import { leftovers, PlayedLab, SHOP, untilClean } from './testing/played-lab.ts';

const BILLING = 'consumer ORDERS/billing';

test('what a stop leaves while nodes are down is removed when they are back, also from a saved state', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const first = await PlayedLab.start(lab, SHOP);
  await first.grows(BILLING, 'handled');
  await lab.call('node.kill', { node: 'n2' });
  await first.until('n2 is down', ({ streams }) => streams[0]?.replicas[1]?.state === 'down');
  await first.stop();
  expect(leftovers(lab.workspace)).not.toEqual([]);
  await lab.call('node.start', { node: 'n2' });
  await untilClean(lab);

  const second = await PlayedLab.start(lab, SHOP);
  await second.grows(BILLING, 'handled');
  await Promise.all(['n1', 'n3'].map((node) => lab.call('node.kill', { node })));
  await second.until('ORDERS does not answer', ({ streams }) => streams[0]?.messages === null);
  const { state } = await lab.call('labState.save', { name: 'without quorum', note: '' });
  await second.until('it has ended', (status) => status.state === 'ended');
  expect(second.status.failure?.message).toBe('The cluster was stopped.');
  expect(second.status.unchecked).not.toEqual([]);
  await lab.call('labState.restore', { id: state.id, keepsBefore: false, confirm: state.name });
  await lab.call('labState.remove', { id: state.id, confirm: state.name });
  await untilClean(lab);

  // Also check a restart, in which the server replays logs that still name the removed account.
  await lab.call('node.kill', { node: 'n1' });
  await lab.call('node.start', { node: 'n1' });
  await untilClean(lab);
});
