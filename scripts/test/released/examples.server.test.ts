import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CliLab } from '#cli/testing/run-cli.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { parseExperiment } from '#features/experiment/service/file/parse-experiment.ts';
import { RELEASE_FOLDER } from './release.ts';

const release = join(import.meta.dirname, '../../..', RELEASE_FOLDER);

describe.runIf(existsSync(release))('the example files of the release', () => {
  test.each([
    ['design lint', 'resources/designs/*.yaml'],
    ['design lint', 'docs/examples/*/design.yaml'],
    ['request check', 'docs/examples/shop/{requests,mocks}/**/*.yaml'],
  ])('%s accepts %s', async (command, pattern) => {
    await using lab = await CliLab.make();

    const { code, out, err } = await lab.run(...command.split(' '), ...filesOf(pattern));

    expect(code, out + err).toBe(0);
  });

  test('every experiment is valid', () => {
    for (const file of filesOf('resources/experiments/*.yaml'))
      expect(parseExperiment(readFileSync(file, 'utf8')).problems, file).toEqual([]);
  });

  test.each(['lesson', 'lecture'] as const)('every %s is valid', async (kind) => {
    await using lab = await TestCore.open({ startsLab: false });

    for (const file of filesOf(`resources/${kind}s/*.yaml`))
      expect(await lab.call(`${kind}.check`, { text: readFileSync(file, 'utf8') }), file).toEqual([]);
  });
});

function filesOf(pattern: string): string[] {
  const files = globSync(pattern, { cwd: release });
  if (files.length === 0) throw new Error(`The release has no ${pattern}.`);
  return files.map((file) => join(release, file));
}
