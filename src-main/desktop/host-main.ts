/**
 * The entry of the desktop app's host. It is a process of its own, so that it starts while Electron does, and so that
 * no work of the host holds up a window. It ends with the app, also if that is killed.
 */
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import { version } from '#core/version.ts';
import { hostEntries } from '#platform/workspace/entries.ts';
import { prepareProcess } from '#platform/workspace/prepare-process.ts';
import type { FromHost, HostStart, ToHost } from './host-messages.ts';
import { takeShellPath } from './shell-path.ts';

/** After this time the host exits anyway, and the broker host stops the servers. */
const CLOSE_TIMEOUT_MS = 15_000;

const send = (message: FromHost) => new Promise((sent) => process.send?.(message, undefined, undefined, sent));
const appEnded = new Promise((resolve) => {
  process.once('disconnect', resolve).on('SIGTERM', resolve);
  if (!process.connected) resolve(null);
});
process.stderr.on('error', () => undefined);
prepareProcess();

try {
  // The cache serves only code that is loaded after this call.
  enableCompileCache(join(cacheDir(process.env), 'compiled'));
  const { startHost } = await import('#core/start-host.ts');
  const { firstPort, ...start } = JSON.parse(process.argv[2] ?? '') as HostStart;
  const running = await startHost({
    ...start,
    ...hostEntries(import.meta.url),
    ...(firstPort === undefined ? {} : { firstPort }),
    cacheDir: cacheDir(process.env),
    shellReady: takeShellPath(process.env),
    version,
    hostKind: 'desktop',
    port: 0,
  });
  process.on('message', ({ slept }: ToHost) => running.core.slept(...slept));
  await send({ t: 'ready' });
  await Promise.race([appEnded, running.core.shutdownAsked]);
  setTimeout(() => process.exit(0), CLOSE_TIMEOUT_MS).unref();
  await running.close();
  process.exit(0);
} catch (error) {
  await send({ t: 'failed', error: toErrorData(error, 'The start') });
  process.exit(1);
}
