import { expect, test } from 'vitest';
import { formatOutcome } from '#broker/cluster/member/model/format.ts';
import { foundingMembers, withLeaving } from '#broker/cluster/member/model/lab-members.ts';
import { until } from '#broker/testing/index.ts';
import { testWorkspace } from '#core/testing/test-core.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { Workspace } from '#platform/workspace/workspace.ts';
import { membersAfter, onLab, pinnedTo, quickLab } from './testing/member-lab.ts';

test('when the spare dies in the middle, the old node stays, and the same command finishes the work', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 });
  await on.addStream('ONE', pinnedTo('n3'));
  const change = { kind: 'replace', node: 'n3' } as const;
  const urls = clientUrls(on.snapshot.value);

  const first = on.change(change).catch((error: unknown) => error);
  const isMoving = () =>
    on.operation.value?.steps.some(({ kind, state }) => kind === 'catch-up' && state === 'running');
  await until('the replicas move', isMoving, { everyMs: 1 });
  await expect(on.change({ kind: 'add' })).rejects.toMatchObject({ code: 'member-change-running' });
  await lab.call('node.kill', { node: 'n4' });

  expect(await first).toMatchObject({ code: 'member-change-failed', message: expect.stringContaining('n4') as string });
  expect(await first).toMatchObject({ help: expect.stringContaining('jetlab node replace n3') as string });
  expect(on.operation.value).toMatchObject({ state: 'failed' });
  expect(on.names()).toEqual(['n1', 'n2', 'n3', 'n4']);
  expect(clientUrls(on.snapshot.value)).toEqual(urls);
  const varz = await fetch(`http://127.0.0.1:${on.snapshot.value.nodes[2]?.ports.monitor}/varz`);
  expect(await varz.json()).toMatchObject({ tags: ['node:n3'] });
  expect(membersAfter(await on.change(change))).toMatchObject({ meta: 'n1 n2 n4' });
  expect([await on.messagesOf('ORDERS'), await on.messagesOf('ONE')]).toEqual([20, 20]);
});

test('the preview of a replacement that goes on names the target that the servers have chosen', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('ONE', pinnedTo('n3'), 200, 200_000);
  const change = { kind: 'replace', node: 'n3' } as const;
  const first = on.change(change).catch(() => null);
  const isMoving = () =>
    on.operation.value?.steps.some(({ kind, state }) => kind === 'catch-up' && state === 'running');
  await until('the replica moves', isMoving, { everyMs: 1 });
  await lab.call('node.kill', { node: 'n4' });
  await first;

  const { groups, notes } = await on.preview(change);

  expect(groups.map(formatOutcome)[0]).toBe('is moving off n3 already: the servers want it on n4');
  expect(notes).toContain('n4 was started for this before, and is used again.');
});

test('a removal that had begun when Jetlab ended is finished by the next start', async () => {
  const { path, remove } = testWorkspace();
  using _ = { [Symbol.dispose]: remove };
  {
    await using before = await quickLab({ workspace: path });
    await onLab(before).addStream('ORDERS', { num_replicas: 3 });
  }
  const workspace = Workspace.open(path);
  workspace.setup.write('size', withLeaving(foundingMembers(3), 'n1'));
  workspace.close();

  await using lab = await quickLab({ workspace: path });
  const on = onLab(lab);

  expect(on.snapshot.value.notices.map(({ text }) => text)).toEqual([expect.stringContaining('removal of n1')]);
  expect(membersAfter(await on.change({ kind: 'add' }))).toMatchObject({ meta: 'n2 n3 n4', ORDERS: 'n2 n3 n4' });
  expect(await on.messagesOf('ORDERS')).toBe(20);

  await lab.call('lab.reset', { confirm: 'reset' });

  await lab.waitForLab('no notice of the earlier start', ({ notices }) =>
    notices.every(({ text }) => !text.includes('removal of n1')),
  );
});

test('the old node dies while its only replica moves: its replacement does not end well with a leaderless stream', async () => {
  await using lab = await quickLab();
  const on = onLab(lab);
  await on.addStream('BIG', pinnedTo('n3'), 400, 200_000);
  const change = { kind: 'replace', node: 'n3' } as const;
  const first = on.change(change).catch(() => null);
  const isCopying = () => on.operation.value?.moves.some(({ copied }) => copied?.messages);
  await until('a part is copied', isCopying, { everyMs: 1 });
  await lab.call('node.kill', { node: 'n3' });
  await first;

  const failure = await on.change(change, 'n3').then(
    () => null,
    (error: unknown) => error,
  );

  // On a fast machine the copy can be complete before the kill takes effect.
  if (failure === null) return expect(await on.messagesOf('BIG')).toBe(400);
  const wayOut = expect.stringContaining('jetlab stream rm BIG --confirm BIG') as string;
  expect(failure).toMatchObject({ code: 'member-change-failed', help: wayOut });
  expect(on.operation.value?.plan.notes).toContainEqual(wayOut);
  expect(on.operation.value?.plan.groups[0]).toMatchObject({ outcome: 'at-risk', messages: null });
  const answers = [lab.call('health.audit', null), lab.call('diagnosis.asset', { kind: 'stream', stream: 'BIG' })];
  const ways = JSON.stringify((await Promise.all(answers)).flatMap(({ findings }) => findings.map(({ ways }) => ways)));
  expect(ways).toContain('Nobody can start n3 again');
  expect(ways).not.toContain('Start n3');
  await lab.call('stream.remove', { name: 'BIG', confirm: 'BIG' });
  await on.addStream('BIG', {}, 1);
  expect(await on.messagesOf('BIG')).toBe(1);
});
