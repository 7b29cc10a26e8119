import type { JetlabError } from '#basics/errors/errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import { teachingError } from '../../model/errors.ts';
import { beatsOf, type Beat, type LectureFile, type Scene } from '../../model/lecture/lecture-file.ts';
import type { LectureRun } from '../../model/lecture/lecture.ts';
import type { Value } from '../../model/lesson/reading.ts';
import type { FactSources } from '../lesson/facts/lab-facts.ts';
import { BorrowedLab } from './borrowed-lab.ts';
import { ScenePlayer } from './scene-player.ts';
import type { SceneTime, SceneTimes } from './scene-times.ts';
import { viewOf, type LectureState } from './view.ts';

const TICK_MS = 250;

export interface OpenLectureParts {
  sources: FactSources;
  file: LectureFile;
  /** The only scene to play; `null` plays all. */
  only: string | null;
  isTrial: boolean;
  times: SceneTimes;
  onChange(run: LectureRun): void;
}

/**
 * Plays the open lecture. Each press of the clicker advances one step. A scene always begins with the same lab state,
 * however it was reached.
 *
 * A scene is `preparing`, then `ready`, and `acting` while its action runs. If the presenter starts the action while
 * the scene is still preparing, the action begins as soon as the lab is ready. After the last scene the lecture is
 * `restoring`, and then `over`.
 */
export class OpenLecture {
  readonly #parts: OpenLectureParts;
  readonly #state: LectureState;
  readonly #borrowed: BorrowedLab;
  readonly #values = new Map<string, Value>();
  readonly #timer: NodeJS.Timeout;
  /** Cancels the restoring of the lab, and stops the updates of the view. It is aborted only when the lab stops. */
  readonly #over = new AbortController();
  #left = new AbortController();
  #player: ScenePlayer | null = null;
  #working: Promise<void> = Promise.resolve();
  /** How long it took to prepare the lab for the current scene. */
  #begunMs = 0;

