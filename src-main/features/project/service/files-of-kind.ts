import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { isJetlabError } from '#domain/errors.ts';
import { fileError } from '#domain/text/file-errors.ts';
import { projectError } from '../model/errors.ts';
import { isOfKind, topFields } from './file-kind.ts';
import { readText, readTextIf } from './read-file.ts';
import { readRequestText, requireSmall, unreadIn, yamlFilesIn } from './request/request-files.ts';

/**
 * The fields by which a request or mock file is recognized if it lacks the line `jetlab:`. The file needs one of these
 * fields, and also `subject` or `steps`.
 */
const SIGNS = { request: ['steps', 'expect', 'how', 'body', 'bodyFile', 'headers'], mock: ['answers'] };

export interface FilesOfKind {
  texts: { path: string; text: string }[];
  /** The YAML files that are not of the wanted kind. Files that a request names as its body are left out. */
  others: string[];
  /** Symbolic links and hidden YAML files, which are not read. */
  unread: string[];
}

/**
 * Splits the YAML files of a folder into requests or mocks (depending on `kind`) and other files. A file that looks
 * like a request or mock but lacks the line `jetlab:` counts as one, so that parsing it reports the missing line.
 *
 * @throws JetlabError `file-unreadable`, `file-too-large`, `file-not-text`
 */
export function filesOfKind(kind: keyof typeof SIGNS, folder: string): FilesOfKind {
  const all = yamlFilesIn(folder).map((path) => ({ path, text: readTextIf(path, (text) => isOfKind(kind, text)) }));
  const declared = all.flatMap(({ text }) => text ?? []);
  const isBody = (path: string): boolean => declared.some((text) => text.includes(basename(path)));
  const sorted = all
    .filter(({ path, text }) => text !== null || !isBody(path))
    .map(({ path, text }) => ({ path, text: text ?? undeclaredText(kind, path) }));
  return {
    texts: sorted.flatMap(({ path, text }) => (text === null ? [] : { path, text })),
    others: sorted.flatMap(({ path, text }) => (text === null ? path : [])),
    unread: unreadIn(folder),
  };
}

/**
 * Reads the request file at `path`, or all request files below `path` if it is a folder.
 *
 * @throws JetlabError `file-unreadable`, `request-missing`
 */
export function requestFilesAt(path: string): FilesOfKind {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) throw fileError('file-unreadable', { path, reason: 'there is no such file or folder' });
  if (!stats.isDirectory()) return { texts: [{ path, text: readRequestText(path) }], others: [], unread: [] };
  const files = filesOfKind('request', path);
  if (files.texts.length === 0) throw projectError('request-missing', { path });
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
    const isOther = ['request', 'mock', 'project'].includes(String(fields?.get('jetlab')).toLowerCase());
    return !isOther && (has('subject') || has('steps')) && SIGNS[kind].some(has) ? text : null;
  } catch (error) {
    if (isJetlabError(error, 'file-too-large')) return null;
    throw error;
  }
}
