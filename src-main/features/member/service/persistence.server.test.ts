import { expect, test } from 'vitest';
import { onLab, pinnedTo, quickLab } from './testing/member-lab.ts';

test('the persistent data keeps its nodes while the members of an ephemeral lab change', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });

  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });
  await on.change({ kind: 'replace', node: 'n1' });
  await lab.call('lab.setPersistence', { persistence: 'persistent' });

  expect(on.names()).toEqual(['n1', 'n2', 'n3']);
  expect(await on.messagesOf('ORDERS')).toBe(20);
});

test('a persistent state that is restored in a changed ephemeral lab keeps the persistent data whole', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  const { state: empty } = await lab.call('labState.save', { name: 'empty', note: '' });
  await on.addStream('ONE', pinnedTo('n1'));
  await lab.call('lab.setPersistence', { persistence: 'ephemeral' });
  await on.change({ kind: 'replace', node: 'n1' });

  const { kept } = await lab.call('labState.restore', { id: empty.id, keepsBefore: true, confirm: '' });
  const { id = '', name = '' } = kept.find(({ persistence }) => persistence === 'persistent') ?? {};
  await lab.call('labState.restore', { id, keepsBefore: false, confirm: name });

  expect(await on.messagesOf('ONE')).toBe(20);
});
