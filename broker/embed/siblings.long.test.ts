import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { forAllTests } from '../testing/for-all-tests.ts';
import { UserProject } from './testing/open-user-project.ts';

/**
 * This file runs the test suites of the Go and Python versions of `jetlab/cluster`, which are written in those
 * languages.
 */
const project = forAllTests(() => UserProject.open());
const JETLAB = [process.execPath, join(import.meta.dirname, '../../out/main/cli.js')].join(' ');

test.concurrent.for([
  { cwd: 'python', program: 'python3', args: ['-W', 'error', '-m', 'unittest'] },
  { cwd: 'go', program: 'go', args: ['test', '-vet=all', './...'] },
])('the cluster for $cwd passes its tests', async ({ cwd, program, args }, { skip }) => {
  await cp(join(import.meta.dirname, cwd), join(project.dir, cwd), { recursive: true });

  const { code, output } = await project.run(program, args, { cwd, env: { JETLAB, CGO_ENABLED: '0' } });

  if (code === 'ENOENT') skip(`${program} is not installed`);
  expect(code, output).toBe(0);
});
