import { homedir } from 'node:os';
import { resolve } from 'node:path';
import { JetlabError } from '#basics/errors/errors.ts';
import { readLimited } from '#basics/node/files/index.ts';
import { fileError } from '#basics/text/file-errors.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';
import { connectionError } from '../model/errors.ts';
import { fileReason } from './file-reason.ts';

/** The text of a secret or file, with a name for its origin that error messages use. */
export interface Source {
  text: string;
  name: string;
}

/**
 * Returns the secret in a field. The field holds the secret itself, or a reference to it such as `env://NAME`.
 *
 * @throws JetlabError
 */
export function secretOf(value: string): string {
  return (referenced(value)?.text ?? value).replace(/[\r\n]+$/, '');
}

/**
 * Returns the text that a field points to, with a file path or with a reference such as `env://NAME`.
 *
 * @throws JetlabError
 */
export function contentOf(value: string): Source {
  return referenced(value) ?? fileAt(value);
}

/** @throws JetlabError `file-unreadable`, `file-not-text` */
export function fileAt(typed: string): Source {
  const { bytes, name } = bytesAt(typed);
  return { text: fileText(name, bytes), name };
}

/** @throws JetlabError `file-unreadable`, `file-too-large` */
export function bytesAt(typed: string): { bytes: Buffer; name: string } {
  const path = pathOf(typed);
  try {
    return { bytes: readLimited(path, SMALL_FILE), name: path };
  } catch (cause) {
    if (cause instanceof JetlabError) throw cause;
    throw fileError('file-unreadable', { path, reason: fileReason(cause) }, { cause });
  }
}

/**
 * Returns the file path in a field such as `creds`. `null` if the field holds the file's content, or a reference that
 * is not a file, such as `env://NAME`.
 */
export function pathIn(value: string): string | null {
  const [, scheme, rest = ''] = REFERENCE.exec(value) ?? [];
  if (rest === '') return pathOf(value);
  return scheme?.toLowerCase() === 'file' ? pathOf(rest) : null;
}

/** Replaces `$VAR`, `${VAR}` and a `~` at the beginning of the path, as the `nats` command line does. */
function pathOf(typed: string): string {
  const named = typed.replaceAll(/\$(?:\{(\w+)\}|(\w+))/g, (_, braced, bare) => process.env[braced ?? bare] ?? '');
  return resolve(named.replace(/^~(?=$|[\\/])/, () => homedir()));
}

const REFERENCE = /^(?:(file|env|op|nsc):\/\/|data:)(.*)$/is;

/** Returns the text that a reference such as `file://PATH` or `env://NAME` points to; `null` for any other value. */
function referenced(value: string): Source | null {
  const [, scheme, rest = ''] = REFERENCE.exec(value) ?? [];
  if (rest === '') return null;
  switch (scheme?.toLowerCase()) {
    case 'file':
      return fileAt(rest);
    case 'env': {
      const text = process.env[rest];
      if (!text) throw connectionError('variable-unset', { name: rest });
      return { text, name: `The variable ${rest}` };
    }
    case 'op':
    case 'nsc':
      throw connectionError('login-unsupported', { way: scheme?.toLowerCase() === 'op' ? 'op' : 'nsc' });
    default: {
      const [, base64] = /;\s*base64\s*,(.*)$/is.exec(value) ?? [];
      return base64 === undefined
        ? null
        : { text: Buffer.from(base64, 'base64').toString(), name: 'The embedded text' };
    }
  }
}
