import { expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';
import type { LectureTrial } from '../model/lecture/lecture.ts';

// Guards against the bundler dropping the sample programs as unused, because they export nothing.
test('the built app runs the sample programs of a lecture', async () => {
  await using lab = await CliLab.up();

  const { scenes } = await lab.json<LectureTrial>('lecture', 'try', 'program-exactly-once', '--scene', 'twice');

  expect(scenes).toMatchObject([{ id: 'twice', failure: null }]);
});
