import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { onLab } from './testing/member-lab.ts';

/* A replacement that stalls fails only after a minute, so this test takes minutes. */
test('resized streams of two replicas get a leader again after a replacement, or by the way out that it names', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const on = onLab(lab);
  await on.change({ kind: 'add' });
  const streams = ['A', 'B', 'C', 'D', 'E', 'F', 'G', 'H', 'I'];
  for (const name of streams) await on.addStream(name, { num_replicas: 2 }, 2);
  await lab.call('lab.resize', { size: 3 });
  const node = await on.leaderOf('meta');
  await lab.call('node.kill', { node });

  const failure = await on.change({ kind: 'replace', node }).then(
    () => null,
    (error: unknown) => error as { help: string },
  );
  const restarts = [...(failure?.help.matchAll(/jetlab restart (n\d)/g) ?? [])].map(([, name = '']) => name);
  expect(restarts.length > 0).toBe(failure !== null);
  for (const name of restarts) await lab.call('node.restart', { node: name });

  for (const name of streams) {
    const isWhole = () => on.membersOf(`stream/${name}`)?.filter((member) => member !== node).length === 2;
    await until(`${name} has two replicas`, isWhole, { withinMs: 90_000 });
    expect(await on.messagesOf(name)).toBe(2);
  }
});
