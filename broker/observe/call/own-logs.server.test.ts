import { expect, test } from 'vitest';
import { startTestCluster } from '#broker/testing/index.ts';
import { PRESENT_CLIENT } from './testing/drivers.ts';
import { commandsOf, compareWithOwnLog } from './testing/generated-program.ts';

test('has each call of a generated program once, with its result', async () => {
  await using lab = await startTestCluster({ servers: 1 });

  const compared = await compareWithOwnLog(lab, PRESENT_CLIENT.build(lab.dir), {
    name: 'P',
    commands: await commandsOf('P', 1, 200),
  });

  expect(compared).toBeGreaterThanOrEqual(200);
});
