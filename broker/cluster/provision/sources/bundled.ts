import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { sha256Of } from '../program/file-digest.ts';
import { readManifest } from '../program/manifest.ts';
import { probeProgram } from '../program/probe-program.ts';
import { programName } from '../program/program-name.ts';
import type { ProgramSource } from '../source.ts';

/**
 * The nats-server inside a packaged app. Its digest was checked when the app was packed. The digest is not checked
 * again, because signing the package changes the file. The package's signature protects the file from then on.
 */
export const bundled: ProgramSource = {
  name: 'the app’s own program',
  async find({ bundledDir }) {
    if (bundledDir === undefined) return { absent: null };
    const path = join(bundledDir, programName());
    if (!existsSync(path)) return { absent: `no program at ${path}` };
    const version = await probeProgram(path);
    const sha256 = await sha256Of(path);
    const verification = (await readManifest(bundledDir))?.verification ?? 'version only';
    return { found: { path, version, source: 'bundled', sha256, verification } };
  },
};
