import { expect } from 'vitest';
import type { TestCore } from '#core/testing/test-core.ts';
import type { LessonFile } from '../../../model/lesson/lesson-file.ts';
import type { Value } from '../../../model/lesson/reading.ts';
import { driveLesson } from '../drive-lesson.ts';
import { otherNow } from '../other-features.ts';
import { TRUTHS, type Bound } from './truths.ts';

/**
 * Runs a whole lesson, and checks that Jetlab can do every step, that every value is measured and in its expected
 * range, that each prediction is judged as its file says, and that the lab is unchanged afterwards.
 *
 * @param times limits for durations, on a machine that is not busy
 */
export async function provesItself(lab: TestCore, file: LessonFile, times: Record<string, Bound> = {}): Promise<void> {
  const isReady = 'every node is ready and there is a meta leader';
  await lab.waitForLab(
    isReady,
    ({ nodes, meta }) => nodes.every(({ state }) => state.at === 'ready') && meta.leader !== null,
  );
  const before = await stateOf(lab);

  const driven = await driveLesson(lab.host, file.id);

  expect(driven.steps.map(({ id }) => id)).toEqual(file.steps.map(({ id }) => id));
  const values = new Map(driven.values.map(({ name, value }) => [name, value.value]));
  console.log(
    `${file.id}: ${Math.round(driven.tookMs)} ms, ${driven.values.map(({ name, value }) => `${name} ${value.text}`).join(', ')}`,
  );
  const bounds = TRUTHS[file.id];
  expect(bounds, `truths.ts says what the figures of ${file.id} must be`).toBeDefined();
  for (const [name, bound] of Object.entries({ ...bounds, ...times })) {
    expect(
      holds(bound, values.get(name) ?? null),
      `${name} is ${values.get(name)}, wanted ${JSON.stringify(bound)}`,
    ).toBe(true);
  }
  for (const row of driven.rows) expect(row.measured.value, row.label).not.toBeNull();
  const predictions = driven.rows.flatMap(({ prediction }) => prediction ?? []);
  const choices = file.steps.flatMap((step) => (step.kind === 'predict' ? (step.choices ?? []) : []));
  for (const { text, isRight } of predictions) {
    // Two questions of a lesson can offer the same words, and only one of them as the right choice.
    const verdicts = choices.filter((choice) => choice.text === text).map(({ right }) => right);
    expect(verdicts.length > 0 ? verdicts : [true, false], `the verdict on “${text}”`).toContain(isRight);
  }

  // Polls, because a node may still be starting when the lesson has ended.
  await expect.poll(() => stateOf(lab), { timeout: 90_000 }).toEqual(before);
}

function holds(bound: Bound, value: Value): boolean {
  if (typeof bound !== 'object') return value === bound;
  return typeof value === 'number' && value >= bound.from && value <= bound.to;
}

/** The parts of the lab that a lesson must leave unchanged. */
async function stateOf(lab: TestCore) {
  const configs = await lab.call('stream.configs', null);
  const snapshot = lab.topic('lab.snapshot', null).value;
  const injections = lab.topic('fault.injections', null).value;
  return {
    streams: configs.map(({ name }) => name).toSorted(),
    nodes: snapshot.nodes.map(({ state }) => state.at),
    faults: injections.filter(({ endedAt }) => endedAt === null).map(({ title }) => title),
    designs: otherNow(lab.host, 'design.files')?.map(({ id }) => id),
    play: otherNow(lab.host, 'play.status')?.state ?? 'ended',
    run: lab.topic('lesson.run', null).value,
    snapshots: lab.topic('snapshot.list', null).value.snapshots.length,
  };
}
