import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { DEFAULT_SIZE, NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { findFirstPortForAnyShape } from '#broker/testing/index.ts';
import { TEST_ENTRIES, TestCore } from '#core/testing/test-core.ts';
import { parseLesson } from './file/parse-lesson.ts';
import { provesItself } from './testing/proves-itself.ts';
import { TIMES } from './testing/truths.ts';

/*
 * Runs every lesson of the course on a real cluster. Start it with `npm test -- long course`. To run only one lesson,
 * add `-t kill-versus-stop`.
 */
const course = readdirSync(TEST_ENTRIES.course)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => {
    const { file, problems } = parseLesson(readFileSync(join(TEST_ENTRIES.course, name), 'utf8'));
    if (file === null) throw new Error(`${name}: ${JSON.stringify(problems)}`);
    return file;
  });

const lab = forAllTests(async () => TestCore.ready({ firstPort: await findFirstPortForAnyShape() }));

test.each(course)('$id can be completed on a real cluster', async (lesson) => {
  await lab.call('lab.resize', { size: lesson.lab === undefined ? DEFAULT_SIZE : NAMED_SHAPES[lesson.lab] });
  await provesItself(lab, lesson, TIMES[lesson.id]);
});
