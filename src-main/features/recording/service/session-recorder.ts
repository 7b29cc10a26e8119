import { closeSync, openSync, rmSync, writeSync } from 'node:fs';
import { promisify } from 'node:util';
import { gzip, gzipSync } from 'node:zlib';
import { setTimeoutInTurn, type TurnTimer } from '#basics/node/wait/turns.ts';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import type { Urgency } from '#platform/rpc/serve.ts';
import { deltaOf, type Delta } from '../model/delta.ts';
import { applyFrame, type Frame, type RecordedValues } from '../model/frames.ts';
import type { RecordingBounds } from './bounds.ts';
import { writeLine, type ChunkLine } from './lines.ts';
import type { RecordingFolder } from './recording-folder.ts';

/** The delay before a frame is written: `FACT_MS` after a change of state, `MEASURE_MS` if only figures changed. */
const FACT_MS = 15;
const MEASURE_MS = 500;

/**
 * Writes one recording while the lab is running. It collects the newest value of each changed topic, and after 15 ms
 * (500 ms if only figures changed) appends them to the open chunk on disk as one frame. After a minute or 1 MB, the
 * chunk is compressed and closed. When the recording reaches its limit, its oldest chunks are deleted.
 */
export class SessionRecorder {
  readonly folder: RecordingFolder;
  readonly #bounds: RecordingBounds;
  readonly #onChunk: () => void;
  readonly #changed = new Map<string, unknown>();
  /** The last written values, as JSON copies, because other code may change the original objects. */
  #values: RecordedValues = new Map();
  #lines: ChunkLine[] = [];
  #logs: LogLine[] = [];
  #lostLogs = 0;
  #open: { from: number; file: number; bytes: number } | null = null;
  #due: { timer: TurnTimer; at: number } | null = null;
  /** When the recording was last read. Later frames get a later time, so that a moment stays as it was read. */
  #readAt = 0;
  #closing: Promise<void> = Promise.resolve();
  #packing: ChunkLine[] = [];
  trouble: string | null = null;

  /**
   * @param options.onChunk called when the first chunk was opened, when a chunk was closed, and when a failed write has
   * ended the recording
   */
  constructor(options: { folder: RecordingFolder; bounds: RecordingBounds; onChunk(): void }) {
    this.folder = options.folder;
    this.#bounds = options.bounds;
    this.#onChunk = options.onChunk;
  }

  /** Call it when a recorded topic has a new value. */
  changed(name: string, value: unknown, urgency: Urgency): void {
    if (this.trouble !== null) return;
    this.#changed.set(name, value);
    this.#writeWithin(urgency === 'now' ? FACT_MS : MEASURE_MS);
  }

