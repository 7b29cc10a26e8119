import { expect, test } from 'vitest';
import { startTestCluster } from '#broker/testing/index.ts';

test('a lab stops quickly while a client is disconnecting', async () => {
  for (let round = 0; round < 5; round += 1) {
    const cluster = await startTestCluster({ servers: 1 });
    await cluster.connect();

    const asked = performance.now();
    await cluster[Symbol.asyncDispose]();

    expect(performance.now() - asked).toBeLessThan(15_000);
  }
});
