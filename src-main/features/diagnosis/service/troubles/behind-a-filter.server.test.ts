import { setTimeout as delay } from 'node:timers/promises';
import type { JsMsg, StreamConfig } from '@nats-io/jetstream';
import { nanos } from '@nats-io/transport-node';
import { expect, test, vi } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { said, troubleLab } from '../testing/trouble-lab.ts';

/* Compares what a diagnosis counts for a consumer with a filter with the records of its clients. */

const { lab, make } = troubleLab({ callLog: false });

/**
 * Publishes about 50 matching messages a second, and lets a client work until `isReady`. Then asks, and stops both.
 *
 * @param counted asks again until the answer has this count. It comes from samples, which a busy machine takes too
 *   seldom to see a message both wait and go
 */
async function diagnose(
  name: string,
  stream: Partial<StreamConfig>,
  work: (message: JsMsg) => unknown,
  isReady: (books: { published: number; missed: number; repeats: number }) => boolean,
  counted = /./,
) {
  const consumer = await make(name, stream, { filter_subject: `${name}.a`, ack_wait: nanos(1_000) }, 0);
  await lab.js.publish(`${name}.old`);
  const [sent, got] = [[], []] as [number[], number[]];
  const books = () => ({
    published: sent.length,
    undelivered: sent.length - new Set(got).size,
    missed: sent.filter((seq) => seq < Math.max(...got) && !got.includes(seq)).length,
    repeats: got.length - new Set(got).size,
  });
  let isOver = false;
  const repeat = async (step: () => Promise<unknown>) => {
    while (!isOver) await step();
  };
  const clients = Promise.all([
    repeat(async () => {
      sent.push((await lab.js.publish(`${name}.a`, 'x', stream.allow_msg_ttl ? { ttl: '1s' } : {})).seq);
      await Promise.all([lab.js.publish(`${name}.b`), delay(20)]);
    }),
    repeat(async () => {
      const message = await consumer.next({ expires: 1_000 });
      if (message === null) return;
      got.push(message.seq);
      await work(message);
    }),
  ]);
  try {
    await until('the clients have records', () => isReady(books()));
    const ask = (question: () => Promise<Parameters<typeof said>[0]>) =>
      vi.waitFor(
        async () => {
          const answer = said(await question());
          expect(answer).toMatch(counted);
          return answer;
        },
        { timeout: 20_000 },
      );
    const answers = await Promise.all([
      ask(() => lab.core.call('diagnosis.asset', { kind: 'stream', stream: name, watchMs: 3_000 })),
      ask(() => lab.core.call('diagnosis.consumer', { stream: name, consumer: 'w', watchMs: 3_000 })),
    ]);
    return { answers, ...books() };
  } finally {
    isOver = true;
    await clients;
  }
}

const slowly = (message: JsMsg) => delay(150).then(() => message.ack());

test.each<[string, Partial<StreamConfig>]>([
  ['EACH', { max_msgs_per_subject: 20 }],
  ['INTEREST', { max_msgs_per_subject: 20, retention: 'interest' }],
  ['TTL', { allow_msg_ttl: true, retention: 'workqueue' }],
  ['BYTES', { max_bytes: 2_000 }],
])('%s: a running loss is counted, and never too high', async (name, stream) => {
  const lost = /at least (\d+) messages? that waited/;
  const { answers, undelivered } = await diagnose(name, stream, slowly, ({ missed }) => missed > 0, lost);

  for (const answer of answers) expect(Number(lost.exec(answer)?.[1])).toBeLessThanOrEqual(undelivered);
});

test.each(['limits', 'interest', 'workqueue'] as const)('%s: a backlog alone is no loss', async (retention) => {
  const stream = { retention, max_msgs: 100_000 };
  const { answers, missed } = await diagnose(retention, stream, slowly, ({ published }) => published > 20);

  expect(missed).toBe(0);
  expect(answers.join()).not.toContain('that waited');
});

test('repetitions are counted on a stream that removes messages', async () => {
  const ackLate = (message: JsMsg) => {
    if (message.redelivered) setTimeout(() => message.ack(), 300);
    else if (message.seq % 50 > 1) message.ack();
  };
  const { answers, repeats } = await diagnose('LATE', { max_msgs: 200 }, ackLate, ({ published }) => published > 120);

  for (const answer of answers)
    expect(Number(/At least (\d+) of \d+ deliveries/.exec(answer)?.[1])).toBeLessThanOrEqual(repeats);
});
