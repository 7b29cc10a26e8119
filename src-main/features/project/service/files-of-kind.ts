import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { isJetlabError } from '#basics/errors/errors.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { projectError } from '../model/errors.ts';
import { MAX_REQUEST_CHARACTERS } from '../model/request/request-file.ts';
import { isOfKind, topFields } from './file-kind.ts';
import { readText, readTextIf } from './read-file.ts';
import {
  entriesIn,
  readRequestText,
  requireSmall,
  unreadIn,
  yamlFilesIn,
  type Unread,
} from './request/request-files.ts';

/**
 * The fields by which a request or mock file is recognized if it lacks the line `jetlab:`. The file needs one of these
 * fields or a misspelt line `jetlab:`, and also `subject` or, as a request, `steps`.
 */
const SIGNS = { request: ['steps', 'expect', 'how', 'body', 'bodyFile', 'headers'], mock: ['answers'] };

/** The values of `jetlab:` in Jetlab's files. Any other value counts as misspelt. */
const KINDS = ['request', 'mock', 'project', 'lesson', 'lecture', 'progress', 'case'];

export interface FilesOfKind {
  texts: { path: string; text: string }[];
  /** The YAML files that are not of the wanted kind. Files that a request names as its body are left out. */
  others: string[];
  /**
   * The entries that were skipped although a user may expect them to be read, such as symbolic links and hidden YAML
   * files.
   */
  unread: Unread[];
}

/**
 * Splits the YAML files of a folder into requests or mocks (depending on `kind`) and other files. A file that looks
 * like a request or mock but lacks the line `jetlab:` counts as one, so that parsing it reports the missing line.
 *
 * @throws JetlabError `file-unreadable`, `file-too-large`, `file-not-text`
 */
export function filesOfKind(kind: keyof typeof SIGNS, folder: string): FilesOfKind {
  const all = yamlFilesIn(folder).map((path) => ({ path, text: readTextIf(path, (text) => isOfKind(kind, text)) }));
  const withBodyFile = all.flatMap(({ text }) =>
    text?.includes('bodyFile') ? text.replaceAll(/(?:^|\s)#.*/g, '') : [],
  );
  const isBody = (path: string): boolean => withBodyFile.some((text) => hasName(text, basename(path)));
  const sorted = all
    .filter(({ path, text }) => text !== null || !isBody(path))
    .map(({ path, text }) => ({ path, text: text ?? undeclaredText(kind, path) }));
  return {
    texts: sorted.flatMap(({ path, text }) => (text === null ? [] : { path, text })),
    others: sorted.flatMap(({ path, text }) => (text === null ? path : [])),
    unread: [...unreadIn(folder), ...inOtherFiles(kind, folder)],
  };
}

/** Whether a text contains this file name. A match at the end of a longer file name does not count. */
function hasName(text: string, name: string): boolean {
  return text
    .split(name)
    .slice(0, -1)
    .some((before) => !/[\w.-]$/.test(before));
}

/**
 * Finds the requests or mocks in other files, to report them as unread. Only the YAML files of a folder are read,
 * because other files are often message bodies.
 */
function inOtherFiles(kind: keyof typeof SIGNS, folder: string): Unread[] {
  const isSmall = (path: string): boolean =>
    (statSync(path, { throwIfNoEntry: false })?.size ?? Infinity) <= MAX_REQUEST_CHARACTERS;
  const declares = (path: string): boolean => {
    try {
      return isOfKind(kind, readText(path));
    } catch (error) {
      // A file that cannot be read as text is no request or mock. It may be a binary body.
      if (isJetlabError(error)) return false;
      throw error;
    }
  };
  return entriesIn(folder)
    .files.filter((path) => !/\.ya?ml$/i.test(path) && isSmall(path) && declares(path))
    .map((path) => ({ path, why: 'its name does not end with .yaml' }));
}

/**
 * Reads the request file at `path`, or all request files below `path` if it is a folder.
 *
 * @param mayBeEmpty accept a folder that is missing or has no request
 * @throws JetlabError `file-unreadable`, `request-missing`
 */
export function requestFilesAt(path: string, { mayBeEmpty = false } = {}): FilesOfKind {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined && mayBeEmpty) return { texts: [], others: [], unread: [] };
  if (stats === undefined) throw fileError('file-unreadable', { path, reason: 'there is no such file or folder' });
  if (!stats.isDirectory()) return { texts: [{ path, text: readRequestText(path) }], others: [], unread: [] };
  const files = filesOfKind('request', path);
  if (files.texts.length === 0 && !mayBeEmpty) throw projectError('request-missing', { path });
  for (const file of files.texts) requireSmall(file.path, file.text);
  return files;
}

/**
 * Returns the text of a request or mock file (depending on `kind`), even if it lacks the line `jetlab:`; `null` for any
 * other file.
 */
export function textOfKind(kind: keyof typeof SIGNS, path: string): string | null {
  return readTextIf(path, (text) => isOfKind(kind, text)) ?? undeclaredText(kind, path);
}

function undeclaredText(kind: keyof typeof SIGNS, path: string): string | null {
  try {
    const text = readText(path);
    const fields = topFields(text);
    const has = (name: string): boolean => fields?.has(name) === true;
    const isOther = KINDS.includes(String(fields?.get('jetlab')).toLowerCase());
    const hasMessage = has('subject') || (kind === 'request' && has('steps'));
    // An experiment has `steps` too, and no line `jetlab:`.
    return !isOther && !has('hypothesis') && hasMessage && [...SIGNS[kind], 'jetlab'].some(has) ? text : null;
  } catch (error) {
    if (isJetlabError(error, 'file-too-large')) return null;
    throw error;
  }
}
