import { beforeAll, expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import type { LectureRun } from '../../model/lecture/lecture.ts';
import { SHORT_LECTURE } from './testing/short-lecture.ts';

const lab = forAllTests(() => TestCore.ready());

async function runWhen(what: string, is: (run: LectureRun) => boolean): Promise<LectureRun> {
  const run = lab.topic('lecture.run', null);
  return until(what, () => (run.value && is(run.value) ? run.value : null), {
    withinMs: 90_000,
    lastSeen: () => run.value,
  });
}
const streams = async () => (await lab.call('stream.configs', null)).map(({ name }) => name);
const press = () => lab.call('lecture.next', null);

beforeAll(async () => {
  await lab.waitForLab('a meta leader', ({ meta }) => meta.leader !== null);
  await lab.call('lecture.save', { text: SHORT_LECTURE, replace: false });
});

test('goes on by presses alone, brings the lab back to the beginning of a scene, and restores it', async () => {
  await lab.call('lecture.start', { id: 'short', scene: null });
  await expect(lab.call('lesson.start', { id: 'dedup', from: 'beginning' })).rejects.toMatchObject({
    code: 'lecture-open',
  });
  const led = await runWhen('the leader', ({ scene }) => scene.spotlight !== null);
  await press();
  // If the lab is not ready yet, this press of the clicker is queued.
  await press();
  await expect(press()).rejects.toMatchObject({ code: 'lecture-busy' });
  const acted = await runWhen('the leader was killed', ({ scene, at }) => scene.actedAt !== null && at === 'ready');
  expect(acted).toMatchObject({ beat: 'act', failure: null, scene: { answer: null, right: null } });
  await press();
  const { scene } = await runWhen('the answer', ({ beat }) => beat === 'answer');
  const [gap, victim] = scene.answer?.rows ?? [];
  expect(gap?.value.value).toBeGreaterThan(1_000);
  expect(scene.right).toBe(Number(gap?.value.value) / 1_000);
  expect(victim?.value.value).toBe(led.scene.spotlight);
  expect(scene.spotlight).toBeNull();

  await lab.call('lecture.back', null);
  const again = await runWhen('the beginning of the scene', ({ at }) => at === 'ready');
  expect(again).toMatchObject({ index: 0, beat: 'show', scene: { actedAt: null, answer: null } });
  const { nodes } = await lab.waitForLab('all nodes', (now) => now.nodes.every(({ state }) => state.at === 'ready'));
  expect(nodes).toHaveLength(3);

  await lab.call('lecture.goTo', { scene: 'twice' });
  await press();
  await press();
  await runWhen('the duplicate', ({ scene: now, at }) => now.actedAt !== null && at === 'ready');
  await press();
  const last = await runWhen('the second answer', ({ beat }) => beat === 'answer');
  expect(last.scene.answer?.rows[0]?.value.text).toBe('6 messages');
  expect(last.scene.right).toBe('one');
  await press();
  await runWhen('the end', ({ at }) => at === 'over');
  expect(await streams()).toEqual([]);
  await lab.call('lecture.end', null);
  expect(lab.topic('lecture.run', null).value).toBeNull();
});

test('tries a scene alone, and says how long it takes on this machine', async () => {
  const { scenes } = await lab.call('lecture.try', { id: 'short', scene: 'twice', rounds: 2 });

  expect(scenes).toMatchObject([{ id: 'twice', failure: null, takes: { tries: 3 }, begins: { tries: 3 } }]);
  const listed = (await lab.loadedTopic('lecture.list', null)).value.find(({ id }) => id === 'short');
  expect(listed?.scenes[1]?.takes).toEqual(scenes[0]?.takes);
  expect(listed?.minutes).toBe(5);
});

test('refuses a lecture with an error, with its line', async () => {
  const wrong = SHORT_LECTURE.replace('values: [stored]', 'values: [store]');
  const answer = await lab.call('lecture.save', { text: wrong, replace: true });

  const line = wrong.slice(0, wrong.indexOf('values: [store]')).split('\n').length;
  expect(answer).toEqual({
    at: 'refused',
    problems: [
      {
        line,
        column: expect.any(Number) as number,
        field: 'scenes.1.answer.values.0',
        text: 'This scene does not measure store',
      },
    ],
  });
});
