import { expect, test } from 'vitest';
import { answersInTurns } from './answers-in-turns.ts';

test('other work runs between large responses that arrive together, and a small one does not wait', async () => {
  const order: string[] = [];
  const source = answersInTurns({
    get: (path) => Promise.resolve({ status: 200, body: ' '.repeat(path === '/varz' ? 100 : 100_000) }),
    close: () => undefined,
  });
  const read = async (path: string): Promise<void> => {
    await source.get(path, 1_000);
    order.push(path);
    if (path === '/jsz') setImmediate(() => order.push('other'));
  };

  await Promise.all(['/jsz', '/raftz', '/connz', '/varz'].map(read));

  expect(order).toContain('other');
  expect([order[0], order.at(-1)]).toEqual(['/varz', '/connz']);
});
