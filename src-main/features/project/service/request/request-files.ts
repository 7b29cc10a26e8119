import { createHash } from 'node:crypto';
import { readdirSync, type Dirent } from 'node:fs';
import { extname, join, relative, resolve, sep } from 'node:path';
import { formatBytes } from '#domain/text/bytes.ts';
import { fileError } from '#domain/text/file-errors.ts';
import { PAYLOAD_FILE } from '#features/message/model/payload-limit.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { projectError } from '../../model/errors.ts';
import { MAX_REQUEST_CHARACTERS } from '../../model/request/request-file.ts';
import { readBytes, readText, regularFileSize } from '../read-file.ts';

/** The maximum number of files to list. A folder with more is probably not a folder of requests, but a whole disk. */
const MAX_FILES = 20_000;
/** The size limit of a request file in bytes. A character needs at most three bytes, and so does a byte order mark. */
const MAX_REQUEST_BYTES = 3 * (MAX_REQUEST_CHARACTERS + 1);
const IS_YAML = /\.ya?ml$/i;

/** Lists the YAML files in a folder and its subfolders, sorted by name. */
export function yamlFilesIn(folder: string): string[] {
  return entriesIn(folder).files.filter((file) => IS_YAML.test(file));
}

/**
 * Lists the entries that `yamlFilesIn` skips although a user may expect them to be read: hidden YAML files, hidden
 * folders that contain YAML files, and symbolic links named like a YAML file or a folder. Links are judged by name
 * only, because they can lead anywhere.
 */
export function unreadIn(folder: string): string[] {
  const { links, hidden } = entriesIn(folder);
  return [
    ...links.filter((path) => IS_YAML.test(path) || extname(path) === ''),
    ...hidden.filter((path) => IS_YAML.test(path) || entriesOf(path).some(({ name }) => IS_YAML.test(name))),
  ];
}

/**
 * Lists everything below a folder, sorted by name. Hidden entries are listed separately. Does not descend into hidden
 * folders, `node_modules` or symbolic links.
 */
export function entriesIn(folder: string): Record<'files' | 'folders' | 'links' | 'hidden', string[]> {
  const [files, folders, links, hidden]: [string[], string[], string[], string[]] = [[], [], [], []];
  const scan = (dir: string): void => {
    for (const dirent of entriesOf(dir)) {
      if (files.length + folders.length >= MAX_FILES) return;
      const path = `${dir}${sep}${dirent.name}`;
      if (dirent.name.startsWith('.')) hidden.push(path);
      if (dirent.name.startsWith('.') || dirent.name === 'node_modules') continue;
      if (dirent.isFile()) files.push(path);
      if (dirent.isSymbolicLink()) links.push(path);
      if (!dirent.isDirectory()) continue;
      folders.push(path);
      scan(path);
    }
  };
  scan(join(folder, '.').replace(/(?<=.)[\\/]$/, ''));
  return { files: files.toSorted(), folders, links: links.toSorted(), hidden: hidden.toSorted() };
}

function entriesOf(dir: string): Dirent[] {
  try {
    return readdirSync(dir, { withFileTypes: true });
  } catch {
    // The folder does not exist, or was just deleted.
    return [];
  }
}

/**
 * The bytes of a file in the request's folder or below it. Other files are refused, because a request can be untrusted.
 *
 * @throws JetlabError `file-unreadable`, `file-too-large`
 */
export function readBeside(folder: string, name: string): Buffer {
  const path = resolve(folder, name);
  if (!new FolderGuard(folder).allows(path))
    throw fileError('file-unreadable', { path, reason: 'it is not in the folder of the request' });
  return readBytes(path, PAYLOAD_FILE);
}

/**
 * The text of a request file.
 *
 * @param name of the file, for the error
 * @throws JetlabError `file-unreadable`, `file-not-text`, `request-file-too-large`
 */
export function readRequestText(path: string, name = path): string {
  const bytes = regularFileSize(path);
  if (bytes > MAX_REQUEST_BYTES) throw projectError('request-file-too-large', { path: name, size: formatBytes(bytes) });
  return requireSmall(name, readText(path));
}

/** @throws JetlabError `request-file-too-large` */
export function requireSmall(path: string, text: string): string {
  if (text.length > MAX_REQUEST_CHARACTERS)
    throw projectError('request-file-too-large', { path, size: formatBytes(Buffer.byteLength(text)) });
  return text;
}

/** Returns a short hash that identifies a version of a text. */
export function versionOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

/** Returns a path relative to a folder, with forward slashes on every system. */
export function nameIn(folder: string, path: string): string {
  // Avoid `relative` where possible: for thousands of files, calling it takes longer than reading their folders.
  const below = path.startsWith(folder + sep) ? path.slice(folder.length + 1) : relative(folder, path);
  return below.replaceAll(sep, '/');
}
