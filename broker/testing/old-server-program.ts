import { cacheDir, resolveServerProgram } from '#broker/cluster/provision/index.ts';

/**
 * Finds a binary of nats-server 2.10, the oldest minor version that Jetlab supports. Uses JETLAB_OLD_NATS_SERVER if it
 * is set, and otherwise Jetlab's usual search. If there is no such binary, `absent` says why.
 */
export async function oldServerProgram(): Promise<{ path: string } | { absent: string }> {
  const given = process.env['JETLAB_OLD_NATS_SERVER'];
  if (given) return { path: given };
  const context = { cacheDir: cacheDir(process.env), env: process.env, version: '2.10', onProgress: () => undefined };
  return resolveServerProgram(context).catch((error: unknown) => ({
    absent: error instanceof Error ? error.message : String(error),
  }));
}
