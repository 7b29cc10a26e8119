import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { UserProject } from '#broker/embed/testing/open-user-project.ts';
import { commandsIn } from '#cli/testing/commands-in.ts';
import { CliLab } from '#cli/testing/run-cli.ts';
import { parseError } from '#cli/testing/whole-program.ts';
import { parseExperiment } from '#features/experiment/service/file/parse-experiment.ts';
import { parseLesson } from '#features/teaching/service/lesson/file/parse-lesson.ts';
import { tempFolder } from './testing/temp-folder.ts';

/** The commit of the last release. Move it with each release. */
const COMMIT = '794274019';
const ROOT = join(import.meta.dirname, '../..');
/** A shallow clone lacks the commit. */
const hasRelease = spawnSync('git', ['cat-file', '-e', COMMIT], { cwd: ROOT }).status === 0;

describe.runIf(hasRelease)('the manual of the last release', () => {
  const release = tempFolder();
  beforeAll(() => {
    const input = execFileSync('git', ['archive', COMMIT, 'README.md', 'docs', 'resources'], {
      cwd: ROOT,
      maxBuffer: Infinity,
    });
    execFileSync('tar', ['-x', '-C', release.path], { input });
  });
  afterAll(() => release[Symbol.dispose]());

  const read = (file: string) => readFileSync(join(release.path, file), 'utf8');
  const filesOf = (pattern: string): string[] => {
    const files = globSync(pattern, { cwd: release.path });
    expect(files, pattern).not.toEqual([]);
    return files;
  };

  test('every command line is understood, and every option of the reference', async () => {
    const options = read('docs/reference/commands.md')
      .split(/^### /m)
      .flatMap((section) => {
        const command = /^`jetlab ((?!open\b)[a-z -]+)/.exec(section)?.[1];
        return command === undefined
          ? []
          : [...section.matchAll(/^\| `(?:-\w, )?(--[\w-]+)/gm)].map(([, option]) => `${command} ${option}`);
      });
    const lines = filesOf('{README.md,docs/**/*.md}').flatMap((page) => commandsIn(read(page)));

    expect(options.length).toBeGreaterThan(300);
    for (const line of new Set([...lines, ...options]))
      expect(await parseError(line), line).not.toMatchObject({
        code: expect.stringMatching(/^commander\.(?:unknown|excess|invalid)/),
      });
  });

  test('the commands of the README work, one after the other', async () => {
    await using lab = await CliLab.make();

    for (const line of read('README.md').match(/^jetlab .*/gm) ?? [])
      expect(await lab.shell(`cd '${release.path}' && ${line}`), line).toMatchObject({ code: 0 });
  });

  test.each([
    ['design lint', 'resources/designs/*.yaml'],
    ['design lint', 'docs/examples/*/design.yaml'],
    ['request check', 'docs/examples/shop/{requests,mocks}/**/*.yaml'],
  ])('%s accepts %s', async (command, pattern) => {
    await using lab = await CliLab.make();

    const { code, out, err } = await lab.run(
      ...command.split(' '),
      ...filesOf(pattern).map((file) => join(release.path, file)),
    );

    expect(code, out + err).toBe(0);
  });

  test('every experiment and lesson is valid', () => {
    for (const file of filesOf('resources/experiments/*.yaml'))
      expect(parseExperiment(read(file)).problems, file).toEqual([]);
    for (const file of filesOf('resources/lessons/*.yaml')) expect(parseLesson(read(file)).problems, file).toEqual([]);
  });

  test('the tests that use jetlab/cluster pass', async () => {
    await using project = await UserProject.open();
    cpSync(join(release.path, 'docs/examples'), project.dir, { recursive: true });

    for (const args of [
      ['--test', 'worker.test.mjs'],
      ['node_modules/vitest/vitest.mjs', 'run', '.test.ts'],
    ]) {
      const { code, output } = await project.run(process.execPath, args);
      expect(code, output).toBe(0);
    }
  });
});
