import { isDeepStrictEqual } from 'node:util';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import type { Host } from '#features/contracts.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import type { TargetStore } from '#platform/workspace/lab-store.ts';
import { lecture as lecturePart } from '../../contract/lecture.ts';
import { teachingError } from '../../model/errors.ts';
import { lectureActions } from '../../model/lecture/check-lecture.ts';
import type { LectureFile } from '../../model/lecture/lecture-file.ts';
import type { LectureRun, LectureSummary } from '../../model/lecture/lecture.ts';
import { nodeStopsOf } from '../../model/lesson/node-stops.ts';
import type { CourseEntry, CourseStore } from '../course-store.ts';
import type { FactSources } from '../lesson/facts/lab-facts.ts';
import { putBackLeftover } from '../lesson/open/put-back-leftover.ts';
import { requireFree, valueNow } from '../lesson/require-free.ts';
import { OPEN_LECTURE_KEY } from '../store-keys.ts';
import { lectureFiles, parseLecture } from './lecture-files.ts';
import { OpenLecture } from './open-lecture.ts';
import { SceneTimes } from './scene-times.ts';
import { tryScenes } from './try-scenes.ts';

interface LectureServiceOptions extends Omit<FactSources, 'host'> {
  dirs: { course: string; workspace: string };
  store: TargetStore;
  hostFor(actor: Actor): Host;
}

/** Lists the lectures, and starts, advances and ends the one that is open. */
export class LectureService {
  readonly served: Served<typeof lecturePart>;
  readonly #options: LectureServiceOptions;
  readonly #files: CourseStore<LectureFile>;
  readonly #times: SceneTimes;
  readonly #list: Cell<LectureSummary[]>;
  readonly #run = new Cell<LectureRun | null>(null);
  #open: OpenLecture | null = null;
  #isOpening = false;
  #stopLeftover: () => void = () => undefined;

  constructor(options: LectureServiceOptions) {
    this.#options = options;
    this.#files = lectureFiles(options.dirs);
    this.#times = new SceneTimes(options.store);
    this.#list = new Cell<LectureSummary[]>([], { onWatched: this.#files.follow(() => this.#notify()) });
    this.served = this.#serve();
  }

  /**
   * Call this when the host is ready. Once the lab is ready too, deletes what a lecture of an earlier host has left
   * behind.
   */
  begin(): void {
    this.#removeLeftover(null);
  }

  get isOpen(): boolean {
    return this.#open !== null || this.#isOpening;
  }

  /** Passes the result of a command, from any client, to the open lecture. */
  onCall(call: AnsweredCall): void {
    this.#open?.onCall(call);
  }

