import { copyFile, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Arch, type AfterPackContext } from 'electron-builder';
import {
  cacheDir,
  PINNED_VERSION,
  programName,
  resolveServerProgram,
  verifiedSources,
  writeManifest,
} from '#broker/cluster/provision/index.ts';

/**
 * Puts a verified nats-server of `PINNED_VERSION` where electron-builder.yml expects it. Never takes the one in `PATH`
 * or in `JETLAB_NATS_SERVER`.
 *
 * @throws if there is none, or the package is for another system or processor
 */
export async function bundleServer({ electronPlatformName, arch }: AfterPackContext): Promise<void> {
  const name = `${electronPlatformName}-${Arch[arch]}`;
  if (name !== `${process.platform}-${process.arch}`) {
    throw new Error(`A package for ${name} can be made only there: it needs that system's nats-server and keyring.`);
  }
  const { env } = process;
  const { path, version, sha256, verification } = await resolveServerProgram(
    { cacheDir: cacheDir(env), env, version: PINNED_VERSION, onProgress: () => undefined },
    verifiedSources(env['JETLAB_NATS_RELEASES']),
  );
  const dir = join(import.meta.dirname, '../../build/nats-server', name);
  await rm(dir, { recursive: true, force: true });
  await mkdir(dir, { recursive: true });
  await copyFile(path, join(dir, programName()));
  await writeManifest(dir, { version, sha256, verification: `${verification}, checked when Jetlab was packed` });
}
