import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { jetstreamManager } from '@nats-io/jetstream';
import { describe, expect, test } from 'vitest';
import { Access } from '#broker/cluster/access/model/access.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore, testWorkspace } from '#core/testing/test-core.ts';
import type { LessonRun } from '../../model/lesson/lesson.ts';
import { driveLesson } from './drive-lesson.ts';
import { lessonFiles } from './lesson-files.ts';
import { provesItself } from './testing/proves-itself.ts';

/**
 * Five lessons, one of each kind: core, stream, deduplication, consumer, failover. `npm test -- long course` runs all.
 */
const FIVE = ['nobody-listens', 'stream-remembers', 'dedup', 'dead-letters', 'kill-versus-stop'];
const WITHIN = { withinMs: 60_000 };

const lab = forAllTests(() => TestCore.ready());

const course = lessonFiles({ course: TEST_ENTRIES.course, workspace: join(TEST_ENTRIES.course, 'none') });

/** Waits until the open lesson matches. */
async function runWhen(core: TestCore, what: string, is: (run: LessonRun) => boolean): Promise<LessonRun> {
  const run = core.topic('lesson.run', null);
  return until(what, () => (run.value && is(run.value) ? run.value : null), { ...WITHIN, lastSeen: () => run.value });
}

const isAt = (step: string) => (run: LessonRun) => run.at === 'step' && run.step.id === step;

describe('every value of a lesson is as expected on a real cluster', () => {
  test.each(FIVE)('%s', async (id) => provesItself(lab, (await course.find(id)).file), 120_000);
});

test('counts a step as done by the learner, and refuses to go on before it is done', async () => {
  const { host } = lab;
  await host.call('lesson.start', { id: 'stream-remembers', from: 'beginning' });
  await runWhen(lab, 'the first step', isAt('create'));
  await expect(host.call('lesson.next', null)).rejects.toMatchObject({ code: 'lesson-step' });

  await host.call('stream.create', { name: 'LAB_ORDERS', subjects: ['lab.orders.>'], num_replicas: 1 });
  const done = await runWhen(lab, 'the stream is seen', (run) => run.step.doneBy !== null);

  expect(done.step).toMatchObject({ doneBy: 'you', forMe: { state: 'offered' }, next: { can: true } });
  expect(done.step.awaited.parts.map(({ isMet }) => isMet)).toEqual([true, true]);
  await host.call('lesson.leave', null);
  expect(lab.topic('lesson.run', null).value).toBeNull();
});

test('deletes a stream that the learner created just before leaving', async () => {
  await lab.call('lesson.start', { id: 'stream-remembers', from: 'beginning' });
  await runWhen(lab, 'the first step', isAt('create'));
  await using client = await lab.connect();
  const { streams } = await jetstreamManager(client);
  await streams.add({ name: 'LAB_ORDERS', subjects: ['lab.orders.>'] });

  await lab.call('lesson.leave', null);

  expect(await streams.names().next()).toEqual([]);
});

test('continues a lesson where the learner left it, and removes its streams in between', async () => {
  const { host } = lab;
  await host.call('lesson.start', { id: 'dedup', from: 'beginning' });
  await runWhen(lab, 'the first step', isAt('window'));
  await host.call('lesson.next', null);
  await host.call('lesson.doForMe', { step: 'first' });
  await runWhen(lab, 'the first message', (run) => run.step.next.can);
  await host.call('lesson.next', null);
  await host.call('lesson.answer', { step: 'guess', value: 'stored' });
  const inBetween = await runWhen(lab, 'the prediction', isAt('guess'));
  expect([inBetween.index, inBetween.continuesAt]).toEqual([2, 0]);
  await host.call('lesson.next', null);
  const entered = await runWhen(lab, 'the step that can be entered', isAt('twice'));
  expect(entered.continuesAt).toBe(entered.index);
  await host.call('lesson.leave', null);

  expect((await host.call('stream.configs', null)).map(({ name }) => name)).toEqual([]);
  const left = (await lab.loadedTopic('lesson.list', null)).value.find(({ id }) => id === 'dedup');
  expect(left?.progress).toMatchObject({ step: 3 });

  await host.call('lesson.start', { id: 'dedup', from: 'where-left' });
  const again = await runWhen(lab, 'the step where it was left', isAt('twice'));
  expect(again.values.find(({ name }) => name === 'first')?.value.value).toBe(1);
  await host.call('lesson.goTo', { step: 'guess' });
  const guess = await runWhen(lab, 'the prediction', isAt('guess'));
  expect(guess.step.prediction?.answer).toBe('stored');
  await host.call('lesson.leave', null);
});

