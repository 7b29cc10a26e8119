import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';

const LESSON = `
jetlab: lesson
version: 1
id: loaded
title: Under load
minutes: 5
nodes: 3
summary: A stream under load
chapter: { number: 4, title: Failover }
order: 99
goal: You watch a load.
sees: [{ icon: check, text: the load }]
changes: { streams: [LAB_ORDERS] }
setUp:
  - { do: stream.create, stream: LAB_ORDERS, subjects: [lab.orders], replicas: 3 }
  - { do: load.start, stream: LAB_ORDERS, subjects: [lab.orders], rate: 20 }
steps:
  - { id: watch, kind: explain, title: Watch, text: The load runs. }
  - { id: end, kind: explain, title: The end, text: That was all. }
`;

const lab = forAllTests(async () => {
  const core = await TestCore.ready({ elections: 'quick' });
  await core.call('lesson.import', { text: LESSON, replace: false });
  return core;
});

/** Opens the lesson. Disposing of the result leaves it. */
async function openLesson(): Promise<AsyncDisposable> {
  const run = lab.topic('lesson.run', null);
  await lab.call('lesson.start', { id: 'loaded', from: 'beginning' });
  await until('the first step', () => run.value?.at === 'step', { withinMs: 30_000, lastSeen: () => run.value });
  return {
    [Symbol.asyncDispose]: async () => {
      await lab.call('lesson.leave', null);
    },
  };
}

async function loadOwnStream(stream: string): Promise<void> {
  await lab.call('load.stop', null);
  await lab.call('stream.create', { name: stream, subjects: [stream] });
  await lab.call('load.start', { stream, subjects: [stream], rate: 20, size: 16 });
}

test('the timeline puts the set-up down to the lesson, and what the learner does to the learner', async () => {
  await using _ = await openLesson();
  await loadOwnStream('BY_HAND');
  await lab.call('load.stop', null);

  const { events } = await lab.call('timeline.range', { from: 0, to: Date.now() + 1, limit: 1_000 });

  const texts = events.map(({ text }) => text).join('\n');
  expect(texts).toContain('Stream LAB_ORDERS was created by the lesson');
  expect(texts).toContain('Stream BY_HAND was created by you');
});

test('a change of members reads acked messages back only outside a lesson', async () => {
  const balance = () => lab.call('member.change', { change: { kind: 'balance' } });
  {
    await using _ = await openLesson();
    expect(await balance()).toMatchObject({ state: 'done', load: null });
  }

  await loadOwnStream('CHECKED');
  expect((await balance()).load).toMatchObject({ stream: 'CHECKED', missing: 0 });
  await lab.call('load.stop', null);
});

test('the load of a lesson goes with the lesson, and the figures of the user’s own load stay', async () => {
  const load = lab.topic('load.status', null);
  {
    await using _ = await openLesson();
    await lab.call('load.clear', null);
    expect(load.value.at).toBe('running');
  }
  expect(load.value).toEqual({ at: 'idle' });

  {
    await using _ = await openLesson();
    await loadOwnStream('MINE');
  }
  expect(load.value).toMatchObject({ at: 'ended', plan: { stream: 'MINE' } });
});
