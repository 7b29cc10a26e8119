import { expect, test } from 'vitest';
import { Emitter } from './emitter.ts';

test('a listener that is added or removed during an event does not get that event', () => {
  const emitter = new Emitter<[event: number]>();
  const calls: string[] = [];
  const stopFirst = emitter.on((event) => {
    calls.push(`first ${event}`);
    stopFirst();
    stopSecond();
    emitter.on((later) => calls.push(`added ${later}`));
  });
  const stopSecond = emitter.on((event) => calls.push(`second ${event}`));
  emitter.on((event) => calls.push(`third ${event}`));

  emitter.emit(1);
  emitter.emit(2);

  expect(calls).toEqual(['first 1', 'third 1', 'third 2', 'added 2']);
});