  logged(lines: readonly LogLine[], dropped: number): void {
    if (this.trouble !== null) return;
    const freeLines = Math.max(0, this.#bounds.logLines - this.#logs.length);
    this.#lostLogs += dropped + Math.max(0, lines.length - freeLines);
    const max = this.#bounds.logLetters;
    for (const line of lines.slice(Math.max(0, lines.length - freeLines))) {
      this.#logs.push(line.text.length > max ? { ...line, text: `${line.text.slice(0, max)}…` } : line);
    }
    this.#writeWithin(MEASURE_MS);
  }

  /**
   * Returns all lines of the chunk that contains `time`, if that is the open chunk or the one being compressed;
   * otherwise `null`.
   */
  linesAt(time: number): { from: number; until: number; isOpen: boolean; lines: ChunkLine[] } | null {
    this.#readAt = Date.now();
    const [first] = this.#lines;
    if (first && time >= first.t) return { from: first.t, until: Date.now(), isOpen: true, lines: this.#lines };
    const [packing] = this.#packing;
    if (packing && first && time >= packing.t && time < first.t) {
      return { from: packing.t, until: first.t, isOpen: false, lines: this.#packing };
    }
    return null;
  }

  /** The start time of the recording; `null` until its first frame is written. */
  get from(): number | null {
    return this.folder.chunks[0]?.from ?? this.#packing[0]?.t ?? this.#lines[0]?.t ?? null;
  }

  get openBytes(): number {
    return this.#open?.bytes ?? 0;
  }

  /** Writes the pending changes, and returns a gzipped copy of the open chunk; `null` if it is empty. */
  async packed(): Promise<{ from: number; until: number; packed: Uint8Array } | null> {
    this.#write();
    await this.#closing;
    const [first] = this.#lines;
    const last = this.#lines.at(-1);
    if (!first || !last) return null;
    const text = this.#lines.map(writeLine).join('');
    return { from: first.t, until: Math.max(last.t, Date.now()), packed: await promisify(gzip)(text) };
  }

  /** Writes the pending changes, waits for any running compression, and closes the open chunk. */
  async end(): Promise<void> {
    this.#write();
    await this.#closing;
    this.#stopTimer();
    const open = this.#open;
    if (!open) return;
    this.#guard(() => {
      closeSync(open.file);
      const until = Math.max(this.#lines.at(-1)?.t ?? open.from, Date.now());
      this.folder.addChunk(open.from, until, gzipSync(this.#lines.map(writeLine).join('')));
      rmSync(this.folder.openPath(open.from), { force: true });
    });
    this.#open = null;
    this.#lines = [];
  }

  #writeWithin(ms: number): void {
    const at = performance.now() + ms;
    if (this.#due && this.#due.at <= at) return;
    this.#stopTimer();
    this.#due = { at, timer: setTimeoutInTurn(() => this.#write(), ms) };
  }

  #stopTimer(): void {
    this.#due?.timer.cancel();
    this.#due = null;
  }

  #write(): void {
    // A frame gets the time at which it was due. Otherwise a busy host would record a change long after its event.
    const lateMs = Math.max(0, Math.floor(performance.now() - (this.#due?.at ?? Infinity)));
    this.#stopTimer();
    if (this.trouble !== null || (this.#changed.size === 0 && this.#logs.length === 0)) return;
    const t = Math.max(Date.now() - lateMs, this.#readAt + 1, this.#lines.at(-1)?.t ?? 0);
    const open = this.#open;
    const isFull = open && (t - open.from >= this.#bounds.chunkMs || open.bytes >= this.#bounds.chunkBytes);
    this.#guard(() => {
      const frame = this.#frame(t, open === null || isFull === true);
      if (frame === null) return;
      if (isFull) this.#closeChunk(t);
      this.#append(frame);
      if (open === null) this.#onChunk();
    });
  }

  /**
   * Builds the next frame: the changes since the last frame, or every value if `isWhole`. Returns `null` if nothing
   * changed.
   */
  #frame(t: number, isWhole: boolean): ChunkLine | null {
    const frame: Frame = { t };
    const deltas: [string, Delta][] = [];
    const whole = new Map(this.#values);
    for (const [name, value] of this.#changed) {
      const delta = whole.has(name) ? deltaOf(whole.get(name), value) : (['=', value] as Delta);
      if (delta !== null) deltas.push([name, delta]);
      whole.set(name, value);
    }
    this.#changed.clear();
    const line: ChunkLine = frame;
    if (isWhole) line.k = Object.fromEntries(whole);
    else if (deltas.length > 0) line.d = Object.fromEntries(deltas);
    else if (this.#logs.length === 0) return null;
    if (this.#logs.length > 0) line.l = this.#logs;
    if (this.#lostLogs > 0) line.lost = this.#lostLogs;
    this.#logs = [];
    this.#lostLogs = 0;
    return line;
  }

  #append(line: ChunkLine): void {
    const text = writeLine(line);
    const kept = JSON.parse(text) as ChunkLine;
    this.#open ??= { from: line.t, file: openSync(this.folder.openPath(line.t), 'a', 0o600), bytes: 0 };
    writeSync(this.#open.file, text);
    this.#open.bytes += Buffer.byteLength(text);
    this.#values = applyFrame(this.#values, kept);
    this.#lines.push(kept);
  }

  #closeChunk(until: number): void {
    const open = this.#open;
    if (!open) return;
    closeSync(open.file);
    const lines = this.#lines;
    this.#open = null;
    this.#lines = [];
    this.#packing = lines;
    this.#closing = this.#closing
      .then(() => promisify(gzip)(lines.map(writeLine).join('')))
      .then((packed) => {
        this.folder.addChunk(open.from, until, packed);
        rmSync(this.folder.openPath(open.from), { force: true });
        this.#dropBeyondBounds(until);
      })
      .catch((error: unknown) => this.#fail(error))
      .finally(() => {
        if (this.#packing === lines) this.#packing = [];
        this.#onChunk();
      });
  }

  #dropBeyondBounds(now: number): void {
    const { sessionBytes, sessionMs } = this.#bounds;
    const isOver = (): boolean => {
      const [oldest] = this.folder.chunks;
      if (!oldest || this.folder.chunks.length < 2) return false;
      return this.folder.bytes > sessionBytes || oldest.until < now - sessionMs;
    };
    while (isOver()) this.folder.dropOldest();
  }

  /** Runs a write, and ends the recording if it fails. A full disk must never stop the lab. */
  #guard(run: () => void): void {
    try {
      run();
    } catch (error) {
      this.#fail(error);
      this.#onChunk();
    }
  }

  #fail(error: unknown): void {
    this.trouble = error instanceof Error ? error.message : String(error);
    this.#changed.clear();
    this.#stopTimer();
  }
}
