import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { watchFolder } from './watch-folder.ts';

test('an error of the callback is a warning, and later changes still arrive', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'jetlab-watch-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  onTestFinished(
    watchFolder(dir, () => {
      throw new Error('half written');
    }),
  );

  for (const name of ['a.yaml', 'b.yaml']) {
    writeFileSync(join(dir, name), '');

    expect(String(await once(process, 'warning'))).toContain('half written');
  }
});
