import { randomUUID } from 'node:crypto';
import { chmod, mkdir, mkdtemp, readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { ProvisionContext, ServerProgram } from '../source.ts';
import { sha256Of } from './file-digest.ts';
import { openVerified, writeManifest } from './manifest.ts';
import { probeProgram } from './probe-program.ts';
import { programName } from './program-name.ts';

/**
 * Installs a downloaded nats-server into the cache atomically, so that several processes can do so at the same time.
 *
 * Each download goes to a folder of its own, `<cache>/nats-server/.staging-xxxxxx/`. Once the binary has been tested
 * and its manifest written, that folder is renamed to `<cache>/nats-server/<version>/`. So no process sees a
 * half-written version. If two processes install the same version, the first rename wins.
 */

const STAGING = '.staging-';
const STALE_AFTER_MS = 24 * 60 * 60 * 1000;
const INSTALL_ATTEMPTS = 3;

export function programsDir(cacheDir: string): string {
  return join(cacheDir, 'nats-server');
}

/**
 * Returns the cache folder for a download. Versions that the user asks for go to a separate folder, so that an old one
 * is never picked as Jetlab's default server.
 */
export function cacheFor({ cacheDir, version }: Pick<ProvisionContext, 'cacheDir' | 'version'>): string {
  return version === undefined ? cacheDir : join(cacheDir, 'versions');
}

/** Runs `work` in a new staging folder inside the cache, and deletes the folder afterwards. */
export async function inStaging<T>(cacheDir: string, work: (dir: string) => Promise<T>): Promise<T> {
  const parent = programsDir(cacheDir);
  await mkdir(parent, { recursive: true });
  await removeAbandoned(parent);
  const dir = await mkdtemp(join(parent, STAGING));
  try {
    return await work(dir);
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

/**
 * Tests the nats-server binary in a staging folder, writes its manifest, and moves the folder into the cache. If
 * another process has already installed the same version, returns that installed binary instead.
 */
export async function installProgram(
  stagingDir: string,
  cacheDir: string,
  verification: string,
): Promise<ServerProgram> {
  const staged = join(stagingDir, programName());
  await chmod(staged, 0o755);
  const version = await probeProgram(staged);
  await writeManifest(stagingDir, { version, sha256: await sha256Of(staged), verification });

  const target = join(programsDir(cacheDir), version);
  for (let attempt = 1; attempt <= INSTALL_ATTEMPTS; attempt++) {
    await moveUnlessTaken(stagingDir, target);
    const program = await openVerified(target, 'fetched').catch(() => null);
    if (program !== null) return program;
    await setAside(target);
  }
  throw new Error(`Jetlab could not write ${target}, because another program keeps changing it`);
}

/** Moves a folder to `to`, unless a folder that is not empty is already there. */
async function moveUnlessTaken(from: string, to: string): Promise<void> {
  try {
    await rename(from, to);
  } catch (error) {
    // If the target folder exists, POSIX reports ENOTEMPTY or EEXIST, Windows EPERM.
    const targetExistsCodes = ['ENOTEMPTY', 'EEXIST', 'EPERM'];
    if (!(error instanceof Error && 'code' in error && targetExistsCodes.includes(String(error.code)))) throw error;
  }
}

/**
 * Deletes a folder of the cache that was never verified or has no nats-server binary. A server that runs from the
 * folder keeps running.
 */
async function setAside(target: string): Promise<void> {
  const aside = join(target, '..', `${STAGING}aside-${randomUUID()}`);
  await rename(target, aside).catch(() => undefined);
  await rm(aside, { recursive: true, force: true }).catch(() => undefined);
}

/** Deletes the staging folders that killed processes have left behind. */
async function removeAbandoned(parent: string): Promise<void> {
  for (const name of await readdir(parent)) {
    if (!name.startsWith(STAGING)) continue;
    const dir = join(parent, name);
    const seen = await stat(dir).catch(() => null);
    if (seen !== null && Date.now() - seen.mtimeMs > STALE_AFTER_MS) await rm(dir, { recursive: true, force: true });
  }
}
