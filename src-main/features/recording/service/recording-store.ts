import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { recordingError } from '../model/errors.ts';
import type { Recording } from '../model/recording.ts';
import type { RecordingBounds } from './bounds.ts';
import type { ChunkLine } from './lines.ts';
import { RecordingFolder, type About } from './recording-folder.ts';
import { SessionRecorder } from './session-recorder.ts';

/** One chunk of a recording, decompressed and parsed. `isOpen` means that it is still being written. */
export interface Stretch {
  folder: RecordingFolder;
  from: number;
  until: number;
  isOpen: boolean;
  lines: ChunkLine[];
}

/** The recordings of a workspace, including the running one. */
export class RecordingStore {
  readonly #dir: string;
  readonly #bounds: RecordingBounds;
  readonly #onChange: () => void;
  #folders: RecordingFolder[];
  #recorder: SessionRecorder | null = null;
  /** Recordings whose last chunk is still being written. */
  readonly #ending = new Set<SessionRecorder>();

  /** @param options.onChange called when the list changes */
  constructor(options: { dir: string; bounds: RecordingBounds; onChange(): void }) {
    this.#dir = options.dir;
    this.#bounds = options.bounds;
    this.#onChange = options.onChange;
    this.#folders = namesIn(options.dir).flatMap((name) => RecordingFolder.load(join(options.dir, name)) ?? []);
  }

  /** Newest first. */
  get list(): Recording[] {
    return this.#folders
      .map((folder) => this.describe(folder))
      .filter((item) => item.from > 0)
      .toSorted((a, b) => b.from - a.from);
  }

  get recorder(): SessionRecorder | null {
    return this.#recorder;
  }

  describe(folder: RecordingFolder): Recording {
    const { version: _, ...about } = folder.about;
    const recorder = this.#recorderOf(folder);
    return {
      ...about,
      from: recorder?.from ?? folder.from,
      to: recorder && recorder.trouble === null ? Math.max(folder.to, Date.now()) : folder.to,
      bytes: folder.bytes + (recorder?.openBytes ?? 0),
      trouble: recorder?.trouble ?? null,
    };
  }

  /** @throws JetlabError `recording-unknown` */
  get(id: string): RecordingFolder {
    const folder = this.#folders.find((folder) => folder.about.id === id);
    if (!folder) throw recordingError('recording-unknown', { recording: id });
    return folder;
  }

  /** The recording of this workspace that contains a moment. @throws JetlabError `moment-not-recorded` */
  sessionAt(time: number): RecordingFolder {
    const found = this.#folders.find((folder) => {
      const { origin, from, to } = this.describe(folder);
      return origin === 'live' && from > 0 && from <= time && time <= to;
    });
    if (!found) throw recordingError('moment-not-recorded', { time });
    return found;
  }

  folderAt(recording: string | null, time: number): RecordingFolder {
    return recording === null ? this.sessionAt(time) : this.get(recording);
  }

  /** Returns the unpacked chunk that contains a moment; `null` if there is none. */
  async stretchAt(folder: RecordingFolder, time: number): Promise<Stretch | null> {
    const fresh = this.#recorderOf(folder)?.linesAt(time);
    if (fresh) return { folder, ...fresh };
    const chunk = folder.chunkAt(time);
    return chunk && { folder, from: chunk.from, until: chunk.until, isOpen: false, lines: await folder.lines(chunk) };
  }

  /** Returns the unpacked chunk that precedes the given one; `null` at the beginning of the recording. */
  async stretchBefore(stretch: Stretch): Promise<Stretch | null> {
    const { folder } = stretch;
    const before = folder.chunks.findLast((chunk) => chunk.until <= stretch.from);
    const fresh = this.#recorderOf(folder)?.linesAt(stretch.from - 1);
    if (fresh && fresh.from < stretch.from) return { folder, ...fresh };
    return before
      ? { folder, from: before.from, until: before.until, isOpen: false, lines: await folder.lines(before) }
      : null;
  }

  add(about: Omit<About, 'version'>): RecordingFolder {
    mkdirSync(this.#dir, { recursive: true });
    const folder = RecordingFolder.create(join(this.#dir, about.id), { version: 1, ...about });
    this.#folders.push(folder);
    return folder;
  }

  /** Begins to record. */
  begin(about: Omit<About, 'version'>): SessionRecorder {
    const folder = this.add(about);
    this.#recorder = new SessionRecorder({
      folder,
      bounds: this.#bounds,
      onChunk: () => {
        this.prune();
        this.#onChange();
      },
    });
    return this.#recorder;
  }

  async end(): Promise<void> {
    const recorder = this.#recorder;
    if (!recorder) return;
    this.#recorder = null;
    this.#ending.add(recorder);
    await recorder.end();
    this.#ending.delete(recorder);
    try {
      this.change(recorder.folder, { state: 'ended' });
    } catch {
      // Ignore the error: a failing disk must not keep the lab from stopping. The next start repairs the recording.
    }
    if (recorder.folder.chunks.length === 0) this.remove(recorder.folder.about.id);
  }

  change(folder: RecordingFolder, change: Partial<About>): Recording {
    folder.about = { ...folder.about, ...change };
    folder.saveAbout();
    this.#onChange();
    return this.describe(folder);
  }

  /** @throws JetlabError `recording-unknown`, `recording-under-way` */
  remove(id: string): void {
    const folder = this.get(id);
    if (this.#recorderOf(folder)) throw recordingError('recording-under-way', { name: folder.about.name });
    this.#folders = this.#folders.filter((recordingFolder) => recordingFolder !== folder);
    folder.remove();
    this.#onChange();
  }

  /**
   * Deletes the oldest recordings until the others fit the limit. Never deletes the running one, or one that the user
   * has marked to keep.
   */
  prune(): void {
    const loose = this.#folders
      .filter((folder) => !folder.about.kept && !this.#recorderOf(folder))
      .toSorted((a, b) => a.to - b.to);
    let bytes = this.#folders.reduce((sum, folder) => sum + (folder.about.kept ? 0 : folder.bytes), 0);
    let count = loose.length;
    for (const folder of loose) {
      if (bytes <= this.#bounds.totalBytes && count <= this.#bounds.totalCount) return;
      bytes -= folder.bytes;
      count -= 1;
      this.remove(folder.about.id);
    }
  }

  #recorderOf(folder: RecordingFolder): SessionRecorder | null {
    if (this.#recorder?.folder === folder) return this.#recorder;
    return [...this.#ending].find((recorder) => recorder.folder === folder) ?? null;
  }
}

function namesIn(dir: string): string[] {
  try {
    return readdirSync(dir);
  } catch {
    return [];
  }
}
