import { isDeepStrictEqual } from 'node:util';
import type { Actor } from '#broker/cluster/lab/model/node.ts';
import { mapNodeNames } from '#broker/cluster/member/model/map-node-names.ts';
import type { PlaygroundState } from '#features/consumer/model/playground.ts';
import type { Host } from '#features/contracts.ts';
import type { LiveSourceState } from '#features/message/model/live.ts';
import { Cell } from '#platform/rpc/cell.ts';
import type { AnsweredCall } from '#platform/rpc/create-host.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { lesson } from '../../contract/lesson.ts';
import { teachingError } from '../../model/errors.ts';
import type { LessonFile } from '../../model/lesson/lesson-file.ts';
import { type LessonProfile, type LessonRun, type LessonSummary } from '../../model/lesson/lesson.ts';
import { withoutPrograms } from '../../model/lesson/without-programs.ts';
import type { CourseStore } from '../course-store.ts';
import type { LearnerStore } from './learner-store.ts';
import { Learners } from './learners.ts';
import { lessonFiles } from './lesson-files.ts';
import { OpenLesson } from './open/open-lesson.ts';
import { putBackLeftover, putBackNow } from './open/put-back-leftover.ts';
import { requireFree, valueNow } from './require-free.ts';
import { classSheet } from './sheet/class-sheet.ts';
import { learnersIn, progressFile } from './sheet/progress-file.ts';
import { summariesOf } from './summaries.ts';

export interface LessonServiceOptions {
  dirs: { course: string; workspace: string };
  store: LearnerStore;
  /** The host for this actor. A lesson uses the same commands as a screen. */
  hostFor(actor: Actor): Host;
  /**
   * `listening` returns the subscriptions of the live message views in all windows. `byHand` returns the consumers from
   * which a user is receiving messages by hand.
   */
  listening(): LiveSourceState[];
  byHand(): PlaygroundState[];
  canRunSamples(): boolean;
}

/** Lists the lessons, manages the learner profiles, and runs the lesson that is open. */
export class LessonService {
  readonly served: Served<typeof lesson>;
  readonly #options: LessonServiceOptions;
  readonly #files: CourseStore<LessonFile>;
  readonly #learners: Learners;
  readonly #list: Cell<LessonSummary[]>;
  readonly #profiles: Cell<{ current: string; profiles: LessonProfile[] }>;
  readonly #run = new Cell<LessonRun | null>(null);
  #open: OpenLesson | null = null;
  #isOpening = false;
  #isClosed = false;
  #stopLeftover: () => void = () => undefined;

  constructor(options: LessonServiceOptions) {
    this.#options = options;
    this.#files = lessonFiles(options.dirs);
    this.#learners = new Learners(options.store);
    this.#list = new Cell<LessonSummary[]>([], { onWatched: this.#files.follow(() => this.#notify()) });
    this.#profiles = new Cell({ current: this.#learners.current.id, profiles: this.#learners.all });
    this.served = this.#serve();
  }

  /**
   * Call this when the host is ready. Once the lab is ready too, deletes what an unfinished lesson of an earlier host
   * has left behind.
   */
  begin(): void {
    this.#removeLeftover(null);
  }

  get isOpen(): boolean {
    return this.#open !== null || this.#isOpening;
  }

  /** Passes the result of a command, from any client, to the open lesson. */
  onCall(call: AnsweredCall): void {
    this.#open?.onCall(call);
  }

  /**
   * Ends the lesson at its current step because the lab is stopping. The next start deletes what the lesson created.
   */
  async labStops(): Promise<void> {
    this.#stopLeftover();
    const open = this.#open;
    this.#open = null;
    this.#run.set(null);
    await open?.close();
    this.#removeLeftover(valueNow(this.#options.hostFor('app'), 'lab.snapshot').startedAt);
  }

  [Symbol.dispose](): void {
    this.#isClosed = true;
    this.#files[Symbol.dispose]();
    this.#stopLeftover();
  }

