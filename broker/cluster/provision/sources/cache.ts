import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { isOfVersion } from '../../server/model/server-version.ts';
import { cacheFor, programsDir } from '../program/install-program.ts';
import { openVerified } from '../program/manifest.ts';
import { compareVersions, isNewEnough, PINNED_VERSION } from '../program/server-version.ts';
import type { ProgramSource } from '../source.ts';

/**
 * Finds a nats-server that was downloaded and verified earlier. Prefers the version that Jetlab is tested with, then
 * the newest.
 */
export const cache: ProgramSource = {
  name: 'cache',
  async find(context) {
    const { cacheDir, version: wanted } = context;
    const dirs = [...new Set([cacheFor(context), cacheDir])].map(programsDir);
    for (const dir of dirs) {
      for (const version of await cachedVersions(dir)) {
        if (wanted !== undefined && !isOfVersion(version, wanted)) continue;
        const program = await openVerified(join(dir, version), 'cache');
        if (program !== null) return { found: program };
      }
    }
    return { absent: `no verified copy in ${dirs.join(' or ')}` };
  },
};

async function cachedVersions(dir: string): Promise<string[]> {
  const names = await readdir(dir).catch(() => []);
  return names
    .filter((name) => /^\d+\.\d+\.\d+/.test(name) && isNewEnough(name))
    .toSorted((a, b) => rank(b) - rank(a) || compareVersions(b, a));
}

function rank(version: string): number {
  return version === PINNED_VERSION ? 1 : 0;
}
