import { readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { JetlabError } from '#basics/errors/errors.ts';
import { readLimited } from '#basics/node/files/index.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { fileText } from '#basics/text/file-text.ts';
import { formatJson } from '#basics/text/json-text.ts';
import { fileReason } from './file-reason.ts';
import '#basics/errors/problem-texts.ts';

/** An optional string. The `nats` CLI writes every field, with "" or null where nothing is set. */
const text = z
  .string()
  .nullish()
  .transform((value) => value?.trim() || undefined);
/** An optional string that is not trimmed, because spaces can be part of a password. */
const exact = z
  .string()
  .nullish()
  .transform((value) => value || undefined);

/** The fields of a `nats` CLI context. They have the same names and meanings as in the CLI's context files. */
export const ContextFields = z.object({
  description: text,
  /** One or more addresses, with commas between them. */
  url: text,
  user: exact,
  password: exact,
  token: exact,
  /** A path, or a reference such as `env://NAME`. */
  creds: text,
  nkey: text,
  user_jwt: text,
  user_seed: text,
  nsc: text,
  cert: text,
  key: text,
  ca: text,
  tls_first: z
    .boolean()
    .nullish()
    .transform((value) => value ?? undefined),
  socks_proxy: text,
  windows_cert_store: text,
  windows_cert_match: text,
  windows_cert_match_by: text,
  /** Ignored, because Jetlab trusts all certificate authorities of the computer. */
  windows_ca_certs_match: z.array(z.string()).optional().catch(undefined),
  jetstream_domain: text,
  jetstream_api_prefix: text,
  jetstream_event_prefix: text,
  inbox_prefix: text,
  color_scheme: text,
  /** Only its presence matters: Jetlab cannot log in with OIDC. */
  oidc: z
    .object({})
    .nullish()
    .transform((value) => value ?? undefined),
});
export type ContextFields = Partial<z.output<typeof ContextFields>>;

/** A `nats` CLI context, as currently stored in its file. */
export interface ContextFile {
  name: string;
  path: string;
  /** Whether this is the context currently selected in the `nats` CLI. */
  isSelected: boolean;
  fields: ContextFields;
  /** Why Jetlab cannot read the file. The fields are empty then. */
  problem: string | null;
}

/**
 * Lists the contexts of the `nats` CLI, by name. Reads the files each time and never writes them.
 *
 * @param home the user's home folder; the CLI's folder is below it on every platform
 * @returns the contexts; if their folder cannot be read, one entry with that problem
 */
export function listContexts(env: Record<string, string | undefined>, home: string): ContextFile[] {
  const folder = join(env['XDG_CONFIG_HOME'] || join(home, '.config'), 'nats');
  const contexts = join(folder, 'context');
  const selected = env['NATS_CONTEXT'] || selectedName(join(folder, 'context.txt'));
  try {
    return namesIn(contexts).map((name) => {
      const path = join(contexts, `${name}.json`);
      return { name, path, isSelected: selected === name || resolve(selected) === path, ...readContext(path) };
    });
  } catch (error) {
    // Report an unreadable folder as an entry with a problem. `sudo nats context save` creates a folder that only root
    // can read.
    return [{ name: 'context', path: contexts, isSelected: false, ...unreadable(cannotRead(contexts, error)) }];
  }
}

/**
 * Parses the JSON text of a `nats` CLI context. An unreadable text gives a `problem` instead of an exception.
 *
 * @param name the name of the text's source, for the error message
 */
export function parseContext(text: string, name: string): Pick<ContextFile, 'fields' | 'problem'> {
  if (text.trim() === '') return unreadable(`${name} is empty.`);
  const checked = formatJson(text);
  if (!checked.isJson) {
    // Report only the position, because the JSON checker's own message could quote part of a password.
    const { line, column, offset } = checked.problem;
    const advice = text[offset] === '\\' ? 'Write each backslash twice' : 'Check the quotes and commas';
    return unreadable(`${name} is not valid JSON. ${advice} in line ${line}, column ${column}.`);
  }
  const value: unknown = JSON.parse(text);
  const read = ContextFields.safeParse(withLowerCaseKeys(value));
  if (read.success) return { fields: read.data, problem: null };
  const [issue] = read.error.issues;
  return unreadable(`${[name, ...(issue?.path ?? []), issue?.message].join(': ')}.`);
}

function readContext(path: string): Pick<ContextFile, 'fields' | 'problem'> {
  try {
    return parseContext(fileText(path, readLimited(path, SMALL_FILE)), path);
  } catch (error) {
    return unreadable(error instanceof JetlabError ? error.message : cannotRead(path, error));
  }
}

function cannotRead(path: string, error: unknown): string {
  return `Jetlab cannot read ${path}: ${fileReason(error)}.`;
}

function unreadable(problem: string): Pick<ContextFile, 'fields' | 'problem'> {
  return { fields: {}, problem };
}

/**
 * Lists the context names in a folder. Skips hidden files, because macOS puts `._ngs.json` beside `ngs.json` on disks
 * with other file systems.
 */
function namesIn(folder: string): string[] {
  try {
    const files = readdirSync(folder, { withFileTypes: true }).filter((file) => file.isFile() || file.isSymbolicLink());
    const names = files.map((file) => /^([^.].*)\.json$/.exec(file.name)?.[1]);
    return names.filter((name) => name !== undefined).sort((a, b) => a.localeCompare(b, 'en'));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}

function selectedName(path: string): string {
  try {
    return fileText(path, readLimited(path, SMALL_FILE)).trim();
  } catch {
    return '';
  }
}

/** Converts the keys to lower case, because the `nats` CLI accepts "URL" for "url". */
function withLowerCaseKeys(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [key.toLowerCase(), field as unknown]));
}
