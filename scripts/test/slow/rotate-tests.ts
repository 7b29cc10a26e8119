import { join } from 'node:path';
import { beforeEach, type RunnerTask } from 'vitest';
import { pathFrom, readDurations } from './durations.ts';
import { testsOfRound } from './plan.ts';

/* A setup file of the slow suites. In CI's rotation, it skips the tests of a long file whose turn it is not. */

const round = process.env['JETLAB_TEST_ROUND'];
const testsIn = (task: RunnerTask): RunnerTask[] => ('tasks' in task ? task.tasks.flatMap(testsIn) : [task]);

if (round) {
  const durations = readDurations();
  beforeEach(({ task, skip }) => {
    const { projectName = '', filepath } = task.file;
    const seconds = durations[projectName]?.[pathFrom(join(import.meta.dirname, '../../..'), filepath)] ?? 0;
    skip(!testsOfRound(testsIn(task.file), seconds, Number(round)).includes(task), 'it runs in another round');
  });
}
