import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openPageServer } from '#platform/control/page-server.ts';
import { loadCore } from './load-core.ts';
import { tempFolder } from './testing/temp-folder.ts';

test('a page that is requested while one part loads is sent before the next part', async () => {
  using folder = tempFolder();
  writeFileSync(join(folder.path, 'index.html'), 'the page');
  const pages = await openPageServer({ rendererDir: folder.path, port: 0, lastAddress: join(folder.path, 'none') });
  onTestFinished(() => pages.close());
  const order: string[] = [];
  pages.server.on('request', (_, response) => order.push(`${response.statusCode}, sent: ${response.writableEnded}`));
  const request = `http.get('http://127.0.0.1:${pages.port}/').on('finish', () => process.exit())`;

  await loadCore([
    // Blocks the event loop as an import does, until the request has been written.
    () => Promise.resolve(execFileSync(process.execPath, ['-e', request])),
    () => Promise.resolve(order.push('next part')),
  ]);

  expect(order).toEqual(['200, sent: true', 'next part']);
});
