import { expect, test } from 'vitest';
import { startTestCluster, until } from '#broker/testing/index.ts';
import { takeUpTo } from './take-up-to.ts';

test('a subscription with a limit leaves the messages of other subscribers on its server alone', async () => {
  await using lab = await startTestCluster();
  const application = await lab.connect({ node: 'n1' });
  const listener = await lab.connect({ node: 'n1' });
  const publishers = [await lab.connect({ node: 'n2' }), await lab.connect({ node: 'n3' })];
  const observed = new Set<string>();
  application.subscribe('orders', {
    callback(_, message) {
      observed.add(message.string());
    },
  });
  await application.flush();

  for (let round = 1; round <= 20; round += 1) {
    const limited = Array.from({ length: 500 }, () =>
      listener.subscribe('orders', { ...takeUpTo(10), callback: () => undefined }),
    );
    await listener.flush();
    // Keep publishing until every limit is reached, because the other servers may learn of the last subscriptions only
    // after the first messages.
    const isReached = () => {
      if (limited.every((subscription) => subscription.isClosed())) return true;
      for (let i = 0; i < 20; i += 1) for (const publisher of publishers) publisher.publish('orders', 'many');
      return false;
    };
    await until('the limits are reached', isReached, { withinMs: 60_000 });
    await listener.flush();

    // The server's bug loses the interest for good. One message is also lost when a route reconnects on a busy machine.
    await until('the application gets a message', () => {
      publishers[0]?.publish('orders', `round ${round}`);
      return observed.has(`round ${round}`);
    });
  }
  expect(observed).toContain('round 20');
});
