import { createReadStream, readFileSync, statSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { unzipSync, Zip, ZipDeflate } from 'fflate';
import { commandError } from '#basics/errors/command-errors.ts';
import { JetlabError } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { SAVED_TRACES } from '#features/trace/service/saved-traces.ts';
import { NewFile } from '#platform/workspace/files/new-file.ts';
import { CaseAbout } from '../../model/case.ts';
import { projectError } from '../../model/errors.ts';
import { readHead, regularFileSize } from '../read-file.ts';

/*
 * A case is a ZIP archive:
 *
 *     case.json                 what is in it
 *     project/…                 jetlab.yaml and the files that it names
 *     runs.json                 the results of the requests
 *     traces.json               if the user has chosen traces
 *     recording.jetlab-replay
 *     state/…                   a saved state of the lab; or, with masks,
 *     streams/…                 a copy of each stream
 */
export const PARTS = {
  about: 'case.json',
  project: 'project/',
  runs: 'runs.json',
  traces: SAVED_TRACES,
  recording: 'recording.jetlab-replay',
  state: 'state/',
  streams: 'streams/',
} as const;

/** The maximum unpacked size. Opening a case loads all of it into memory. */
const MAX_CASE_BYTES = 1_000_000_000;
const MAX_ENTRIES = 60_000;
const ZIP_SIGNATURE = 'PK';
const NO_CASE = 'it is no case, or a part of it is missing';

/** A file of the archive: its text, or the path of the file to pack. */
export type CaseEntry = { name: string; text: string } | { name: string; path: string };

/**
 * Writes a case archive, and returns its final path. Never replaces an existing file.
 *
 * @throws JetlabError `file-unwritable`
 */
export async function writeCase(
  path: string,
  entries: readonly CaseEntry[],
  {
    partFile,
    signal,
    replaces = false,
  }: { partFile?: string; replaces?: boolean; signal?: AbortSignal | undefined } = {},
): Promise<string> {
  const sizes = entries.map((entry) => ('text' in entry ? Buffer.byteLength(entry.text) : statSync(entry.path).size));
  const tooMuch = pastLimits(
    sizes.reduce((sum, size) => sum + size, 0),
    entries.length,
  );
  if (tooMuch !== null)
    throw commandError('not-allowed', {
      reason: tooMuch,
      wayOut: 'Purge what the failure does not need, or leave out the data.',
    });
  const file = await NewFile.open(dirname(path), basename(path), partFile);
  const packed: Uint8Array[] = [];
  const zip = new Zip((error, bytes) => {
    if (error) throw error;
    packed.push(bytes);
  });
  const flush = (): Promise<void> => file.write(Buffer.concat(packed.splice(0)));
  try {
    for (const entry of entries) {
      const part = new ZipDeflate(entry.name, { level: 3 });
      zip.add(part);
      for await (const bytes of 'text' in entry ? [Buffer.from(entry.text)] : createReadStream(entry.path)) {
        if (signal?.aborted) throw fileError('file-unwritable', { path, reason: 'the command has ended' });
        part.push(bytes as Buffer);
        await flush();
      }
      part.push(new Uint8Array(), true);
    }
    zip.end();
    await flush();
  } catch (error) {
    await file.discard();
    throw namingFullDisk(error, path);
  }
  return file.keep({ replaces });
}

/**
 * Reads a case archive, and returns its description and its files by name. Refuses a case with a file name that would
 * lead out of the folder that it is unpacked into. Also refuses hidden project files, because git or an editor could
 * run code from them.
 *
 * @param only with `'about'`, unpacks only the description of the case
 * @throws JetlabError `case-file-unreadable`, `file-unreadable`
 */
export function readCase(path: string, only?: 'about'): { about: CaseAbout; files: Map<string, Uint8Array> } {
  const refusal = (reason: string, cause?: unknown) =>
    projectError('case-file-unreadable', { path, reason }, { cause });
  const size = regularFileSize(path);
  let [bytes, count] = [0, 0];
  const projectSizes = new Map<string, number>();
  const filter = ({ name, originalSize }: { name: string; originalSize: number }): boolean => {
    const tooMuch = pastLimits((bytes += originalSize), (count += 1));
    if (tooMuch !== null) throw refusal(tooMuch);
    if (name.endsWith('/')) return false;
    if (!isPackable(name)) throw refusal(`it has a file with the name ${JSON.stringify(name)}`);
    if (name.startsWith(PARTS.project)) projectSizes.set(name.slice(PARTS.project.length), originalSize);
    return only === undefined || name === PARTS.about;
  };
  const tooLarge = pastLimits(size, 0);
  if (tooLarge !== null) throw refusal(tooLarge);
  // Check the ZIP signature first, so that a large file of another kind is refused without reading all of it.
  if (readHead(path).toString('latin1', 0, 2) !== ZIP_SIGNATURE) throw refusal(NO_CASE);
  let files: Map<string, Uint8Array>;
  let reported: unknown;
  try {
    files = new Map(Object.entries(unzipSync(readFileSync(path), { filter })));
    reported = JSON.parse(new TextDecoder().decode(files.get(PARTS.about)));
  } catch (error) {
    throw error instanceof JetlabError ? error : refusal(NO_CASE, error);
  }
  const { data: about } = CaseAbout.safeParse(reported);
  if (about) return { about: withProjectFiles(about, projectSizes), files };
  const isNewer = Number((reported as { version?: unknown } | null)?.version) > 1;
  throw refusal(isNewer ? 'a newer Jetlab has written it' : `its ${PARTS.about} is not that of a case`);
}

/** Returns the entry for the project's files, which comes first in the list of a case's parts. */
export function projectPart(files: CaseAbout['files']): CaseAbout['parts'][number] {
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  return { what: `${formatCountOf(files.length, 'file')} of the project`, bytes };
}

/**
 * Replaces the list of project files that case.json claims with the files that are in the archive. The two can differ,
 * and the user must see what will be unpacked.
 */
function withProjectFiles(about: CaseAbout, sizes: ReadonlyMap<string, number>): CaseAbout {
  const files = [...sizes].map(([path, bytes]) => ({ path, bytes }));
  const others = about.parts.filter(({ what }) => !what.endsWith(' of the project'));
  return { ...about, files, parts: [projectPart(files), ...others] };
}

/** Converts a full-disk error into one that names the cause. Returns any other error unchanged. */
export function namingFullDisk(error: unknown, path: string): unknown {
  for (let cause = error; cause instanceof Error; cause = cause.cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code !== 'ENOSPC' && code !== 'EDQUOT') continue;
    return fileError('file-unwritable', { path, reason: 'the disk is full' }, { cause: error });
  }
  return error;
}

/**
 * Whether a case may contain a file with this name. The name must be valid on every operating system, and stay inside
 * the folder that the case is unpacked into. A project file must also not be hidden.
 */
export function isPackable(name: string): boolean {
  const steps = name.split('/');
  const isHidden = name.startsWith(PARTS.project) && steps.some((step) => step.startsWith('.') || /~\d/.test(step));
  return !isHidden && !/[\\:\p{Cc}]/u.test(name) && steps.every((step) => !/^[. ]*$/.test(step));
}

function pastLimits(bytes: number, count: number): string | null {
  if (count > MAX_ENTRIES) return `a case can have ${MAX_ENTRIES} files, and this one has more`;
  return bytes > MAX_CASE_BYTES ? `a case can have ${formatBytes(MAX_CASE_BYTES)}, and this one has more` : null;
}