  #serve(): Served<typeof lesson> {
    return serve(lesson, {
      'lesson.list': () => this.#files.whenLoaded(this.#list),
      'lesson.run': () => this.#run,
      'lesson.profiles': () => this.#profiles,
      'lesson.start': async ({ id, from }) => done(await this.#start(id, from)),
      'lesson.next': async () => done(await this.#opened().next()),
      'lesson.goTo': async ({ step }) => done(await this.#opened().goTo(step)),
      'lesson.repeat': async ({ step }) => done(await this.#opened().repeat(step)),
      'lesson.answer': ({ step, value }) => done(this.#opened().answer(step, value)),
      'lesson.doForMe': async ({ step }) => done(await this.#opened().doForMe(step)),
      'lesson.leave': async () => done(await this.#leave()),
      'lesson.createProfile': ({ name }) => this.#changed(() => this.#learners.create(name)),
      'lesson.selectProfile': ({ id }) => this.#changed(() => this.#learners.select(id)),
      'lesson.renameProfile': ({ id, name }) => this.#changed(() => this.#learners.rename(id, name)),
      'lesson.removeProfile': ({ id, confirm }) => this.#changed(() => this.#learners.remove(id, confirm)),
      'lesson.import': async ({ text, replace }) => {
        const answer = await this.#files.keep(text, replace);
        this.#notify();
        return answer;
      },
      'lesson.export': async ({ id }) => {
        const { name, from } = await this.#files.find(id);
        return { file: name, text: this.#files.read(name, from) };
      },
      'lesson.remove': ({ file }) => this.#changed(() => this.#files.remove(file)),
      'lesson.progress': () => {
        const { current } = this.#learners;
        return progressFile(current, this.#learners.records(current.id), Date.now());
      },
      'lesson.sheet': async ({ format, files }) => {
        await this.#files.load();
        const lessons = this.#files.list().flatMap(({ file }) => file ?? []);
        const own = () => this.#learners.all.map(({ id, name }) => ({ name, records: this.#learners.records(id) }));
        const learners = files.length > 0 ? learnersIn(files) : own();
        return classSheet(lessons, learners, format, new Date());
      },
    });
  }

  async #start(id: string, from: 'beginning' | 'where-left'): Promise<void> {
    const { file } = await this.#files.find(id);
    const { store } = this.#options;
    if (this.#open) throw teachingError('lesson-open', { title: this.#open.title });
    if (this.#isOpening || store.open) throw teachingError('lesson-open', { title: store.open?.title ?? file.title });
    this.#isOpening = true;
    try {
      const sources = this.#sources();
      await requireFree(file, sources.host);
      const { streams, buckets, mappings, design } = file.changes;
      const lab = valueNow(sources.host, 'lab.snapshot');
      const nodes = lab.nodes.length;
      store.open = { lesson: id, title: file.title, streams, buckets, mappings, design, nodes, down: [] };
      const profile = this.#learners.current;
      const record = this.#learners.records(profile.id).get(id) ?? null;
      this.#open = new OpenLesson({
        sources,
        file: mapNodeNames(this.#options.canRunSamples() ? file : withoutPrograms(file), lab),
        nodes,
        profile,
        record:
          from === 'beginning' && record ? { ...record, step: null, answers: {}, values: {}, doneBy: {} } : record,
        onChange: (run) => {
          // Publish the view only if it has changed. It is rebuilt four times per second, and is usually the same.
          if (!isDeepStrictEqual(run, this.#run.value)) this.#run.set(run);
        },
        keep: (kept) => this.#changed(() => this.#learners.keep(profile.id, id, kept)),
      });
    } finally {
      this.#isOpening = false;
    }
  }

  async #leave(): Promise<void> {
    const open = this.#open;
    const left = this.#options.store.open;
    if (open === null && left !== null) await putBackNow(left, this.#sources(), new AbortController().signal);
    else await this.#opened().leave();
    if (this.#open !== open) return;
    this.#open = null;
    this.#options.store.open = null;
    await open?.close();
    this.#run.set(null);
    this.#notify();
  }

  #removeLeftover(after: number | null): void {
    const { store } = this.#options;
    const { open } = store;
    this.#stopLeftover();
    if (open === null || this.#isClosed) return;
    const onDone = (): void => {
      // Clears the record of the open lesson, unless another lesson has been opened meanwhile.
      if (this.#open === null) store.open = null;
    };
    this.#stopLeftover = putBackLeftover(open, this.#sources(), { onDone, after });
  }

  /** @throws JetlabError `lesson-not-open` */
  #opened(): OpenLesson {
    if (this.#open === null) throw teachingError('lesson-not-open', {});
    return this.#open;
  }

  /** A lesson calls under its own name, so that its actions are not put down to the learner. */
  #sources() {
    return { host: this.#options.hostFor('lesson'), listening: this.#options.listening, byHand: this.#options.byHand };
  }

  /** Runs a change, and then publishes the updated lists of lessons and learners. */
  #changed<T>(change: () => T): T extends void ? null : T {
    const answer = change();
    this.#notify();
    return (answer ?? null) as never;
  }

  #notify(): void {
    if (this.#list.isWatched)
      this.#list.set(summariesOf(this.#files.list(), this.#learners.records(this.#learners.current.id)));
    this.#profiles.set({ current: this.#learners.current.id, profiles: this.#learners.all });
  }
}

function done(_: void): null {
  return null;
}
