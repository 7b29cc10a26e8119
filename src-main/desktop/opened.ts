import { readFile, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fileText } from '#basics/text/file-text.ts';
import type { Opened } from '#features/settings/contract/window.ts';

const LINK = 'jetlab://open/';
const RECORDING = /\.jetlab-replay$/i;
const CASE = /\.jetlab$/i;
/** Matches the files that are opened as text: designs and experiments, which are YAML. */
const TEXT = /\.ya?ml$/i;
export const OPENED_EXTENSIONS = ['yaml', 'yml', 'jetlab', 'jetlab-replay'];
const MAX_BYTES = 20_000_000;

/**
 * Returns the files and links among the launch arguments. On Linux, a file can be given as a path or as a URL. All
 * other arguments are for Chromium.
 *
 * @param folder the working directory of the shell that started the app, for resolving relative paths
 */
export function openedArguments(args: readonly string[], folder: string): string[] {
  return args
    .map(withoutUrl)
    .filter((arg) => !arg.startsWith('-') && (arg.startsWith(LINK) || isKnown(arg)))
    .map((arg) => (arg.startsWith(LINK) ? arg : resolve(folder, arg)));
}

function isKnown(path: string): boolean {
  return [RECORDING, CASE, TEXT].some((kind) => kind.test(path));
}

function withoutUrl(arg: string): string {
  try {
    return arg.startsWith('file:') ? fileURLToPath(arg) : arg;
  } catch {
    // The URL names a file on another computer. It is kept as it is, so that reading it fails with a message.
    return arg;
  }
}

/** Reads an opened file, folder or link, for a page. Throws if the file cannot be read. */
export async function readOpened(what: string): Promise<Opened> {
  if (what.startsWith(LINK)) return { kind: 'link', path: new URL(what).pathname };
  const stats = await stat(what);
  if (stats.isDirectory()) return { kind: 'folder', path: what };
  if (!isKnown(what)) throw new Error('Jetlab does not know this kind of file');
  if (RECORDING.test(what)) return { kind: 'recording', path: what };
  if (CASE.test(what)) return { kind: 'file', path: what };
  if (stats.size > MAX_BYTES) throw new Error(`It is larger than ${MAX_BYTES / 1_000_000} MB`);
  return { kind: 'text', path: what, name: basename(what), text: fileText(basename(what), await readFile(what)) };
}
