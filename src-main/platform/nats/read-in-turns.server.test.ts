import { expect, test } from 'vitest';
import { NO_LOGIN } from '#broker/cluster/login/index.ts';
import { ConfiguredServer } from '#broker/testing/configured-server.ts';
import { until } from '#broker/testing/index.ts';
import { dial } from './dial.ts';

const MESSAGES = 1_000;
const MESSAGE_BYTES = 4_000;
/**
 * The most messages that may arrive in one turn of the event loop. One read of 64 kB holds 17 messages, and without a
 * pause Node reads up to 32 times in one turn.
 */
const MAX_IN_ONE_TURN = 100;

test.for([false, true])('a burst arrives whole, over many turns (after a reconnect: %s)', async (reconnects) => {
  await using server = await ConfiguredServer.start('');
  const address = `127.0.0.1:${server.clientPort}`;
  const publisher = await server.connect();
  await using connection = await dial([{ node: 'n1', address }], NO_LOGIN, { reconnectTimeWait: 10 });
  if (reconnects) {
    const statuses = connection.status();
    await connection.reconnect();
    for await (const { type } of statuses) if (type === 'reconnect') break;
  }
  const received: number[] = [];
  const turns: number[] = [];
  let inThisTurn = 0;
  const endTurn = (): void => {
    turns.push(inThisTurn);
    inThisTurn = 0;
  };
  connection.subscribe('burst', {
    callback: (_error, message) => {
      if (inThisTurn++ === 0) setImmediate(endTurn);
      received.push(Number(message.string()));
      work(1);
    },
  });
  await connection.flush();

  for (let i = 0; i < MESSAGES; i++) publisher.publish('burst', String(i).padEnd(MESSAGE_BYTES));
  await until('every message has arrived', () => received.length === MESSAGES && inThisTurn === 0);

  expect(received).toEqual(Array.from({ length: MESSAGES }, (_, i) => i));
  expect(Math.max(...turns)).toBeLessThan(MAX_IN_ONE_TURN);
});

/** Blocks the event loop for `ms`, to simulate a subscriber that is processing a message. */
function work(ms: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
