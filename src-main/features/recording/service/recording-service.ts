import { randomUUID } from 'node:crypto';
import { basename } from 'node:path';
import { JetlabError } from '#basics/errors/errors.ts';
import { forEachInTurns } from '#basics/node/wait/turns.ts';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import type { LogLine } from '#broker/cluster/lab/model/node.ts';
import { RECORDED_TOPICS } from '#features/contract-names.ts';
import type { RecordedTopic } from '#features/contracts.ts';
import type { TimelineEvent } from '#features/event/model/event.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type ItemSource, type Served, type ValueSource } from '#platform/rpc/serve.ts';
import { recording as recordingPart } from '../contract.ts';
import { recordingError } from '../model/errors.ts';
import { FrameCursor } from '../model/frames.ts';
import type { Recording } from '../model/recording.ts';
import { DEFAULT_BOUNDS, type RecordingBounds } from './bounds.ts';
import { readAny } from './describe-replay.ts';
import { logWindow } from './log-window.ts';
import { markOf, withMark } from './marks.ts';
import type { RecordingFolder } from './recording-folder.ts';
import { RecordingStore, type Stretch } from './recording-store.ts';
import { readBounded, type ReplayContent } from './replay-file.ts';
import type { Reports } from './reports.ts';
import { packRecording, saveFile } from './save-replay.ts';
import { ReplayUploads } from './uploads.ts';

export interface RecordingOptions {
  dir: string;
  /** The workspace folder. Like the user's home folder, it is removed from the paths in a saved file. */
  workspace: string;
  version: string;
  /** Events from this workspace's timeline, oldest first. */
  events(range: { from: number; to: number }): TimelineEvent[];
  bounds?: Partial<RecordingBounds>;
}

export interface RecordedLab {
  source(name: RecordedTopic): ValueSource<unknown>;
  /** The log lines of every node. */
  logs: ItemSource<LogLine>;
}

/**
 * Records every session of the lab, and reads the recordings. A session begins when the phase in `lab.snapshot` is no
 * longer `off`, and ends when it is `off` again. In between, a `SessionRecorder` receives the values of the recorded
 * topics and the nodes' log lines.
 */
export class RecordingService {
  readonly served: Served<typeof recordingPart>;
  readonly #options: RecordingOptions;
  readonly #store: RecordingStore;
  readonly #list: Cell<Recording[]>;
  readonly #uploads = new ReplayUploads();
  readonly #stops: (() => void)[] = [];
  #stopTaps: (() => void)[] = [];
  #ending: Promise<void> = Promise.resolve();
  #isClosed = false;
  #reports: (Reports & { textOf(runId: string): string }) | null = null;

