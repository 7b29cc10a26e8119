import { readFileSync, watch, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { tempFolder } from '#core/testing/temp-folder.ts';

/**
 * Fakes `xdg-open` on Linux. When a host that runs with the returned `env` opens a browser, `onAddress` gets the URL
 * instead.
 */
export function catchBrowser(onAddress: (url: string) => void): { env: object } & Disposable {
  const folder = tempFolder();
  const opened = join(folder.path, 'opened');
  writeFileSync(opened, '');
  writeFileSync(join(folder.path, 'xdg-open'), '#!/bin/sh\necho "$1" >> "${0%/*}/opened"\n', { mode: 0o755 });
  let reported = 0;
  const watcher = watch(opened, () => {
    const lines = readFileSync(opened, 'utf8').split('\n').slice(reported, -1);
    reported += lines.length;
    for (const line of lines) onAddress(line);
  });
  return {
    env: { DISPLAY: ':0', PATH: `${folder.path}${delimiter}${process.env['PATH'] ?? ''}` },
    [Symbol.dispose]() {
      watcher.close();
      folder[Symbol.dispose]();
    },
  };
}
