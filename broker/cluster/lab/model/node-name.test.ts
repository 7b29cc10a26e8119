import { expect, test } from 'vitest';
import { compareNodes } from './node-name.ts';

test('nodes and other servers are ordered by their numbers', () => {
  const names = ['n10', 'nats-10', 'n9', 'east', 'nats-2', 'n1'];

  expect(names.toSorted(compareNodes)).toEqual(['east', 'n1', 'n9', 'n10', 'nats-2', 'nats-10']);
});
