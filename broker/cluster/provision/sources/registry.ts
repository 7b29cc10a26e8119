import type { ProgramSource } from '../source.ts';
import { bundled } from './bundled.ts';
import { cache } from './cache.ts';
import { debianArchive } from './debian-archive.ts';
import { environment } from './environment.ts';
import { officialRelease } from './official-release.ts';
import { path } from './path.ts';

/**
 * Every source, in the order in which Jetlab tries them. A new source needs a file in this folder and an entry here.
 */
export const SOURCES: readonly ProgramSource[] = [environment, bundled, cache, path, debianArchive, officialRelease()];

/** The sources whose program has a checked digest or signature. `releases` is a mirror of the official ones. */
export const verifiedSources = (releases?: string): ProgramSource[] => [
  cache,
  officialRelease(releases ? { releases } : {}),
  debianArchive,
];
