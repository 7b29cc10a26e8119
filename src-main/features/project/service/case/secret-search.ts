import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { encodingOf } from '#basics/text/file-text.ts';
import type { LabAccess } from '#broker/cluster/access/model/lab-access.ts';
import type { Mask } from '#features/connection/service/copy/mask.ts';
import { SECRET_NAME } from '#features/message/model/secret-name.ts';
import { readWholeRange } from '#features/message/service/range/read-range.ts';
import type { SecretValue } from '#features/message/service/secret-values.ts';
import type { StreamDetail } from '#features/stream/model/stream.ts';
import type { Target } from '#features/target/service/target.ts';

/** Matches `name: value`, `"name": "value"` or `name=value`, and captures the name and the beginning of the value. */
const ASSIGNED = /(?<![\w.-])([\w.-]{1,80})["']?[ \t]*[:=](?=[ \t]*([^,]{0,60}))/g;
/** Matches values that are not secrets: empty, an object or list, a boolean, null, 0, a `{{…}}` field or `"***"`. */
const NO_SECRET = /^(?:\s*$|""|''|[{[]|"\*\*\*"|(?:true|false|null|0)\b(?![.\w]))|\{\{/;
const PRIVATE =
  /BEGIN [A-Z ]*(?:PRIVATE KEY|NKEY SEED)|\bS[UAO][A-Z2-7]{56}\b|:\/\/[^\s/:@\p{Cc}\uFFFD]{1,100}:[^\s/@{\p{Cc}]{1,100}@/u;
/** A shorter value stands in any data by chance. */
const SHORTEST_KNOWN = 6;
/** Data is searched in pieces that overlap, because a text has a maximum length. */
const [PIECE_BYTES, OVERLAP_BYTES] = [8_000_000, 8_192];

/** A value that Jetlab knows to be secret, and the words that name it. */
export interface KnownValue {
  value: string;
  what: string;
}

/** The secrets of requests, and the passwords that the user has set. */
export function knownValues(secrets: readonly SecretValue[], access: LabAccess | null | undefined): KnownValue[] {
  return [
    ...secrets.map(({ name, value }) => ({ value, what: `the value of the secret ${name}` })),
    ...(access?.logins ?? []).flatMap(({ user, password }) =>
      password === null || password === user ? [] : { value: password, what: `the password of ${user}` },
    ),
  ];
}

interface Finding {
  line: number;
  /** The name of a field, or the kind of secret. */
  what: string;
  isField: boolean;
}

/** Finds the known values, and what looks like a secret by the name of its field or by its form. */
export function secretsIn(bytes: Uint8Array, known: readonly KnownValue[] = []): Finding[] {
  const found: Finding[] = [];
  // A binary file can begin as UTF-16 does.
  for (const encoding of new Set([encodingOf(bytes), 'utf-8']))
    for (let at = 0, before = 0; at < bytes.length; at += PIECE_BYTES) {
      const textOf = (length: number) => new TextDecoder(encoding).decode(bytes.subarray(at, at + length));
      for (const finding of inText(textOf(PIECE_BYTES + OVERLAP_BYTES), known))
        found.push({ ...finding, line: before + finding.line });
      if (at + PIECE_BYTES < bytes.length) before += textOf(PIECE_BYTES).split('\n').length - 1;
    }
  return found;
}

/** Searches every message of a stream, and returns the fields, headers and keys with secrets that no mask hides. */
export async function secretsOfStream(
  target: Target,
  { config: { name }, state }: StreamDetail,
  mask: Mask | null,
  known: readonly KnownValue[],
): Promise<string[]> {
  if (state.messages === 0) return [];
  const found = new Set<string>();
  const range = { stream: name, subject: null, from: state.first_seq, to: state.last_seq };
  for await (const messages of readWholeRange(target.run.account, range)) {
    for (const { subject, headers, data } of messages) {
      const payload = mask === null ? data : mask.payload(data);
      if (payload === null) continue;
      const key = subject.startsWith('$KV.') && payload.length > 0 ? subject.split('.').slice(2).join('.') : '';
      if (SECRET_NAME.test(key)) found.add(`the key ${key}`);
      const shown = headers.filter(([header, value]) => (mask?.header(header, value) ?? value) === value);
      for (const [header] of shown) if (SECRET_NAME.test(header)) found.add(`the header ${header}`);
      const around = inText([subject, ...shown.map(([, value]) => value)].join('\n'), known);
      for (const finding of [...around, ...secretsIn(payload, known)]) found.add(describe(finding));
    }
  }
  return [...found];
}

/**
 * Searches the files of the servers. They also have what no read of a stream gives: deleted messages, the streams of
 * other accounts and of edges, and streams that do not answer.
 *
 * @param listed what the streams' messages have shown; it is not returned again
 */
export async function secretsOfStores(
  dirs: readonly string[],
  known: readonly KnownValue[],
  listed: readonly string[],
): Promise<string[]> {
  const [found, searched] = [new Set<string>(), new Set<string>()];
  // In a file, a name follows its subject or a length without a gap.
  const names = listed.map((text) => text.replace(/^the (?:field|header|key) /, ''));
  for (const dir of dirs)
    for (const entry of await readdir(dir, { recursive: true, withFileTypes: true }).catch(emptyIfGone)) {
      if (!entry.isFile()) continue;
      const bytes = Buffer.from(await readFile(join(entry.parentPath, entry.name)).catch(emptyIfGone));
      // Replicas have the same files.
      const digest = createHash('sha256').update(bytes).digest('hex');
      if (searched.has(digest)) continue;
      searched.add(digest);
      for (const finding of secretsIn(bytes, known))
        if (!names.some((name) => finding.what.endsWith(name))) found.add(describe(finding));
    }
  return [...found];
}

function inText(text: string, known: readonly KnownValue[]): Finding[] {
  const found: Finding[] = [];
  for (const { value, what } of known) {
    const at = value.length < SHORTEST_KNOWN ? -1 : text.indexOf(value);
    if (at >= 0) found.push({ line: text.slice(0, at).split('\n').length, what, isField: false });
  }
  if (!SECRET_NAME.test(text) && !PRIVATE.test(text)) return found;
  for (const [i, line] of text.split('\n').entries()) {
    for (const [, what = '', value = ''] of line.matchAll(ASSIGNED))
      if (SECRET_NAME.test(what) && !NO_SECRET.test(value) && !isNoise(what, value))
        found.push({ line: i + 1, what, isField: true });
    if (PRIVATE.test(line))
      found.push({ line: i + 1, what: 'a private key, or a password in an address', isField: false });
  }
  return found;
}

/**
 * Whether a match is probably a coincidence in binary data. Random bytes can contain a short name such as `pwd=`, but
 * the bytes that follow it are then not text.
 */
function isNoise(name: string, value: string): boolean {
  return name.length < 5 && value.includes('\uFFFD');
}

function describe({ what, isField }: Finding): string {
  return isField ? `the field ${what}` : what;
}

/** A running server deletes files. */
function emptyIfGone(error: NodeJS.ErrnoException): never[] {
  if (error.code === 'ENOENT') return [];
  throw error;
}