  constructor(parts: OpenLectureParts) {
    this.#parts = parts;
    const { file, only, isTrial } = parts;
    const first = only === null ? 0 : file.scenes.findIndex(({ id }) => id === only);
    if (first < 0) throw teachingError('lecture-scene-unknown', { scene: only ?? '' });
    this.#borrowed = new BorrowedLab(parts.sources.host);
    this.#state = {
      file,
      isTrial,
      startedAt: Date.now(),
      last: only === null ? file.scenes.length - 1 : first,
      index: first,
      at: 'preparing',
      beat: 'show',
      round: 0,
      actedAt: null,
      isActed: false,
      failure: null,
      spotlight: null,
      values: this.#values,
    };
    this.#timer = setInterval(() => this.#tick(), TICK_MS);
    this.#enter(first);
  }

  get title(): string {
    return this.#state.file.title;
  }

  /** Whether the lab is restarting because a scene needs another state or size. */
  get changesLab(): boolean {
    return this.#borrowed.isChanging;
  }

  onCall(call: AnsweredCall): void {
    this.#player?.onCall(call);
  }

  /** @throws JetlabError `lecture-busy` */
  next(): void {
    const { at, beat, index, last } = this.#state;
    const { reason } = this.#view().next;
    if (reason !== null) throw teachingError('lecture-busy', { reason });
    if (at === 'failed') return this.#enter(index);
    const beats = beatsOf(this.#scene);
    const next = beats[beats.indexOf(beat) + 1];
    if (next !== undefined) this.#go(next);
    else if (index < last) this.#enter(index + 1);
    else this.#working = this.#restore().catch(() => undefined);
  }

  /**
   * Goes back to the beginning of the current scene. If the lecture is already there, goes to the beginning of the
   * previous scene.
   */
  back(): void {
    const { at, beat, index } = this.#state;
    this.#requireOpen();
    const isAtBeginning = beat === 'show' && at !== 'failed';
    this.#enter(isAtBeginning ? Math.max(0, index - 1) : index);
  }

  /** @throws JetlabError `lecture-scene-unknown`, `lecture-busy` */
  goTo(scene: string): void {
    const index = this.#state.file.scenes.findIndex(({ id }) => id === scene);
    if (index < 0) throw teachingError('lecture-scene-unknown', { scene });
    this.#requireOpen();
    this.#enter(index);
  }

  /**
   * Restores the lab, and resolves when that is done.
   *
   * @throws JetlabError the error of the cleanup step that failed
   */
  async end(): Promise<void> {
    this.#left.abort(notOpen());
    await this.#working;
    if (this.#state.at !== 'over') await this.#restore();
  }

  /** Stops all work, without deleting what the lecture has created. */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#left.abort(notOpen());
    this.#over.abort(notOpen());
    await this.#working;
    await this.#player?.close();
  }

  get #scene(): Scene {
    return this.#state.file.scenes[this.#state.index]!;
  }

  #requireOpen(): void {
    if (this.#state.at === 'restoring' || this.#state.at === 'over') {
      throw teachingError('lecture-busy', { reason: 'the lecture is over' });
    }
  }

  /** Leaves the current scene, even in the middle of its action, and begins the scene at `index`. */
  #enter(index: number): void {
    this.#left.abort(notOpen());
    const left = new AbortController();
    this.#left = left;
    const { round } = this.#state;
    Object.assign(this.#state, {
      index,
      at: 'preparing',
      beat: 'show',
      round: round + 1,
      actedAt: null,
      isActed: false,
      failure: null,
      spotlight: null,
    } satisfies Partial<LectureState>);
    this.#working = this.#working.then(() => this.#prepare(left.signal)).catch(() => undefined);
    this.#tick();
  }

  async #prepare(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    const startedAt = performance.now();
    await this.#player?.close();
    const { sources, file: lecture } = this.#parts;
    const player = new ScenePlayer(
      {
        sources,
        lecture,
        scene: this.#scene,
        borrowed: this.#borrowed,
        values: this.#values,
        onChange: () => this.#tick(),
      },
      signal,
    );
    this.#player = player;
    try {
      await player.begin();
    } catch (error) {
      if (signal.aborted) return;
      this.#state.at = 'failed';
      this.#state.failure = toErrorData(error, 'lecture');
      return this.#tick();
    }
    if (signal.aborted) return;
    const begin = performance.now() - startedAt;
    this.#begunMs = begin;
    this.#state.at = 'ready';
    if (this.#scene.act === undefined) this.#parts.times.add(lecture, this.#scene, { begin, act: 0 });
    if (this.#state.beat === 'act') await this.#act(player, signal);
    else this.#tick();
  }

  #go(beat: Beat): void {
    this.#state.beat = beat;
    const { signal } = this.#left;
    if (beat === 'act' && this.#state.at === 'ready' && this.#player) {
      this.#working = this.#act(this.#player, signal);
    }
    this.#tick();
  }

  /**
   * Runs the scene's action. Never rejects: the lecture continues, and shows values that could not be measured as
   * unknown.
   */
  async #act(player: ScenePlayer, signal: AbortSignal): Promise<void> {
    const { file, isTrial } = this.#state;
    const scene = this.#scene;
    const startedAt = performance.now();
    Object.assign(this.#state, { at: 'acting', actedAt: Date.now() });
    this.#tick();
    if (!isTrial) this.#mark(scene.title);
    try {
      await player.act();
      if (signal.aborted) return;
      const time: SceneTime = { begin: this.#begunMs, act: performance.now() - startedAt };
      this.#parts.times.add(file, scene, time);
    } catch (error) {
      if (signal.aborted) return;
      this.#state.failure = toErrorData(error, 'lecture');
    }
    Object.assign(this.#state, { at: 'ready', isActed: true });
    this.#tick();
  }

  /** Adds a named mark to the running recording, so that the user can later jump to each scene of the lecture. */
  #mark(name: string): void {
    void this.#parts.sources.host
      .call('recording.mark', { recording: null, at: Date.now(), name })
      .catch(() => undefined);
  }

  async #restore(): Promise<void> {
    this.#state.at = 'restoring';
    this.#state.failure = null;
    this.#tick();
    try {
      await this.#player?.restore(this.#over.signal);
      this.#state.at = 'over';
    } catch (error) {
      this.#state.at = 'failed';
      this.#state.failure = toErrorData(error, 'lecture');
      throw error;
    } finally {
      this.#tick();
    }
  }

  #view(): LectureRun {
    return viewOf(this.#state, this.#player, this.#parts.times);
  }

  #tick(): void {
    if (!this.#over.signal.aborted) this.#parts.onChange(this.#view());
  }
}

function notOpen(): JetlabError {
  return teachingError('lecture-not-open', {});
}
