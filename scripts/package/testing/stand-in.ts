import { execFile } from 'node:child_process';
import { copyFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { publishRelease } from '#broker/cluster/provision/testing/release-server.ts';
import { testServerProgram } from '#broker/testing/index.ts';

/*
 * Test helpers that pack Jetlab with its electron-builder configuration. They use fake Electron files, and fetch
 * nats-server from a fake release server on loopback.
 */

const ROOT = join(import.meta.dirname, '../../..');
const ASAR = join(ROOT, 'node_modules/@electron/asar/bin/asar.js');
const run = promisify(execFile);

/** Runs the packing step of `npm run package`, without building the app first. The results go to `<work>/dist`. */
export async function pack(work: string, args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<void> {
  const folders = [`-c.electronDist=${join(work, 'electron')}`, `-c.directories.output=${join(work, 'dist')}`];
  const options = { cwd: ROOT, maxBuffer: 16e6, env: { ...process.env, ...env } };
  await run(process.execPath, [join(ROOT, 'scripts/package/main.ts'), ...args, ...folders], options);
}

/**
 * Packs the app for Linux on this machine's architecture. Returns the folder that the Linux packages install as
 * /opt/Jetlab.
 */
export async function packFolder(work: string): Promise<string> {
  await mkdir(join(work, 'electron'));
  await writeFile(join(work, 'electron/electron'), programWithFuses(), { mode: 0o755 });
  await writeFile(join(work, 'electron/chrome-sandbox'), '', { mode: 0o755 });
  await using release = await publishRelease(await readFile(testServerProgram().path));
  await pack(work, ['--linux', 'dir'], { JETLAB_NATS_RELEASES: release.url });
  return join(work, 'dist', process.arch === 'x64' ? 'linux-unpacked' : `linux-${process.arch}-unpacked`);
}

/** Lists the paths inside the app.asar archive of a packed folder. */
export async function archivedIn(folder: string): Promise<string[]> {
  const { stdout } = await run(process.execPath, [ASAR, 'list', join(folder, 'resources/app.asar')]);
  return stdout.split('\n').filter((line) => line !== '');
}

/**
 * Replaces Electron with Node in a packed folder. Also extracts app.asar to a folder of the same name, because only
 * Electron can read the archive.
 */
export async function runByNode(folder: string): Promise<void> {
  const app = join(folder, 'resources/app.asar');
  await run(process.execPath, [ASAR, 'extract', app, `${app}.folder`]);
  await rm(app);
  await rename(`${app}.folder`, app);
  await copyFile(process.execPath, join(folder, 'jetlab-desktop'));
}

/**
 * A fake Electron program with the fuse data that electron-builder looks for: a sentinel, a version, the number of
 * fuses, and their states.
 */
export function programWithFuses(): Buffer {
  const fuses = 9;
  return Buffer.concat([
    Buffer.from('#!/bin/sh\nexit 0\n'),
    Buffer.from('dL7pKGdnNz796PbbjQWNKmHXBZaB9tsX'),
    Buffer.from([1, fuses]),
    Buffer.alloc(fuses, '0'),
  ]);
}
