import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { cloneShop, ENTRY } from './testing/shop.ts';

test('jetlab mock says why it ends at jetlab down, and keeps its released exit code', async () => {
  await using shop = await cloneShop();
  expect(await shop.jetlab('up', '--detach')).toMatchObject({ code: 0 });
  const mock = shop.start([ENTRY, 'mock']);
  await until('the mock answers', () => mock.output.out.includes('Payments answers'), {
    lastSeen: () => mock.output.err,
  });

  expect(await shop.jetlab('down')).toMatchObject({ code: 0 });

  expect(await mock.ended).toMatchObject({ code: 4, err: expect.stringContaining('the mocks have ended') });
});
