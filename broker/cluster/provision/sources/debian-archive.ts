import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { fetchPackage } from '../debian/fetch-package.ts';
import { findMirrors } from '../debian/find-mirrors.ts';
import { isDebian, parseOsRelease } from '../debian/os-release.ts';
import { cacheFor, inStaging, installProgram } from '../program/install-program.ts';
import { PINNED_VERSION } from '../program/server-version.ts';
import type { ProgramSource } from '../source.ts';

/**
 * The Debian suites to try, newest first. The machine's own suite often has a nats-server that is too old. Unlike code
 * names, these three names always exist in the archive.
 */
const SUITES = ['sid', 'testing', 'stable'];

/**
 * The Debian suites that have each minor version of nats-server. Other minor versions are not searched for, because
 * Debian lacks them and checking a suite downloads 11 MB.
 */
const SUITES_OF_LINE: Record<string, string[]> = { '2.10': ['trixie'], '2.15': ['sid', 'testing'] };

/**
 * Downloads Debian's nats-server package from the mirror that the machine already uses. apt checks the package's
 * signature. This needs no root, and does not change the system's apt state.
 */
export const debianArchive: ProgramSource = {
  name: 'Debian archive',
  async find(context) {
    if (process.platform !== 'linux' || !existsSync('/usr/bin/apt-get') || !existsSync('/usr/bin/dpkg-deb')) {
      return { absent: null };
    }
    const release = parseOsRelease(await readFile('/etc/os-release', 'utf8').catch(() => ''));
    if (!isDebian(release)) return { absent: null };
    const { version } = context;
    const suites = version === undefined ? SUITES : SUITES_OF_LINE[version.split('.', 2).join('.')];
    if (suites === undefined) return { absent: `Debian archive: it has no nats-server ${version}` };
    const cacheDir = cacheFor(context);

    const mirrors = await findMirrors(release.codename);
    if (mirrors.length === 0)
      return { absent: 'Debian archive: apt-get is not on the PATH, or names no Debian mirror' };
    const failures: string[] = [];
    for (const mirror of mirrors) {
      for (const suite of suites) {
        try {
          const found = await inStaging(cacheDir, async (dir) => {
            await fetchPackage({ mirror, suite, version, dir, onProgress: context.onProgress });
            return installProgram(dir, cacheDir, 'signature of the package archive');
          });
          return { found };
        } catch (error) {
          failures.push(`${suite}: ${error instanceof Error ? error.message : String(error)}`);
        }
      }
    }
    return { absent: `Debian archive for nats-server ${version ?? PINNED_VERSION}: ${failures.join(', ')}` };
  },
};
