import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

const LESSON = `
jetlab: lesson
version: 1
id: members
title: Members
minutes: 5
nodes: 3
summary: Changes the members
chapter: { number: 4, title: Failover }
order: 99
goal: You change the members.
sees: [{ icon: check, text: the members }]
changes: { streams: [LAB_ORDERS], cluster: nodes are added and removed }
setUp: [{ do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders] }]
steps:
  - id: change
    kind: do
    title: Replace n1
    text: Add n4, and then replace n1.
    forMe:
      - { do: node.add, upTo: 4 }
      - { do: node.add, upTo: 4 }
      - { do: replica.move, stream: LAB_ORDERS, from: n1, to: newest node }
      - { do: node.replace, node: n1 }
      - { do: leaders.balance }
    until: { see: nodes.ready, is: 4 }
  - id: thin
    kind: do
    title: Remove two
    enter: []
    text: Remove two nodes.
    forMe: [{ do: node.remove, node: newest node }, { do: node.remove, node: newest node }]
    until: { see: nodes.ready, is: 2 }
`;

test('the lesson that loses a node takes one without an only copy of the user, or says so before its first step', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const run = lab.topic('lesson.run', null);
  const groups = lab.topic('raft.groups', null);
  for (const node of ['n1', 'n2', 'n3']) {
    const placement = { cluster: '', tags: [`node:${node}`] };
    await lab.call('stream.create', { name: node, subjects: [node], placement });
  }

  await lab.call('lesson.start', { id: 'gone-for-good', from: 'beginning' });
  await until('the refusal', () => JSON.stringify(run.value).includes('lesson-needs-node'), {
    lastSeen: () => run.value,
  });
  expect(JSON.stringify(run.value)).toContain('Give those of one node more replicas');
  await lab.call('lesson.leave', null);
  await lab.call('stream.remove', { name: 'n3', confirm: 'n3' });
  await lab.call('lesson.start', { id: 'gone-for-good', from: 'beginning' });
  await until('the first step', () => run.value?.at === 'step', { withinMs: 30_000, lastSeen: () => run.value });

  await until('LAB_SINGLE on n3', () => groups.value.find(({ id }) => id === 'stream/LAB_SINGLE')?.leader === 'n3');
});

test('the lesson that evacuates a node takes one to which no stream of the user is pinned', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const [run, groups] = [lab.topic('lesson.run', null), lab.topic('raft.groups', null)];
  const pin = (name: string, node: string) =>
    lab.call('stream.create', { name, subjects: [name], placement: { cluster: '', tags: [`node:${node}`] } });
  for (const node of ['n1', 'n3']) await pin(node, node);
  // The servers place a new stream on the node with the fewest streams. Without FREE, they would put the lesson's
  // stream on n2 anyway.
  await lab.call('stream.create', { name: 'FREE', subjects: ['free'] });

  await lab.call('lesson.start', { id: 'maintenance', from: 'beginning' });
  await until('the first step', () => run.value?.at === 'step', { lastSeen: () => run.value });

  await until('LAB_SINGLE on n2', () => groups.value.find(({ id }) => id === 'stream/LAB_SINGLE')?.leader === 'n2');
});

test('a lesson changes members by the names of a new lab, spares the streams of the user, and puts the size back', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  const [snapshot, run] = [lab.topic('lab.snapshot', null), lab.topic('lesson.run', null)];
  const names = () => snapshot.value.nodes.map(({ name }) => name);
  const atStep = (id: string) =>
    until(`the step ${id}`, () => run.value?.at === 'step' && run.value.step.id === id, {
      withinMs: 30_000,
      lastSeen: () => run.value,
    });
  await lab.call('stream.create', { name: 'MINE', subjects: ['mine'], num_replicas: 3 });
  await lab.call('member.change', { change: { kind: 'replace', node: 'n1' } });
  expect(await lab.call('lesson.import', { text: LESSON, replace: false })).not.toHaveProperty('problems');

  await lab.call('lesson.start', { id: 'members', from: 'beginning' });
  await atStep('change');
  expect(run.value?.step.title).toBe('Replace n4');
  await lab.call('lesson.doForMe', { step: 'change' });
  expect(names()).toEqual(['n2', 'n3', 'n5', 'n6']);
  await lab.call('lesson.leave', null);
  expect(names()).toEqual(['n2', 'n3', 'n5']);

  await lab.call('lesson.start', { id: 'members', from: 'beginning' });
  await atStep('change');
  await lab.call('lesson.goTo', { step: 'thin' });
  await atStep('thin');
  await expect(lab.call('lesson.doForMe', { step: 'thin' })).rejects.toThrow('MINE is left with 2 of 3 replicas');
  expect(names()).toEqual(['n2', 'n3', 'n5']);
});

test('a lesson that adds a fourth node does not start in a lab of four', async () => {
  await using lab = await TestCore.ready({ elections: 'quick' });
  await lab.call('member.change', { change: { kind: 'add' } });

  for (const id of ['gone-for-good', 'maintenance']) {
    await expect(lab.call('lesson.start', { id, from: 'beginning' })).rejects.toMatchObject({
      code: 'lesson-needs-size',
    });
  }
});