test('refuses a second open lesson, an unknown one, and one whose subjects are in use', async () => {
  const { host } = lab;
  const refusal = (code: string) => ({ code });
  await host.call('stream.create', { name: 'MINE', subjects: ['lab.mine.>'], num_replicas: 1 });
  await until('the stream is known', async () => (await host.call('stream.configs', null)).length === 1, WITHIN);
  await expect(host.call('lesson.start', { id: 'dedup', from: 'beginning' })).rejects.toMatchObject(
    refusal('lesson-name-taken'),
  );
  await host.call('stream.remove', { name: 'MINE', confirm: 'MINE' });
  await until('the stream is gone', async () => (await host.call('stream.configs', null)).length === 0, WITHIN);

  await expect(host.call('lesson.start', { id: 'none', from: 'beginning' })).rejects.toMatchObject(
    refusal('lesson-unknown'),
  );
  await host.call('lesson.start', { id: 'wildcards', from: 'beginning' });
  await expect(host.call('lesson.start', { id: 'dedup', from: 'beginning' })).rejects.toMatchObject(
    refusal('lesson-open'),
  );
  await host.call('lesson.leave', null);
  await expect(host.call('lesson.next', null)).rejects.toMatchObject(refusal('lesson-not-open'));
});

describe('an imported lesson file', async () => {
  const text = course.read((await course.find('wildcards')).name, 'course');
  const lineOf = (whole: string, part: string): number => whole.slice(0, whole.indexOf(part)).split('\n').length;

  test('is saved and listed, and refused with the line of its errors', async () => {
    const { host, workspace } = lab;
    const list = await lab.loadedTopic('lesson.list', null);
    const own = text.replace('id: wildcards', 'id: my-own').replace('title: Subjects and wildcards', 'title: Mine');

    expect(await host.call('lesson.import', { text: own, replace: false })).toEqual({
      at: 'kept',
      id: 'my-own',
      file: 'my-own.yaml',
    });
    await expect(host.call('lesson.import', { text: own, replace: false })).rejects.toMatchObject({
      code: 'lesson-exists',
    });
    await expect(host.call('lesson.import', { text, replace: true })).rejects.toMatchObject({ code: 'lesson-exists' });
    expect((await host.call('lesson.export', { id: 'my-own' })).text).toBe(own);

    writeFileSync(join(workspace, 'lessons', 'my-own.yaml'), own.replace('minutes: 6', 'minutes: soon'));
    const broken = await until(
      'the change is seen',
      () => list.value.find(({ problems }) => problems.length > 0) ?? null,
      WITHIN,
    );
    expect(broken).toMatchObject({ id: 'my-own', problems: [{ line: lineOf(own, 'minutes:'), field: 'minutes' }] });
    await expect(host.call('lesson.start', { id: 'my-own', from: 'beginning' })).rejects.toMatchObject({
      code: 'lesson-invalid',
    });
    await host.call('lesson.remove', { file: 'my-own.yaml' });
    expect(list.value.some(({ id }) => id === 'my-own')).toBe(false);
  });

  test.each([
    ['publish to a stream of others', 'do: publish, subject: orders.new'],
    ['call the JetStream API', "do: publish, subject: '$JS.API.STREAM.DELETE.ORDERS'"],
    ['delete a stream of others', 'do: stream.remove, stream: ORDERS'],
    ['write to a bucket of others', 'do: key.put, bucket: config, key: a, value: b'],
    ['purge a stream that it does not list', 'do: stream.purge, stream: LAB_OTHER'],
    ['reset the lab', 'do: lab.reset, confirm: reset'],
    ['subscribe to every subject', "do: listen, subject: '>'"],
  ])('cannot %s', async (_, action) => {
    const hostile = text.replace('do: silence', action);

    const answer = await lab.call('lesson.import', { text: hostile, replace: false });

    expect(answer).toMatchObject({ at: 'refused', problems: [{ line: expect.any(Number) as number }] });
  });
});