  constructor(options: RecordingOptions) {
    this.#options = options;
    this.#store = new RecordingStore({
      dir: options.dir,
      bounds: { ...DEFAULT_BOUNDS, ...options.bounds },
      onChange: () => this.#notify(),
    });
    this.#list = new Cell<Recording[]>(this.#store.list, { onWatched: (isWatched) => isWatched && this.#notify() });
    this.served = this.#serve();
  }

  /**
   * Registers the reader for experiment reports.
   *
   * @param textOf returns the report of a run of this workspace
   */
  readReportsWith(reports: Reports, textOf: (runId: string) => string): void {
    this.#reports = { ...reports, textOf };
  }

  /** Records this lab from now on. Call it once. */
  record(lab: RecordedLab): void {
    const phaseOf = (value: unknown) => (value as LabSnapshot).phase;
    this.#stops.push(subscribe(lab.source('lab.snapshot'), (value) => this.#labIs(phaseOf(value), lab)));
  }

  /** Ends the running recording, and resolves when its files are complete. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    for (const stop of this.#stops) stop();
    this.#end();
    await this.#ending;
  }

  #labIs(phase: LabSnapshot['phase'], lab: RecordedLab): void {
    if (this.#isClosed) return;
    if (phase === 'off') this.#end();
    else if (this.#store.recorder === null) this.#begin(lab);
  }

  #begin({ source, logs }: RecordedLab): void {
    const now = new Date();
    const recorder = this.#store.begin({
      id: `s-${now.getTime().toString(36)}-${randomUUID().slice(0, 6)}`,
      name: `Session of ${now.toISOString().slice(0, 16).replace('T', ' ')} UTC`,
      origin: 'live',
      state: 'recording',
      kept: false,
      marks: [],
      dropped: null,
    });
    for (const name of RECORDED_TOPICS) {
      const take = (value: unknown, urgency: 'now' | 'measure') =>
        recorder.changed(name, this.#reports?.shortened(name, value) ?? value, urgency);
      this.#stopTaps.push(subscribe(source(name), take));
    }
    const newest = new Map<string, number>();
    this.#stopTaps.push(
      logs.subscribe(({ items, dropped }, restarted) => {
        if (restarted) newest.clear();
        const fresh = items.filter((line) => line.at >= now.getTime() && line.seq > (newest.get(line.node) ?? -1));
        for (const line of fresh) newest.set(line.node, line.seq);
        if (fresh.length > 0 || dropped > 0) recorder.logged(fresh, dropped);
      }),
    );
    this.#store.prune();
    this.#notify();
  }

  #end(): void {
    for (const stop of this.#stopTaps) stop();
    this.#stopTaps = [];
    if (this.#store.recorder === null) return;
    const before = this.#ending;
    this.#ending = this.#store
      .end()
      .then(() => before)
      .then(() => this.#notify());
  }

  #notify(): void {
    this.#list?.set(this.#store.list, 'measure');
  }

  #serve(): Served<typeof recordingPart> {
    const store = this.#store;
    return serve(recordingPart, {
      'recording.list': () => this.#list,
      'recording.at': async ({ recording, time }) => {
        const folder = store.folderAt(recording, time);
        const stretch = await store.stretchAt(folder, time);
        if (stretch === null) throw recordingError('moment-not-recorded', { time });
        const values = new FrameCursor(stretch.lines).at(time);
        return { recording: folder.about.id, time, values: Object.fromEntries(values) };
      },
      'recording.chunk': async ({ recording, time }) => {
        const stretch = await this.#stretch(recording, time);
        if (stretch === null) return null;
        const { folder, from, until, isOpen, lines } = stretch;
        const frames = lines.flatMap(({ t, k, d }) =>
          k || d ? [{ t, ...(k ? { k } : {}), ...(d ? { d } : {}) }] : [],
        );
        return { recording: folder.about.id, from, until, open: isOpen, frames };
      },
      'recording.log': async ({ recording, ...range }) => {
        const stretch = await this.#stretch(recording, range.until);
        return stretch === null ? { lines: [], dropped: 0 } : logWindow(store, stretch, range);
      },
      'recording.events': ({ recording, limit }) => {
        const folder = store.get(recording);
        const { from, to } = store.describe(folder);
        const events = folder.readEvents() ?? this.#options.events({ from, to });
        return { events: events.slice(-limit), total: events.length };
      },
      'recording.mark': ({ recording, at, name }) => {
        const folder = store.folderAt(recording, at);
        const { mark, marks } = withMark(folder, at, name);
        store.change(folder, { marks });
        return mark;
      },
      'recording.renameMark': ({ recording, mark: id, name }) => {
        const folder = store.get(recording);
        const mark = { ...markOf(folder, id), name };
        store.change(folder, { marks: folder.about.marks.map((item) => (item.id === id ? mark : item)) });
        return mark;
      },
      'recording.removeMark': ({ recording, mark: id }) => {
        const folder = store.get(recording);
        markOf(folder, id);
        store.change(folder, { marks: folder.about.marks.filter((mark) => mark.id !== id) });
      },
      'recording.rename': ({ recording, name }) => store.change(store.get(recording), { name }),
      'recording.keep': ({ recording, kept }) => store.change(store.get(recording), { kept }),
      'recording.remove': ({ recording }) => store.remove(recording),
      'recording.save': async ({ recording, path, replaces }) => {
        const folder = store.get(recording);
        const recorder = store.recorder?.folder === folder ? store.recorder : null;
        const file = await packRecording(folder, { ...this.#options, recorder });
        return { path: await saveFile(file, folder.about.name, path, replaces), bytes: file.length };
      },
      'recording.upload': ({ upload, offset, base64 }) => this.#uploads.add(upload, offset, base64),
      'recording.open': async (input) => {
        if ('upload' in input) return this.#open(this.#uploads.take(input.upload, input.name), input.name);
        return this.#open(await readBounded(input.path), basename(input.path));
      },
      'recording.openRun': ({ runId }) => {
        const reports = this.#reports;
        if (reports === null) throw recordingError('experiment-unknown', { what: `run ${runId}` });
        return this.#add(reports.read(reports.textOf(runId), `The report of run ${runId}`));
      },
    });
  }

  async #stretch(recording: string | null, time: number): Promise<Stretch | null> {
    if (recording !== null) return this.#store.stretchAt(this.#store.get(recording), time);
    try {
      return await this.#store.stretchAt(this.#store.sessionAt(time), time);
    } catch (error) {
      if (error instanceof JetlabError && error.code === 'moment-not-recorded') return null;
      throw error;
    }
  }

  async #open(file: Buffer, name: string): Promise<Recording> {
    return this.#add(await readAny(file, name, this.#reports));
  }

  /** Adds an imported recording. It is kept until the user removes it, because it cannot be recorded again. */
  async #add({ name, origin, dropped, marks, events, chunks }: ReplayContent): Promise<Recording> {
    const folder: RecordingFolder = this.#store.add({
      id: `f-${randomUUID().slice(0, 13)}`,
      name,
      origin: origin === 'live' ? 'imported' : origin,
      // Mark the recording as `cut` until its last chunk is on the disk.
      state: 'cut',
      kept: true,
      marks,
      dropped,
    });
    folder.saveEvents(events);
    await forEachInTurns(chunks, ({ from, until, packed }) => folder.addChunk(from, until, packed));
    return this.#store.change(folder, { state: 'ended' });
  }
}

/**
 * Subscribes to a topic's values. Prefers the source's `tap`, which listens without making the source update more
 * often.
 */
function subscribe(
  source: ValueSource<unknown>,
  take: (value: unknown, urgency: 'now' | 'measure') => void,
): () => void {
  return source.tap?.(take) ?? source.subscribe((value) => take(value, 'measure'));
}
