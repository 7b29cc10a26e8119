import { expect, test } from 'vitest';
import { POINT_NAMES, pointOf } from './points.ts';

test('every point has a valid name and a description', () => {
  for (const name of POINT_NAMES) {
    expect(name).toMatch(/^[a-zA-Z0-9.-]+$/);
    expect(pointOf(name).words).not.toBe('');
  }
});

test('has points for the nodes, the leader and a follower, and for their buttons', () => {
  expect(POINT_NAMES).toEqual(
    expect.arrayContaining(['node.n3', 'node.leader.kill', 'node.follower.stop', 'link.n1-n3']),
  );
  expect(pointOf('node.leader.kill')).toEqual({
    words: 'the button Kill −9 of the leader',
    at: { on: 'path', path: '/cluster' },
  });
});

test('describes the button of a node that has joined later', () => {
  expect(pointOf('node.n12.kill' as never).at).toEqual({ on: 'path', path: '/cluster' });
});
