import { createHash } from 'node:crypto';
import { readdirSync, type Dirent } from 'node:fs';
import { extname, join, relative, resolve, sep } from 'node:path';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCount } from '#basics/text/count.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { PAYLOAD_FILE } from '#features/message/model/payload-limit.ts';
import { FolderGuard } from '#platform/workspace/files/folder-guard.ts';
import { projectError } from '../../model/errors.ts';
import { MAX_REQUEST_CHARACTERS } from '../../model/request/request-file.ts';
import { readBytes, readText, regularFileSize } from '../read-file.ts';

/** The maximum number of files to list. A folder with more is probably not a folder of requests, but a whole disk. */
const MAX_FILES = 20_000;
/**
 * The size limit of a request file in bytes. It allows three bytes for each character, and three more for a byte order
 * mark.
 */
const MAX_REQUEST_BYTES = 3 * (MAX_REQUEST_CHARACTERS + 1);
const IS_YAML = /\.ya?ml$/i;

/** Lists the YAML files in a folder and its subfolders, sorted by name. */
export function yamlFilesIn(folder: string): string[] {
  return entriesIn(folder).files.filter((file) => IS_YAML.test(file));
}

/** A file or folder that is not read, and the reason as a clause: "it is hidden". */
export interface Unread {
  path: string;
  why: string;
}

/**
 * Lists the entries that `yamlFilesIn` skips although a user may expect them to be read: hidden YAML files, hidden
 * folders that contain YAML files, folders that were not searched, and symbolic links named like a YAML file or a
 * folder. Links are judged by name only, because they can lead anywhere.
 */
export function unreadIn(folder: string): Unread[] {
  const { links, hidden, unsearched } = entriesIn(folder);
  const linked = links.filter((path) => IS_YAML.test(path) || extname(path) === '');
  const withYaml = hidden.filter((path) => IS_YAML.test(path) || yamlFilesIn(path).length > 0);
  return [
    ...linked.map((path) => ({ path, why: 'it is a link' })),
    ...withYaml.map((path) => ({ path, why: 'it is hidden' })),
    ...unsearched,
  ];
}

type Entries = Record<'files' | 'folders' | 'links' | 'hidden', string[]> & { unsearched: Unread[] };

/**
 * Lists everything below a folder, sorted by name. Hidden entries are listed separately. Does not descend into hidden
 * folders, `node_modules` or symbolic links.
 */
export function entriesIn(folder: string): Entries {
  const { files, folders, links, hidden, unsearched }: Entries = {
    files: [],
    folders: [],
    links: [],
    hidden: [],
    unsearched: [],
  };
  const scan = (dir: string): void => {
    const entries = entriesOf(dir);
    if (entries === null) unsearched.push({ path: dir, why: 'Jetlab may not read this folder' });
    for (const dirent of entries ?? []) {
      const path = `${dir}${sep}${dirent.name}`;
      if (files.length + folders.length >= MAX_FILES) {
        unsearched.push({
          path,
          why: `it and the rest of its folder come after ${formatCount(MAX_FILES)} other files`,
        });
        return;
      }
      if (dirent.name.startsWith('.')) hidden.push(path);
      else if (dirent.name === 'node_modules') unsearched.push({ path, why: 'Jetlab does not search node_modules' });
      else if (dirent.isFile()) files.push(path);
      else if (dirent.isSymbolicLink()) links.push(path);
      else if (dirent.isDirectory()) {
        folders.push(path);
        scan(path);
      }
    }
  };
  scan(join(folder, '.').replace(/(?<=.)[\\/]$/, ''));
  return { files: files.toSorted(), folders, links: links.toSorted(), hidden: hidden.toSorted(), unsearched };
}

/** Returns the entries of a folder; `null` if the permission to list it is missing. */
function entriesOf(dir: string): Dirent[] | null {
  try {
    return readdirSync(dir, { withFileTypes: true });
  } catch (error) {
    // Any other error means that the path is no folder, or was just deleted.
    return /^E(?:ACCES|PERM)$/.test((error as NodeJS.ErrnoException).code ?? '') ? null : [];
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
