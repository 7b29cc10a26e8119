import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ExperimentRun } from '#broker/experiment/model/experiment.ts';
import { RunArchive } from './run-archive.ts';

const runOf = (runId: string) => ({ runId, number: 1, bands: [] }) as unknown as ExperimentRun;

test('keeps a run that it cannot write, and writes it with the next one', () => {
  const folder = mkdtempSync(join(tmpdir(), 'jetlab-runs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const dir = join(folder, 'runs');
  // A file in place of the folder makes every write fail.
  writeFileSync(dir, '');
  const archive = new RunArchive(dir);

  expect(() => archive.writeReport('first', { json: '{}', html: '' })).toThrow(
    expect.objectContaining({ code: 'file-unwritable' }),
  );
  archive.add(runOf('first'));
  expect(archive.read('first')).toEqual(runOf('first'));

  rmSync(dir);
  archive.add(runOf('second'));
  expect(existsSync(join(dir, 'first', 'run.json'))).toBe(true);
});
