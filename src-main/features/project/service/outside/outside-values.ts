import { mkdirSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { versionOf } from '../request/request-files.ts';

/** The placeholder that replaces the actual value in `OutsideValue.body`. */
export const VALUE_MARK = 'OUTSIDE-VALUE';
/**
 * The maximum number of subjects recorded for one value. Without it, subjects with a generated token would make the
 * list grow forever.
 */
const MAX_SUBJECTS = 50;

const OutsideValue = z.object({
  /** Where the value comes from: "the environment variable TOKEN", "the secret TOKEN" or "../my.env". */
  source: z.string(),
  /** The file of the project that has used the value. */
  usedBy: z.string(),
  /** The subjects that the value was sent to; `null` if the value may have ended up in any stream. */
  subjects: z.array(z.string()).nullable(),
  /**
   * The parts of the message that contain the value: the names of the headers, and a copy of the body with only the
   * affected fields. `null` if no mask can hide the value.
   */
  parts: z.object({ headers: z.array(z.string()), body: z.string() }).nullable(),
});
/** Records where a value from outside the project's folder was sent. Never contains the value. */
export type OutsideValue = z.infer<typeof OutsideValue>;

/**
 * Records which values from outside the project's folder (environment variables, secrets, files) were sent to the lab,
 * so that a case can warn of them. Each value is recorded in its own file, because several processes add entries.
 */
export class OutsideValues {
  readonly #dir: string;

  /** @param root the folder of a workspace, or of one of its connections */
  constructor(root: string) {
    this.#dir = join(root, 'outside-values');
  }

  /** Records a value. Call it before the value is sent, because the command can be killed at any time. */
  add(value: OutsideValue): void {
    const file = join(this.#dir, `${versionOf(JSON.stringify([value.source, value.usedBy, value.parts]))}.json`);
    const before = readValue(file);
    if (before?.subjects === null) return;
    const subjects = value.subjects && [...new Set([...(before?.subjects ?? []), ...value.subjects])];
    if (before !== null && subjects?.length === before.subjects.length) return;
    mkdirSync(this.#dir, { recursive: true, mode: 0o700 });
    const kept = subjects !== null && subjects.length <= MAX_SUBJECTS ? subjects : null;
    replaceFile(file, JSON.stringify({ ...value, subjects: kept }));
  }

  all(): OutsideValue[] {
    mkdirSync(this.#dir, { recursive: true, mode: 0o700 });
    return readdirSync(this.#dir).flatMap((name) => readValue(join(this.#dir, name)) ?? []);
  }

  clear(): void {
    rmSync(this.#dir, { recursive: true, force: true });
  }
}

/** Returns the parts of a message that contain a value; `null` if none does. */
export function findValue(
  value: string,
  { subject, headers, body }: { subject: string; headers: readonly (readonly [string, string])[]; body: string },
): Pick<OutsideValue, 'subjects' | 'parts'> | null {
  if (value === '') return null;
  // A mask hides neither a subject nor the name of a header.
  if (subject.includes(value) || headers.some(([name]) => name.includes(value))) return { subjects: null, parts: null };
  const parts = {
    headers: headers.flatMap(([name, text]) => (text.includes(value) ? [name] : [])),
    body: markedBody(body, value),
  };
  return parts.headers.length === 0 && parts.body === '' ? null : { subjects: [subject], parts };
}

function markedBody(body: string, value: string): string {
  let parsed: unknown;
  try {
    parsed = JSON.parse(body);
  } catch {
    return body.includes(value) ? VALUE_MARK : '';
  }
  // If the value is in the body but in no single field, because the value is itself JSON, mark the whole body.
  const marked = markedFields(parsed, value) ?? (body.includes(value) ? VALUE_MARK : null);
  return marked === null ? '' : JSON.stringify(marked);
}

/**
 * Returns only the fields that contain the value, with `VALUE_MARK` in place of their content; `null` if none contains
 * it.
 */
function markedFields(json: unknown, value: string): unknown {
  if (typeof json !== 'object' || json === null) return String(json).includes(value) ? VALUE_MARK : null;
  if (Object.keys(json).some((name) => name.includes(value))) return VALUE_MARK;
  const fields = Object.entries(json).map(([name, one]) => [name, markedFields(one, value)] as const);
  const found = fields.filter(([, marked]) => marked !== null);
  if (found.length === 0) return null;
  return Array.isArray(json) ? fields.map(([, marked]) => marked) : Object.fromEntries(found);
}

function readValue(file: string): OutsideValue | null {
  try {
    return OutsideValue.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return null;
  }
}
