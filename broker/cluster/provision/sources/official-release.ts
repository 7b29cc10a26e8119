import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { releaseOf } from '../../server/model/server-version.ts';
import { readTarGzEntry } from '../archive/tar-entry.ts';
import { readZipEntry } from '../archive/zip-entry.ts';
import { download, downloadText } from '../download.ts';
import { cacheFor, inStaging, installProgram } from '../program/install-program.ts';
import { programName } from '../program/program-name.ts';
import { PINNED_VERSION } from '../program/server-version.ts';
import type { ProgramSource, Progress } from '../source.ts';

const RELEASES = 'https://github.com/nats-io/nats-server/releases/download';

/** A platform as Node names it. */
export interface Machine {
  platform: NodeJS.Platform;
  arch: string;
}

/** Downloads the NATS project's official release archive, and checks it against the release's SHA256SUMS file. */
export function officialRelease({ releases = RELEASES, stallMs = 20_000 } = {}): ProgramSource {
  return {
    name: 'official release',
    async find(context) {
      const cacheDir = cacheFor(context);
      const version = releaseOf(context.version ?? PINNED_VERSION);
      try {
        const found = await inStaging(cacheDir, async (dir) => {
          await fetchRelease({ machine: process, version, dir, onProgress: context.onProgress, releases, stallMs });
          return installProgram(dir, cacheDir, 'published SHA-256');
        });
        return { found };
      } catch (error) {
        return { absent: `official release ${version}: ${fetchReason(error)}` };
      }
    },
  };
}

/**
 * Downloads a nats-server release, by default `PINNED_VERSION`, and writes its binary into `dir`. `machine` can differ
 * from this computer, so that the app can be packaged for other platforms.
 *
 * @returns the path of the binary
 */
export async function fetchRelease(wanted: {
  machine: Machine;
  version?: string;
  dir: string;
  onProgress(progress: Progress): void;
  releases?: string;
  stallMs?: number;
}): Promise<string> {
  const { machine, version = PINNED_VERSION, dir, onProgress, releases = RELEASES, stallMs = 20_000 } = wanted;
  const base = `${releases}/v${version}`;
  const text = `Fetching nats-server ${version} (official release)`;
  onProgress({ text });
  const { name, sha256 } = pickArchive(await downloadText(`${base}/SHA256SUMS`, stallMs), machine, version);

  const file = join(dir, name);
  const onBytes = (done: number, total: number | undefined) =>
    onProgress({ text, done, ...(total !== undefined && { total }) });
  await download({ url: `${base}/${name}`, file, sha256, onBytes, stallMs });

  onProgress({ text: `Unpacking nats-server ${version}` });
  const archive = await readFile(file);
  const entry = programName(machine.platform);
  const bytes = name.endsWith('.zip') ? readZipEntry(archive, entry) : await readTarGzEntry(archive, entry);
  const program = join(dir, entry);
  await writeFile(program, bytes, { mode: 0o755 });
  return program;
}

/**
 * Finds this machine's archive in a SHA256SUMS file ("<digest> <name>" per line). Prefers the .tar.gz to the .zip.
 *
 * @throws if there is none for this machine
 */
export function pickArchive(
  sums: string,
  machine: Machine,
  version = PINNED_VERSION,
): { name: string; sha256: string } {
  const stem = `nats-server-v${version}-${goNames(machine)}`;
  for (const name of [`${stem}.tar.gz`, `${stem}.zip`]) {
    for (const line of sums.split('\n')) {
      const [sha256, file] = line.trim().split(/\s+\*?/);
      if (file === name && sha256 !== undefined && /^[0-9a-f]{64}$/i.test(sha256)) {
        return { name, sha256: sha256.toLowerCase() };
      }
    }
  }
  throw new Error(`no archive for ${goNames(machine)} is published`);
}

/** Returns Go's names for a platform and processor, such as windows and amd64 for Node's win32 and x64. */
function goNames({ platform, arch }: Machine): string {
  const os = platform === 'win32' ? 'windows' : platform;
  const processors: Record<string, string> = { x64: 'amd64', ia32: '386', arm: 'arm7' };
  return `${os}-${processors[arch] ?? arch}`;
}

/** Why a download failed, in a few words. */
function fetchReason(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  // If each address of a host has refused, the error has only a code.
  return error.message || String((error as NodeJS.ErrnoException).code);
}