  /** Ends the lecture because the lab is stopping. The next start deletes what the lecture created. */
  async labStops(): Promise<void> {
    if (this.#open === null || this.#open.changesLab) return;
    await this.#close();
    this.#removeLeftover(valueNow(this.#options.hostFor('app'), 'lab.snapshot').startedAt);
  }

  [Symbol.dispose](): void {
    this.#files[Symbol.dispose]();
    this.#stopLeftover();
  }

  #serve(): Served<typeof lecturePart> {
    return serve(lecturePart, {
      'lecture.list': () => this.#files.whenLoaded(this.#list),
      'lecture.run': () => this.#run,
      'lecture.start': (input, { actor }) => this.#start(input, actor),
      'lecture.next': () => this.#opened().next(),
      'lecture.back': () => this.#opened().back(),
      'lecture.goTo': ({ scene }) => this.#opened().goTo(scene),
      'lecture.end': async () => {
        await this.#opened().end();
        await this.#close();
        this.#options.store.write(OPEN_LECTURE_KEY, null);
        this.#notify();
      },
      'lecture.try': (input, { actor }) => tryScenes(this.#options.hostFor(actor), input),
      'lecture.read': async ({ file }) => {
        await this.#files.load();
        const entry = this.#files.list().find(({ name }) => name === file);
        if (entry === undefined) throw teachingError('lecture-unknown', { id: file });
        return { file, text: this.#files.read(file, entry.from) };
      },
      'lecture.check': ({ text }) => parseLecture(text).problems,
      'lecture.save': async ({ text, replace }) => {
        const answer = await this.#files.keep(text, replace);
        this.#notify();
        return answer;
      },
      'lecture.remove': ({ file }) => {
        this.#files.remove(file);
        this.#notify();
      },
    });
  }

  async #start(options: { id: string; scene: string | null; isTrial: boolean }, actor: Actor): Promise<void> {
    const { file } = await this.#files.find(options.id);
    const { store, listening, byHand } = this.#options;
    const host = this.#options.hostFor(actor);
    if (this.#isOpening) throw teachingError('lecture-open', { title: file.title });
    this.#isOpening = true;
    try {
      await requireFree(file, host);
      this.#stopLeftover();
      const { streams, buckets, mappings, design } = file.changes;
      const lab = valueNow(host, 'lab.snapshot');
      const changes = { streams, buckets, mappings, design, nodes: lab.nodes.length };
      store.write(OPEN_LECTURE_KEY, { lesson: file.id, title: file.title, ...changes, down: [] });
      this.#open = new OpenLecture({
        sources: { host, listening, byHand },
        file,
        only: options.scene,
        isTrial: options.isTrial,
        times: this.#times,
        onChange: (run) => {
          // Publish the view only if it has changed. It is rebuilt four times per second, and is usually the same.
          if (!isDeepStrictEqual(run, this.#run.value)) this.#run.set(run);
        },
      });
    } finally {
      this.#isOpening = false;
    }
  }

  async #close(): Promise<void> {
    const open = this.#open;
    this.#open = null;
    await open?.close();
    this.#run.set(null);
  }

  #removeLeftover(after: number | null): void {
    const left = this.#options.store.read(OPEN_LECTURE_KEY);
    this.#stopLeftover();
    if (left === null) return;
    const { listening, byHand } = this.#options;
    const onDone = (): void => {
      if (this.#open === null) this.#options.store.write(OPEN_LECTURE_KEY, null);
    };
    this.#stopLeftover = putBackLeftover(
      left,
      { host: this.#options.hostFor('app'), listening, byHand },
      { onDone, after },
    );
  }

  /** @throws JetlabError `lecture-not-open` */
  #opened(): OpenLecture {
    if (this.#open === null) throw teachingError('lecture-not-open', {});
    return this.#open;
  }

  #notify(): void {
    if (!this.#list.isWatched) return;
    const { readyMade } = valueNow(this.#options.hostFor('app'), 'labState.list');
    const isShipped = (state: string): boolean => readyMade.some(({ id }) => id === state);
    this.#list.set(this.#files.list().map((entry) => this.#summaryOf(entry, isShipped)));
  }

  #summaryOf(
    { name, from, file, problems }: CourseEntry<LectureFile>,
    isShipped: (state: string) => boolean,
  ): LectureSummary {
    const own = { file: name, from, problems };
    if (file === null) return { ...own, ...UNREAD, id: name.replace(/\.yaml$/, ''), title: name };
    const { id, title, summary, scenes, changes } = file;
    const states = [file.state, ...scenes.map(({ state }) => state)].filter((state) => state !== undefined);
    const restartsLab = [file, ...scenes].some(({ state, nodes }) => state !== undefined || nodes !== undefined);
    return {
      ...own,
      id,
      title,
      summary,
      minutes: scenes.reduce((sum, { minutes }) => sum + minutes, 0),
      scenes: scenes.map((scene) => ({
        id: scene.id,
        title: scene.title,
        minutes: scene.minutes,
        ...this.#times.of(file, scene),
      })),
      states: [...new Set(states)].filter((state) => !isShipped(state)),
      stops: restartsLab ? 'all' : nodeStopsOf(lectureActions(file)),
      changes: [changes.cluster ?? [], changes.streams, changes.buckets, changes.mappings, changes.design ?? []].flat(),
    };
  }
}

const UNREAD = { summary: '', minutes: 0, scenes: [], states: [], stops: null, changes: [] };