test('keeps the progress of each learner, and lists all learners in the class sheet', async () => {
  const { host } = lab;
  const { id } = await host.call('lesson.createProfile', { name: '=Ada' });
  expect(lab.topic('lesson.profiles', null).value).toMatchObject({
    current: id,
    profiles: [{}, { name: '=Ada', done: 0 }],
  });
  expect(
    (await lab.loadedTopic('lesson.list', null)).value.every(({ progress }) => progress.at === 'not-started'),
  ).toBe(true);

  const { text } = await host.call('lesson.sheet', { format: 'csv' });

  expect(text).toContain("\r\n'=Ada,,no lesson started");
  expect(text).toContain('Learner,Kill −9 and a graceful stop,done');
  await host.call('lesson.removeProfile', { id, confirm: '=Ada' });
  await expect(host.call('lesson.selectProfile', { id })).rejects.toMatchObject({ code: 'learner-unknown' });
});

test('deletes the streams of an open lesson at the next start if the host was killed', async () => {
  const place = testWorkspace();
  try {
    {
      await using first = await TestCore.ready({ workspace: place.path });
      await first.waitForLab('a meta leader', ({ meta }) => meta.leader !== null);
      await first.call('lesson.start', { id: 'retention', from: 'beginning' });
      await runWhen(first, 'the first step', isAt('three'));
    }
    await using second = await TestCore.ready({ workspace: place.path });

    const names = async (): Promise<string> =>
      (await second.call('stream.configs', null)).map(({ name }) => name).join(' ');
    await until('the streams of the lesson are gone', async () => (await names()) === '', {
      ...WITHIN,
      lastSeen: names,
    });
    const list = await second.loadedTopic('lesson.list', null);
    expect(list.value.find(({ id }) => id === 'retention')?.progress).toMatchObject({ at: 'started', step: 0 });
    await until(
      'another lesson can be started',
      () => second.call('lesson.start', { id: 'wildcards', from: 'beginning' }).then(() => true),
      WITHIN,
    );
    await second.call('lesson.leave', null);
  } finally {
    place.remove();
  }
});

test('in a lab with logins, a lesson leaves out the steps of its optional programs', async () => {
  await using locked = await TestCore.ready();
  const accounts = [{ name: 'LAB', users: [{ name: 'ann' }] }];
  await locked.call('access.write', Access.parse({ mode: 'users', encryption: 'none', accounts }));
  await locked.waitForLab('the lab is ready again', ({ phase, meta }) => phase === 'ready' && meta.leader !== null);

  const { steps, values } = await driveLesson(locked.host, 'slow-consumers');

  expect(steps.map(({ id }) => id)).toEqual(['guess-publisher', 'hold', 'guess-full', 'fill', 'results']);
  expect(values.find(({ name }) => name === 'waiting')?.value.value).toBe(100);
});

test('a lab of one node runs the lessons for one node, and says that the others need three', async () => {
  await using single = await TestCore.ready();
  await single.call('lab.resize', { size: 1 });
  await single.waitForLab('the node is ready', ({ phase, nodes }) => phase === 'ready' && nodes.length === 1);

  const { values } = await driveLesson(single.host, 'nobody-listens');

  expect(values.map(({ value }) => value.value)).toContain(10);
  await expect(single.call('lesson.start', { id: 'dedup', from: 'beginning' })).rejects.toThrow(
    'The lesson needs a lab with three nodes.',
  );
  await expect(single.call('lecture.start', { id: 'delivery-in-ten', scene: null })).rejects.toThrow(
    'The lecture needs a lab with three nodes.',
  );
});
