import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename } from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';
import { gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import { JetlabError } from '#basics/errors/errors.ts';
import { formatBytes } from '#basics/text/bytes.ts';
import { RECORDED_TOPICS } from '#features/contract-names.ts';
import { contract } from '#features/contracts.ts';
import { TimelineEvent } from '#features/event/model/event.ts';
import { recordingError } from '../model/errors.ts';
import { applyFrame, type RecordedValues } from '../model/frames.ts';
import { Recording, RecordingMark } from '../model/recording.ts';
import { MAX_UNPACKED } from './bounds.ts';
import { parseLines } from './lines.ts';
import '#basics/errors/problem-texts.ts';

/**
 * The format of a saved recording:
 *
 *     JETLAB-REPLAY 1 <bytes of the manifest> <its SHA-256>\n
 *     manifest as JSON: what it is, and each part with its length and SHA-256
 *     the parts, one after the other: events, then chunks
 */
const HEAD = /^JETLAB-REPLAY (\d{1,6}) (\d{1,8}) ([0-9a-f]{64})\n/;
const VERSION = 1;
export const MAX_FILE_BYTES = 256_000_000;
const MAX_MANIFEST = 4_000_000;
/** Size limit of all unpacked parts together. */
const MAX_TOTAL_UNPACKED = 4_000_000_000;
const MAX_EVENTS = 100_000;

const sha256 = z.string().regex(/^[0-9a-f]{64}$/);
const Part = z.object({
  kind: z.enum(['events', 'chunk']),
  from: z.number().int().min(0),
  until: z.number().int().min(0),
  bytes: z.number().int().min(0).max(MAX_FILE_BYTES),
  sha256,
});
const Manifest = z.object({
  format: z.literal('jetlab-replay'),
  made: z.object({ jetlab: z.string().max(80) }),
  ...Recording.pick({ name: true, origin: true, dropped: true }).shape,
  marks: z.array(RecordingMark).max(1_000),
  parts: z.array(Part).min(1).max(20_000),
});

export interface ReplayContent {
  name: string;
  origin: Recording['origin'];
  dropped: Recording['dropped'];
  marks: RecordingMark[];
  events: TimelineEvent[];
  /** The compressed chunks, oldest first. */
  chunks: { from: number; until: number; packed: Uint8Array }[];
}

export function writeReplay(content: ReplayContent, jetlab: string): Buffer {
  const { events, chunks, ...about } = content;
  const bodies = [
    { kind: 'events' as const, from: 0, until: 0, packed: gzipSync(JSON.stringify(events)) as Uint8Array },
    ...chunks.map((chunk) => ({ kind: 'chunk' as const, ...chunk })),
  ];
  const manifest: z.infer<typeof Manifest> = {
    format: 'jetlab-replay',
    made: { jetlab },
    ...about,
    parts: bodies.map(({ packed, ...part }) => ({ ...part, bytes: packed.length, sha256: hashOf(packed) })),
  };
  const text = Buffer.from(JSON.stringify(manifest));
  const head = Buffer.from(`JETLAB-REPLAY ${VERSION} ${text.length} ${hashOf(text)}\n`);
  return Buffer.concat([head, text, ...bodies.map(({ packed }) => packed)]);
}

/**
 * Reads a file and checks everything in it: lengths, checksums, every moment and every value. Never runs anything from
 * it.
 * @throws JetlabError `replay-unreadable`
 */
export async function readReplay(file: Buffer, name: string): Promise<ReplayContent> {
  try {
    return await read(file);
  } catch (cause) {
    if (cause instanceof JetlabError) throw cause;
    const reason = cause instanceof Error ? cause.message : String(cause);
    throw recordingError('replay-unreadable', { name, reason }, { cause });
  }
}

/** @throws JetlabError `replay-unreadable` */
export async function readBounded(path: string): Promise<Buffer> {
  const name = basename(path);
  const refuse = (reason: string, cause?: unknown) => recordingError('replay-unreadable', { name, reason }, { cause });
  const unreadable = (cause: unknown) => Promise.reject(refuse('Jetlab cannot read the file', cause));
  const tooLarge = (size: string) =>
    recordingError('replay-unreadable', {
      name,
      reason: `it has ${size}, and the limit is ${formatBytes(MAX_FILE_BYTES)}`,
      advice: 'Check that this is the right file, or save a shorter part of the recording.',
    });
  const { size } = await stat(path).catch(unreadable);
  if (size > MAX_FILE_BYTES) throw tooLarge(formatBytes(size));
  // Read at most one byte past the limit, because a pipe or a device has no size to check in advance.
  const chunks = await createReadStream(path, { end: MAX_FILE_BYTES, highWaterMark: 1024 * 1024 })
    .toArray()
    .catch(unreadable);
  const file = Buffer.concat(chunks as Buffer[]);
  if (file.length > MAX_FILE_BYTES) throw tooLarge(`more than ${formatBytes(MAX_FILE_BYTES)}`);
  return file;
}

async function read(file: Buffer): Promise<ReplayContent> {
  if (file.length > MAX_FILE_BYTES) throw new Error(`it is larger than ${MAX_FILE_BYTES / 1e6} MB`);
  const head = HEAD.exec(file.subarray(0, 120).toString('latin1'));
  if (!head) throw new Error('Jetlab did not save this file');
  const [first, version, length, hash] = head;
  if (Number(version) !== VERSION) throw new Error(`it has version ${version}, this Jetlab reads version ${VERSION}`);
  const text = file.subarray(first.length, first.length + Number(length));
  if (text.length < Number(length) || text.length > MAX_MANIFEST) throw new Error('the end of the file is missing');
  if (hashOf(text) !== hash) throw new Error('the file was changed or damaged');
  const manifest = Manifest.safeParse(JSON.parse(text.toString()));
  if (!manifest.success) {
    const [issue] = manifest.error.issues;
    throw new Error(`its description is not valid at ${issue?.path.join('.') ?? 'its beginning'}`);
  }
  const { parts, format: _, made: __, ...about } = manifest.data;
  const content: ReplayContent = { ...about, events: [], chunks: [] };
  let at = first.length + text.length;
  let unpacked = 0;
  for (const part of parts) {
    const packed = file.subarray(at, at + part.bytes);
    at += part.bytes;
    if (packed.length < part.bytes) throw new Error('the end of the file is missing');
    if (hashOf(packed) !== part.sha256) throw new Error('a part of the file was changed or damaged');
    const inside = unpack(packed);
    unpacked += inside.length;
    if (unpacked > MAX_TOTAL_UNPACKED) throw new Error('it is too large for a recording');
    if (part.kind === 'events') content.events = checkEvents(inside);
    else {
      checkOrder(part, content.chunks.at(-1)?.until ?? 0);
      checkChunk(inside, part);
      content.chunks.push({ from: part.from, until: part.until, packed });
    }
    await turn();
  }
  if (at !== file.length) throw new Error('there is extra data at the end of the file');
  if (content.chunks.length === 0) throw new Error('it is empty');
  return content;
}

function unpack(packed: Uint8Array): string {
  try {
    return gunzipSync(packed, { maxOutputLength: MAX_UNPACKED }).toString();
  } catch (cause) {
    throw new Error('Jetlab cannot unpack a part of it, or the part is too large', { cause });
  }
}

function checkEvents(text: string): TimelineEvent[] {
  const parsed = z.array(TimelineEvent).max(MAX_EVENTS).safeParse(JSON.parse(text));
  if (!parsed.success) throw new Error('its events are not valid');
  return parsed.data;
}

function checkOrder(part: { from: number; until: number }, before: number): void {
  if (part.from < before || part.until < part.from) throw new Error('its parts are not in order');
}

/** Checks a chunk: in every frame, each value must be valid for its topic. */
function checkChunk(text: string, part: { from: number; until: number }): void {
  let values: RecordedValues = new Map();
  for (const line of parseLines(text, 'strict')) {
    if (line.t < part.from || line.t > part.until) throw new Error('a time is outside the range of its part');
    values = applyFrame(values, line);
    for (const name of Object.keys(line.k ?? line.d ?? {})) {
      const topic = RECORDED_TOPICS.find((topic) => topic === name);
      if (!topic) throw new Error(`it contains ${name.slice(0, 60)}, which Jetlab does not record`);
      if (!contract[topic].value.safeParse(values.get(topic)).success)
        throw new Error(`a value of ${topic} is not valid`);
    }
  }
}

function hashOf(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex');
}
