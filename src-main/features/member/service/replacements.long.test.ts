import { setTimeout as delay } from 'node:timers/promises';
import { jetstream, type JetStreamClient } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { membersAfter, onLab } from './testing/member-lab.ts';

/*
 * Replaces a node twenty times in one lab, with real election timeouts, which takes about three minutes. An application
 * publishes all the time, using the addresses that the lab had at first. The test prints the periods without acks that
 * scripts/README.md reports.
 */
const KINDS = ['running leader', 'running follower', 'dead leader', 'dead follower'] as const;
const ROUNDS = 5;
const PUBLISHERS = 4;
const ATTEMPT_MS = 250;
const PAUSE_MS = 10;

test('twenty replacements under load lose no acked message', async () => {
  await using lab = await TestCore.ready();
  const on = onLab(lab);
  await on.addStream('ORDERS', { num_replicas: 3 }, 0);
  const options = { ignoreClusterUpdates: true, maxReconnectAttempts: -1, reconnectTimeWait: 100, reconnectJitter: 0 };
  const js = jetstream(await lab.connect(['n1', 'n2', 'n3'], options));
  const load = publishAllTheTime(js);
  const gaps = new Map(KINDS.map((kind) => [kind, [] as number[]]));

  try {
    for (const kind of Array.from({ length: ROUNDS }, () => KINDS).flat()) {
      await lab.call('lab.lookAgain', null);
      const leader = await on.leaderOf('stream/ORDERS');
      const node = kind.endsWith('leader') ? leader : (on.names().find((name) => name !== leader) ?? '');
      load.takeLongestGap();
      if (kind.startsWith('dead')) await lab.call('node.kill', { node });

      const done = await on.change({ kind: 'replace', node });

      const acked = load.acked.size;
      await until('more acks', () => load.acked.size > acked + 100, { withinMs: 30_000 });
      gaps.get(kind)?.push(Math.round(load.takeLongestGap()));
      const nodes = on.names().join(' ');
      expect(membersAfter(done)).toEqual({ meta: nodes, ORDERS: nodes, 'ORDERS / c': nodes });
    }
  } finally {
    await load.stop();
  }

  const stored = await readAll(js, await on.messagesOf('ORDERS'));
  const lost = [...load.acked].filter(([id, sequence]) => stored.get(sequence) !== id);
  const figures = [...gaps].map(([kind, all]) => `${kind}: ${all.toSorted((a, b) => a - b).join(' ')} ms`);
  console.log(`${load.acked.size} acked, ${lost.length} lost. Longest gaps: ${figures.join('; ')}`);
  expect(lost).toEqual([]);
  expect(new Set(stored.values()).size).toBe(stored.size);
  expect(on.names()).toContain('n23');
  expect(on.snapshot.value.nodes.map(({ ports }) => ports.client - lab.firstPort).sort()).toEqual([0, 1, 2]);
});

/** Publishers that each send one message at a time, and repeat it with the same id until it is acked. */
function publishAllTheTime(js: JetStreamClient) {
  const acked = new Map<string, number>();
  const stop = new AbortController();
  let [lastAckAt, longestGap] = [performance.now(), 0];
  const publishers = Array.from({ length: PUBLISHERS }, async (_, publisher) => {
    for (let count = 0; !stop.signal.aborted; await delay(PAUSE_MS)) {
      const id = `${publisher}-${count}`;
      const ack = await js.publish('ORDERS', id, { msgID: id, timeout: ATTEMPT_MS }).catch(() => null);
      if (ack === null) continue;
      acked.set(id, ack.seq);
      count += 1;
      longestGap = Math.max(longestGap, performance.now() - lastAckAt);
      lastAckAt = performance.now();
    }
  });
  return {
    acked,
    /** The longest time between two acks since the last call, in milliseconds. */
    takeLongestGap(): number {
      const gap = longestGap;
      longestGap = 0;
      return gap;
    },
    async stop(): Promise<void> {
      stop.abort();
      await Promise.all(publishers);
    },
  };
}

async function readAll(js: JetStreamClient, messages: number): Promise<Map<number, string>> {
  const stored = new Map<number, string>();
  for await (const message of await (await js.consumers.get('ORDERS')).consume()) {
    if (stored.set(message.seq, message.string()).size === messages) break;
  }
  return stored;
}
