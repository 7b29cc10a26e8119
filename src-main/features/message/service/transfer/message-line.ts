import { Buffer } from 'node:buffer';
import { z } from 'zod';
import { checkSubject, describeSubjectProblem, hasWildcard } from '#basics/subject/subject.ts';
import { csvCell } from '#basics/text/csv.ts';
import { parseExactJson } from '#basics/text/exact-json.ts';
import '#basics/errors/problem-texts.ts';
import { decodeHeaders } from '../decode-message.ts';

/** An exported message. */
export interface LineMessage {
  seq: number;
  /** RFC 3339 with nanoseconds. */
  time: string;
  subject: string;
  headers: readonly (readonly [string, string])[];
  data: Uint8Array;
}

const Header = z.tuple([z.string(), z.string()]);
const Headers = z.union(
  [z.array(Header), z.record(z.string(), z.union([z.string(), z.array(z.string())]))],
  'must be a list of names and values, or an object',
);

const Line = z.looseObject({
  subject: z.string(),
  headers: Headers.default([]),
  /** The headers in base64, as the JetStream API returns them. */
  hdrs: z.string().optional(),
  text: z.string().optional(),
  data: z.string().optional(),
});

/** The field names that other programs use for the payload. */
const PAYLOADS = ['payload', 'body', 'value', 'message', 'content'] as const;
/** Fields that an import ignores, because the stream assigns them to each message. */
const GIVEN_BY_STREAM = new Set(['seq', 'time', 'stream', 'sequence', 'timestamp', 'bytes', 'size']);

const BASE64 = /^[A-Za-z0-9+/]*={0,2}$/;
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Formats a message as one line of NDJSON, without the line end:
 * `{"seq":7,"time":"…","subject":"a.b","headers":[["A","1"]],"text":"…"}`. A payload that is not UTF-8 goes into
 * `"data"` as base64, in place of `"text"`.
 */
export function writeLine(message: LineMessage): string {
  const { seq, time, subject, headers, data } = message;
  const text = textOf(data);
  const payload = text === null ? { data: Buffer.from(data).toString('base64') } : { text };
  return JSON.stringify({ seq, time, subject, ...(headers.length > 0 ? { headers } : {}), ...payload });
}

/** A message to import. */
export interface ReadMessage extends Omit<LineMessage, 'seq' | 'time'> {
  /** The names of the unknown fields in the message's JSON object, which the import ignores. */
  others: readonly string[];
}

/** Parses one JSON line of an import file into a message, or returns why the line is invalid. */
export function readLine(line: string): ReadMessage | { problem: string } {
  let value: unknown;
  try {
    value = parseExactJson(line, 'digits');
  } catch (error) {
    return { problem: `This line is not valid JSON: ${error instanceof Error ? error.message : 'unreadable'}` };
  }
  const parsed = Line.safeParse(value);
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    return { problem: `${issue?.path.join('.') || 'The line'}: ${issue?.message ?? 'not valid'}` };
  }
  const { subject, headers: given, hdrs, text, data, ...others } = parsed.data;
  const [wrong] = checkSubject(subject);
  if (wrong) return { problem: `subject: ${describeSubjectProblem(wrong)}` };
  if (hasWildcard(subject)) return { problem: `subject: ${subject} has a wildcard.` };
  const headers = hdrs === undefined ? pairsOf(given) : storedHeaders(hdrs);
  if (headers === null) return { problem: 'hdrs: these are no headers of a stored message.' };
  const bad = headers.find(([name, v]) => !/^[!-9;-~]+$/.test(name) || /[\r\n]/.test(v));
  if (bad) return { problem: `headers: ${JSON.stringify(bad[0])} is not a valid header.` };
  const payloads = PAYLOADS.filter((name) => others[name] !== undefined);
  const known = [text, data].filter((item) => item !== undefined).length + payloads.length;
  if (text !== undefined && data !== undefined) return { problem: 'Use either text or data, not both.' };
  if (known > 1)
    return {
      problem: `It has several payloads: ${['text', 'data', ...PAYLOADS].filter((name) => parsed.data[name] !== undefined).join(', ')}.`,
    };
  if (data !== undefined && (!BASE64.test(data) || data.length % 4 !== 0))
    return { problem: 'data: this is not valid base64.' };
  const left = Object.keys(others).filter(
    (name) => !GIVEN_BY_STREAM.has(name) && !payloads.some((payload) => payload === name),
  );
  if (known === 0 && left.length > 0) return { problem: `There is no text or data (it has: ${left.join(', ')}).` };
  const [payload] = payloads.map((name) => others[name]);
  const written = typeof payload === 'string' ? payload : payload === undefined ? '' : JSON.stringify(payload);
  const bytes = data === undefined ? Buffer.from(text ?? written, 'utf8') : Buffer.from(data, 'base64');
  return { subject, headers, data: new Uint8Array(bytes), others: left };
}

function pairsOf(headers: z.infer<typeof Headers>): (readonly [string, string])[] {
  if (Array.isArray(headers)) return headers;
  return Object.entries(headers).flatMap(([name, values]) => [values].flat().map((value) => [name, value] as const));
}

/** Parses a base64 header block: `NATS/1.0`, then a line for each header. Returns `null` if it is not such a block. */
function storedHeaders(base64: string): LineMessage['headers'] | null {
  const block = Buffer.from(base64, 'base64').toString();
  // The line end is for a block that was written by hand without one.
  return block.startsWith('NATS/1.0') ? decodeHeaders(`${block}\r\n`).headers : null;
}

export const CSV_HEAD = 'seq,time,subject,bytes,headers,payload,encoding';

/** Formats a message as one CSV row. The last cell says whether the payload is text or base64. */
export function writeCsv({ seq, time, subject, headers, data }: LineMessage): string {
  const text = textOf(data);
  const payload = text === null ? [Buffer.from(data).toString('base64'), 'base64'] : [text, 'utf-8'];
  const cells = [String(seq), time, subject, String(data.length), headers.length > 0 ? JSON.stringify(headers) : ''];
  return [...cells, ...payload].map(csvCell).join(',');
}

/** Whether the line is the header row of a CSV export, with or without the column `encoding`. */
export function isCsvHead(line: string): boolean {
  return [line.trim(), `${line.trim()},encoding`].includes(CSV_HEAD);
}

/**
 * Decodes the payload as text if it is valid UTF-8; otherwise returns `null`. Encoding the text again always gives the
 * original bytes.
 */
function textOf(data: Uint8Array): string | null {
  try {
    return decoder.decode(data);
  } catch {
    return null;
  }
}
