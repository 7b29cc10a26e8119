import { expect, test } from 'vitest';
import { planRestart, type HeldStream, type Stops } from './memory-loss.ts';

const held = (name: string, over: Partial<HeldStream> = {}): HeldStream => ({
  account: 'LAB',
  edge: null,
  name,
  label: name,
  isInMemory: true,
  messages: 3,
  holders: ['n1', 'n2', 'n3'],
  replicas: 3,
  isOnSingleServer: false,
  noSnapshot: null,
  sourcedBy: [],
  losesSourcePositions: false,
  memoryConsumers: [],
  ...over,
});
const STREAMS = [held('THREE'), held('ONE', { holders: ['n2'] }), held('DISK', { isInMemory: false })];

test.each<[Stops, string[]]>([
  ['all', ['THREE', 'ONE']],
  ['in-turn', ['ONE']],
  [{ node: 'n2' }, ['ONE']],
  [{ node: 'n1' }, []],
])('a restart of %j carries over the streams that lose every replica', (stops, names) => {
  const { carried, loss } = planRestart(STREAMS, stops, '2.15.1');

  expect([carried.map(({ name }) => name), loss]).toEqual([names, null]);
});

test('a stream that cannot be carried over is a loss, unless it is empty', () => {
  const noSnapshot = 'they have no leader that answers';

  expect(planRestart([held('A', { noSnapshot }), held('B', { noSnapshot, messages: 0 })], 'all', '2.15.1')).toEqual({
    carried: [],
    loss: `The restart empties the streams in memory: A (3 messages), because ${noSnapshot}.`,
  });
  expect(planRestart([held('A')], 'all', '2.10.29').loss).toContain('2.10.29 cannot restore');
});

test('a consumer in memory on a stream on disk is a loss', () => {
  const disk = held('DISK', { isInMemory: false, memoryConsumers: [{ name: 'w', holders: ['n1', 'n2'] }] });

  expect(planRestart([disk], 'all', '2.15.1').loss).toContain('The consumer w of DISK');
  expect(planRestart([disk], 'in-turn', '2.15.1').loss).toBeNull();
});
