import { spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { additionsFor, checkAdditions } from '#broker/cluster/config/index.ts';
import { testServerProgram } from '#broker/testing/index.ts';
import { SERVER_OPTIONS, type ServerOption } from './options.ts';

function written(options: readonly ServerOption[]): string {
  return options
    .map(({ name, sample, inside }) => {
      if (inside === undefined) return `${name}: ${sample}`;
      const text = `{\n${written(inside)}\n}`;
      return name === 'remotes' ? `${name}: [${text}]` : `${name} ${text}`;
    })
    .join('\n');
}

test('nats-server knows every option that the editor offers, and Jetlab sets none of them itself', async () => {
  const text = written(SERVER_OPTIONS);
  const dir = await mkdtemp(join(tmpdir(), 'jetlab-options-'));
  const file = join(dir, 'nats-server.conf');
  await writeFile(file, additionsFor(text, 'n1'));

  const { stderr } = spawnSync(testServerProgram().path, ['-t', '-c', file], { encoding: 'utf8' });
  await rm(dir, { recursive: true });

  // Ignore errors about the sample certificate files, which do not exist. There must be no other errors.
  const reported = stderr.split('\n').filter((line) => line !== '' && !/\.pem|no such file/.test(line));
  expect(reported).toEqual([]);
  expect(checkAdditions(text)).toBeNull();
});
