import { expect, test } from 'vitest';
import { FrameFilter } from '#broker/cluster/link/index.ts';
import { Clock } from '../call/clock.ts';
import { timedStage } from './timed-stage.ts';

test('a frame has the time of its arrival, even if passing it on takes long', () => {
  const clock = new Clock();
  const times: number[] = [];
  let passedAt = 0;
  const slowSocket = {
    push() {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30);
      passedAt = Date.now();
    },
    end() {},
    drained() {},
  };
  const filter = new FrameFilter(slowSocket, {
    isFiltering: () => false,
    decide: () => (times.push(clock.now()), 'pass'),
  });

  timedStage(filter, clock).push(Buffer.from('PING\r\nPONG\r\n'));

  const [first = Infinity, second = Infinity] = times;
  expect(first).toBeLessThan(second);
  expect(second).toBeLessThan(passedAt - 20);
  expect(clock.now()).toBeGreaterThanOrEqual(passedAt);
});
