import { expect, test } from 'vitest';
import { forEachInTurns, setTimeoutInTurn } from './turns.ts';

test('other work runs between long items, also when two lists are worked on at once', async () => {
  const order: string[] = [];
  const block = (item: string): void => {
    order.push(item);
    setImmediate(() => order.push('other'));
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 15);
  };

  await Promise.all([forEachInTurns(['a1', 'a2'], block), forEachInTurns(['b1', 'b2'], block)]);

  expect(order.filter((item) => item !== 'other')).toEqual(['a1', 'b1', 'a2', 'b2']);
  expect(order.indexOf('other')).toBeLessThan(order.indexOf('b2'));
});

test('timers that are due together run in separate turns, unless they are cancelled meanwhile', async () => {
  const order: string[] = [];
  const last = Promise.withResolvers<void>();
  setTimeoutInTurn(() => {
    order.push('first');
    cancelled.cancel();
    setImmediate(() => order.push('other'));
  }, 0);
  const cancelled = setTimeoutInTurn(() => order.push('cancelled'), 0);
  setTimeoutInTurn(last.resolve, 0);

  await last.promise;

  expect(order).toEqual(['first', 'other']);
});
