import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Arch, type AfterPackContext } from 'electron-builder';
import {
  fetchReason,
  fetchRelease,
  PINNED_VERSION,
  programName,
  RELEASES,
  sha256Of,
  writeManifest,
  type Machine,
} from '#broker/cluster/provision/index.ts';

/**
 * Puts the official nats-server release of `PINNED_VERSION` where electron-builder.yml expects it:
 * `build/nats-server/<platform>-<arch>/`. Never uses another nats-server that is installed on this machine.
 *
 * @throws if the release cannot be fetched, or the package is for another operating system
 */
export async function bundleServer({ electronPlatformName, arch }: AfterPackContext): Promise<void> {
  // Refuse to pack for another operating system, because electron-builder.yml chooses nats-server and the native addons
  // by the system that it runs on.
  if (electronPlatformName !== process.platform) {
    throw new Error(
      `A package for ${electronPlatformName} can be made only there: this one would have no nats-server.`,
    );
  }
  const machine: Machine = { platform: electronPlatformName as NodeJS.Platform, arch: String(Arch[arch]) };
  const name = `${machine.platform}-${machine.arch}`;
  const releases = process.env['JETLAB_NATS_RELEASES'] || RELEASES;
  const parent = join(import.meta.dirname, '../../build/nats-server');
  const [dir, download] = [join(parent, name), join(parent, `${name}.download`)];
  for (const folder of [dir, download]) {
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
  }
  try {
    const fetched = await fetchRelease({ machine, dir: download, releases, onProgress: () => undefined });
    const program = join(dir, programName(machine.platform));
    await rename(fetched, program);
    await writeManifest(dir, {
      version: PINNED_VERSION,
      sha256: await sha256Of(program),
      verification: 'published SHA-256, checked when Jetlab was packed',
    });
  } catch (error) {
    throw new Error(
      `nats-server ${PINNED_VERSION} for ${name} cannot be fetched from ${releases}: ${fetchReason(error)}. ` +
        'A package contains the official release and no other program.',
      { cause: error },
    );
  } finally {
    await rm(download, { recursive: true, force: true });
  }
}
