import { constants, copyFileSync, linkSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { JetlabError } from '#basics/errors/errors.ts';
import { unwritable } from '#basics/node/files/index.ts';
import { fileError } from '#basics/text/file-errors.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { downloadsFolder } from '#platform/workspace/files/downloads-folder.ts';
import { numbered, safeSegment } from '#platform/workspace/files/file-name.ts';
import { recordingError } from '../model/errors.ts';
import { MAX_UNPACKED } from './bounds.ts';
import type { RecordingFolder } from './recording-folder.ts';
import { writeReplay, type ReplayContent } from './replay-file.ts';
import type { SessionRecorder } from './session-recorder.ts';
import { withoutPaths } from './without-paths.ts';

const EXTENSION = '.jetlab-replay';
const MAX_NUMBERED = 1_000;

/**
 * Builds the content of a replay file, without this machine's folder paths. A running recording is included up to now.
 */
export async function packRecording(
  folder: RecordingFolder,
  options: {
    recorder: SessionRecorder | null;
    events(range: { from: number; to: number }): TimelineEvent[];
    version: string;
    workspace: string;
  },
): Promise<Buffer> {
  const fresh = (await options.recorder?.packed()) ?? null;
  const clean = withoutPaths(options.workspace);
  const chunks: ReplayContent['chunks'] = [];
  for (const chunk of folder.chunks) {
    const packed = await repacked(await readFile(folder.chunkPath(chunk)), clean);
    chunks.push({ from: chunk.from, until: chunk.until, packed });
  }
  if (fresh) chunks.push({ ...fresh, packed: await repacked(fresh.packed, clean) });
  const [first] = chunks;
  const last = chunks.at(-1);
  if (!first || !last) throw recordingError('recording-unknown', { recording: folder.about.id });
  const { name, origin, dropped, marks } = folder.about;
  const reported = folder.readEvents() ?? options.events({ from: first.from, to: last.until });
  const events = JSON.parse(clean(JSON.stringify(reported))) as TimelineEvent[];
  return writeReplay({ name, origin, dropped, marks, events, chunks }, options.version);
}

async function repacked(packed: Uint8Array, clean: (json: string) => string): Promise<Uint8Array> {
  const text = (await promisify(gunzip)(packed, { maxOutputLength: MAX_UNPACKED })).toString();
  return await promisify(gzip)(clean(text));
}

/** Writes the file. It overwrites another one only with `replaces`. @throws JetlabError `file-unwritable` */
export async function saveFile(file: Buffer, name: string, wanted: string | null, replaces = false): Promise<string> {
  if (wanted !== null) return writeNew(file, resolve(wanted), replaces);
  const dir = await downloadsFolder();
  const fileName = `${safeSegment(name)}${EXTENSION}`;
  for (let count = 1; count < MAX_NUMBERED; count += 1) {
    try {
      return writeNew(file, join(dir, numbered(fileName, count)));
    } catch (error) {
      if (!isTaken(error)) throw error;
    }
  }
  throw fileError('file-unwritable', {
    path: join(dir, fileName),
    reason: 'too many files with this name already exist',
  });
}

function writeNew(file: Buffer, path: string, replaces = false): string {
  const part = `${path}.${process.pid}.part`;
  try {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(part, file);
    (replaces ? renameSync : linkOrCopy)(part, path);
    return path;
  } catch (cause) {
    if (!isExisting(cause)) throw unwritable(path, cause);
    throw fileError('file-unwritable', { path, reason: 'a file with this name already exists' }, { cause });
  } finally {
    rmSync(part, { force: true });
  }
}

/**
 * Gives the finished file its final name. Uses a hard link, which is atomic, and copies the file if the file system has
 * no hard links.
 */
function linkOrCopy(part: string, path: string): void {
  try {
    linkSync(part, path);
  } catch (error) {
    if (isExisting(error)) throw error;
    copyFileSync(part, path, constants.COPYFILE_EXCL);
  }
}

function isTaken(error: unknown): boolean {
  return error instanceof JetlabError && isExisting(error.cause);
}

function isExisting(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'EEXIST';
}
