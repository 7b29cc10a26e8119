import { expect, test } from 'vitest';
import { restartsUnderLoad } from './testing/restarts-under-load.ts';

test('100 restarts under load lose no acked message and replace no leader', { timeout: 1_800_000 }, async () => {
  const { acked, lost, disturbed } = await restartsUnderLoad(100);

  console.log(`${acked} acked messages`);
  expect({ lost, disturbed }).toEqual({ lost: [], disturbed: [] });
});
