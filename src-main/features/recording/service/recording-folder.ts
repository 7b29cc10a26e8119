import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzip, gunzipSync, gzipSync } from 'node:zlib';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { TimelineEvent } from '#features/event/model/event.ts';
import { recordingError } from '../model/errors.ts';
import { Recording, RecordingMark } from '../model/recording.ts';
import { MAX_UNPACKED } from './bounds.ts';
import { parseLines, type ChunkLine } from './lines.ts';

/** The content of a recording's `about.json`: its name, state, marks and other metadata. */
export const About = z.object({
  version: z.literal(1),
  ...Recording.pick({ id: true, name: true, origin: true, state: true, kept: true, dropped: true }).shape,
  marks: z.array(RecordingMark).max(1_000),
});
export type About = z.infer<typeof About>;

/** A part of a recording on disk. For the chunk that is still being written, `until` is its current end. */
export interface Chunk {
  from: number;
  until: number;
  bytes: number;
}

const CLOSED = /^(\d{1,16})-(\d{1,16})\.jsonl\.gz$/;
const OPEN = /^(\d{1,16})\.jsonl$/;
const ABOUT = 'about.json';
const EVENTS = 'events.json.gz';
/** How many unpacked chunks are cached, so that moving back and forth between chunks does not read them again. */
const HELD = 4;

/**
 * One recording on disk:
 *
 *     about.json                 name, marks, deleted parts
 *     <from>-<until>.jsonl.gz    a chunk: its first line has every value, the others what changed
 *     <from>.jsonl               the chunk that is being written; after a crash, its complete lines are used
 *     events.json.gz             the timeline of an imported recording
 */
export class RecordingFolder {
  readonly dir: string;
  about: About;
  chunks: Chunk[] = [];
  readonly #held = new Map<number, Promise<ChunkLine[]>>();

  private constructor(dir: string, about: About) {
    this.dir = dir;
    this.about = about;
  }

  static create(dir: string, about: About): RecordingFolder {
    mkdirSync(dir, { recursive: true });
    const folder = new RecordingFolder(dir, about);
    folder.saveAbout();
    return folder;
  }

  /**
   * Loads a recording from its folder; `null` if the folder is not a recording. Repairs a recording that ended with a
   * crash of the app.
   */
  static load(dir: string): RecordingFolder | null {
    try {
      const about = About.parse(JSON.parse(readFileSync(join(dir, ABOUT), 'utf8')));
      const folder = new RecordingFolder(dir, about);
      folder.#list();
      folder.#recover();
      return folder.chunks.length === 0 ? null : folder;
    } catch {
      return null;
    }
  }

  get bytes(): number {
    return this.chunks.reduce((sum, chunk) => sum + chunk.bytes, 0);
  }

  get from(): number {
    return this.chunks[0]?.from ?? 0;
  }

  get to(): number {
    return this.chunks.at(-1)?.until ?? 0;
  }

  saveAbout(): void {
    replaceFile(join(this.dir, ABOUT), JSON.stringify(this.about));
  }

  chunkAt(time: number): Chunk | null {
    const chunk = this.chunks.findLast((chunk) => chunk.from <= time);
    return chunk && time <= chunk.until ? chunk : null;
  }

  /** @throws JetlabError `recording-damaged` */
  lines(chunk: Chunk): Promise<ChunkLine[]> {
    const known = this.#held.get(chunk.from);
    if (known) return known;
    const read = this.#read(chunk);
    this.#held.set(chunk.from, read);
    read.catch(() => this.#held.delete(chunk.from));
    for (const from of this.#held.keys()) if (this.#held.size > HELD) this.#held.delete(from);
    return read;
  }

  chunkPath(chunk: Chunk): string {
    return join(this.dir, `${chunk.from}-${chunk.until}.jsonl.gz`);
  }

  openPath(from: number): string {
    return join(this.dir, `${from}.jsonl`);
  }

  addChunk(from: number, until: number, packed: Uint8Array): void {
    const chunk = { from, until, bytes: packed.length };
    replaceFile(this.chunkPath(chunk), packed);
    this.chunks.push(chunk);
  }

  /** Deletes the oldest chunk. */
  dropOldest(): void {
    const chunk = this.chunks.shift();
    if (!chunk) return;
    rmSync(this.chunkPath(chunk), { force: true });
    this.#held.delete(chunk.from);
    const bytes = (this.about.dropped?.bytes ?? 0) + chunk.bytes;
    this.about = { ...this.about, dropped: { before: chunk.until, bytes } };
    this.saveAbout();
  }

  saveEvents(events: readonly TimelineEvent[]): void {
    writeFileSync(join(this.dir, EVENTS), gzipSync(JSON.stringify(events)));
  }

  /**
   * Reads the events of an imported recording. Returns `null` if there is no events file, as in a recording of this
   * workspace, whose events are in the workspace's timeline.
   *
   * @throws JetlabError `recording-events-damaged`
   */
  readEvents(): TimelineEvent[] | null {
    const path = join(this.dir, EVENTS);
    if (!existsSync(path)) return null;
    try {
      const text = gunzipSync(readFileSync(path), { maxOutputLength: MAX_UNPACKED }).toString();
      return z.array(TimelineEvent).parse(JSON.parse(text));
    } catch (cause) {
      throw recordingError('recording-events-damaged', { name: this.about.name }, { cause });
    }
  }

  remove(): void {
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 3 });
  }

  async #read(chunk: Chunk): Promise<ChunkLine[]> {
    try {
      const packed = await readFile(this.chunkPath(chunk));
      const text = await promisify(gunzip)(packed, { maxOutputLength: MAX_UNPACKED });
      return parseLines(text.toString(), 'strict');
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      throw recordingError('recording-damaged', { name: this.about.name, reason }, { cause });
    }
  }

  #list(): void {
    this.chunks = readdirSync(this.dir)
      .flatMap((name) => {
        const [, from, until] = CLOSED.exec(name) ?? [];
        const path = join(this.dir, name);
        return from && until ? [{ from: Number(from), until: Number(until), bytes: statSync(path).size }] : [];
      })
      .toSorted((a, b) => a.from - b.from);
  }

  /** Closes the unfinished chunk after its last complete line. */
  #recover(): void {
    for (const name of readdirSync(this.dir)) {
      const [, from] = OPEN.exec(name) ?? [];
      const isNew = from !== undefined && !this.chunks.some((chunk) => chunk.from === Number(from));
      const lines = isNew ? parseLines(readFileSync(join(this.dir, name), 'utf8'), 'tolerant') : [];
      const last = lines.at(-1);
      if (last && from) {
        const text = lines.map((line) => `${JSON.stringify(line)}\n`).join('');
        this.addChunk(Number(from), Math.max(Number(from), Math.ceil(last.t)), gzipSync(text));
      }
      if (from !== undefined || name.endsWith('.new')) rmSync(join(this.dir, name), { force: true });
    }
    this.chunks.sort((a, b) => a.from - b.from);
    if (this.about.state !== 'recording') return;
    this.about = { ...this.about, state: 'cut' };
    this.saveAbout();
  }
}
