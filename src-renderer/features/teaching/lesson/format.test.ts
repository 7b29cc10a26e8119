import { expect, test } from 'vitest';
import { POINT_NAMES } from '#features/teaching/model/lesson/points.ts';
import {
  changeRows,
  pathOfPoint,
  putBackSentences,
  resolvedPoint,
  pointsLeadingTo,
  selectionOf,
  stepTitles,
} from './format.ts';

const places = {
  stream: 'LAB_ORDERS',
  consumer: null,
  bucket: null,
  leader: 'n2',
  follower: 'n1',
  named: 'n3',
  down: null,
};

test('points at the node that has the role in the lesson now', () => {
  expect(resolvedPoint('node.leader.kill', places)).toBe('node.n2.kill');
  expect(resolvedPoint('node.follower', places)).toBe('node.n1');
  expect(resolvedPoint('node.named.wipe', places)).toBe('node.n3.wipe');
  expect(resolvedPoint('node.n3.stop', places)).toBe('node.n3.stop');
});

test('points at the whole cluster view while no node has the role', () => {
  expect(resolvedPoint('node.down.start', places)).toBe('stage');
  expect(resolvedPoint('node.leader.kill', { ...places, leader: null })).toBe('stage');
});

test('selects the node or link that a step points at', () => {
  expect(selectionOf('node.leader.kill', places)).toEqual({ at: 'node', node: 'n2' });
  expect(selectionOf('link.n1-n3', places)).toEqual({ at: 'link', link: 'n1-n3' });
  expect(selectionOf('node.down.start', places)).toEqual({ at: 'nothing' });
  expect(selectionOf('stream.config', places)).toEqual({ at: 'nothing' });
});

test('keeps the title of a result back until the prediction before it is made', () => {
  const titlesAt = (guess: 'now' | 'done') =>
    stepTitles([
      { kind: 'explain', title: 'A lock', state: 'done' },
      { kind: 'predict', title: 'Who writes?', state: guess },
      { kind: 'do', title: 'Let it continue', state: guess === 'now' ? 'to-come' : 'now' },
      { kind: 'observe', title: 'The lock did not help', state: 'to-come' },
    ]);

  expect(titlesAt('now')).toEqual(['A lock', 'Who writes?', 'Let it continue', 'After your prediction']);
  expect(titlesAt('done').at(-1)).toBe('The lock did not help');
});

test('opens the page of the lesson’s stream, or the list until its name is known', () => {
  expect(pathOfPoint('stream.messages', places)).toBe('/streams/LAB_ORDERS/messages');
  expect(pathOfPoint('consumers.byHand', places)).toBe('/streams/LAB_ORDERS/consumers');
  expect(pathOfPoint('stream.messages', { ...places, stream: null })).toBe('/streams');
  expect(pathOfPoint('timeline', places)).toBeNull();
  expect(pathOfPoint('publish', places)).toBeNull();
});

test('lists what a lesson changes and what it does not change', () => {
  expect(changeRows({ streams: ['LAB_A', 'LAB_B'], buckets: [], mappings: [], cluster: null })).toEqual([
    ['Cluster', 'no change'],
    ['Streams', 'LAB_A, LAB_B, deleted at the end'],
    ['Your streams', 'no change'],
  ]);
});

test('says what is deleted and started when the learner leaves a lesson', () => {
  expect(putBackSentences({ streams: ['LAB_A'], buckets: [], mappings: [], cluster: 'n1 killed once' })).toEqual([
    'LAB_A is deleted with all messages.',
    'Jetlab starts nodes that are down and clears the faults of the lesson.',
    'Your own streams do not change.',
  ]);
});

test('finds the menu entry that leads to a place on the screen', () => {
  expect(pointsLeadingTo('node.n1.kill')).toEqual(['node.n1.kill', 'node.n1', 'rail.cluster']);
  expect(pointsLeadingTo('timeline')).toEqual(['timeline']);
  for (const name of POINT_NAMES)
    for (const pointName of pointsLeadingTo(name)) expect(POINT_NAMES).toContain(pointName);
});
