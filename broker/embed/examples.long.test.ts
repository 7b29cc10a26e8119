import { cp } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { expect, test } from 'vitest';
import { forAllTests } from '../testing/for-all-tests.ts';
import { UserProject } from './testing/open-user-project.ts';

/** A simulated user's project with a copy of docs/examples, so that the tests run the examples the way users do. */
const project = forAllTests(async () => {
  const opened = await UserProject.open();
  await cp(join(import.meta.dirname, '../../docs/examples'), opened.dir, { recursive: true });
  return opened;
});

test('the types of the examples are right', async () => {
  const files = ['publisher.test.ts', 'dead-letters.test.ts', 'worker.test.mjs'];
  const options = {
    module: 'nodenext',
    types: ['node'],
    allowJs: true,
    checkJs: true,
    allowImportingTsExtensions: true,
  };

  expect(await project.typeErrors(files, { ...options, skipLibCheck: true })).toBe('');
});

test.each([
  ['a worker that survives its leader, in node:test', ['--test', 'worker.test.mjs']],
  ['a publisher that loses nothing, in Vitest', ['node_modules/vitest/vitest.mjs', 'run', 'publisher.test.ts']],
  ['a consumer with dead letters, in Vitest', ['node_modules/vitest/vitest.mjs', 'run', 'dead-letters.test.ts']],
])('%s', async (_, args) => {
  const { code, output } = await project.run(process.execPath, args);

  expect(code, output).toBe(0);
});

/** The command with which the examples in other languages start Jetlab's command line. */
const jetlab = [process.execPath, join(import.meta.dirname, '../../out/main/cli.js')].join(' ');

test('a publisher in Python that loses nothing', async ({ skip }) => {
  if ((await project.run('python3', ['-c', 'import nats.js'])).code !== 0) skip('nats-py is not installed');

  const PYTHONPATH = [join(import.meta.dirname, 'python'), process.env['PYTHONPATH'] ?? ''].join(delimiter);
  const options = { cwd: 'python', env: { JETLAB: jetlab, PYTHONPATH } };

  const { code, output } = await project.run('python3', ['-B', '-m', 'unittest'], options);

  expect(code, output).toBe(0);
});

test('a publisher in Go that loses nothing', async ({ skip }) => {
  const options = { cwd: 'go', env: { JETLAB: jetlab, GOPROXY: 'off' } };
  await project.run('go', ['mod', 'edit', `-replace=jetlab/cluster=${join(import.meta.dirname, 'go')}`], options);
  if ((await project.run('go', ['mod', 'tidy'], options)).code !== 0) skip('the Go client is not in the module cache');

  const { code, output } = await project.run('go', ['test', './...'], options);

  expect(code, output).toBe(0);
});
