import { subjectMatches } from '#basics/subject/subject.ts';
import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import { FeedPace } from '../../model/feed-pace.ts';
import { reportsFailure } from '../../model/reply-error.ts';
import { sourceOf, type FeedSource } from './feed-source.ts';
import type { LabView } from './lab-view.ts';
import type { ProgramUnderTest } from './program-under-test.ts';

export type Consumers = WatchedProgram['consumers'];

const EVERY_MS = 140;
/** How many characters of a reply a note quotes. */
const MAX_QUOTED = 200;

export interface FeedPlan {
  /** The subjects to publish on. In successive messages, a wildcard is replaced by the tokens `a`, `b` and `c`. */
  subjects: readonly string[];
  payload: string | null;
  /** How the messages are sent: as JetStream publishes, or as requests if the program is a service. */
  how: 'jetstream' | 'request';
  /** Whether the programs read from a consumer that requires acks. */
  needsAcks: boolean;
  /**
   * Returns the programs' current consumers, so that `subjects` can change with them. `null` if `subjects` is fixed.
   */
  follows: (() => Consumers) | null;
}

/**
 * Publishes test messages for a program that gets none from elsewhere. It sends them as fast as the program processes
 * them, but at most seven per second.
 */
export class Feed implements Disposable {
  subjects: readonly string[];
  /**
   * The subjects on which Jetlab has stopped sending test messages, because the programs publish there themselves, as
   * in a pipeline.
   */
  readonly laterStages: string[] = [];
  isPaused = false;
  /** Why the latest message was refused. Set only as long as no message has been accepted. */
  refusal: string | null = null;
  /**
   * Maps each subject to the source of its payload, for the report, such as `ORDERS #12`. Subjects that use the user's
   * payload or the default payload have no entry.
   */
  readonly origins = new Map<string, string>();
  /**
   * The payloads of Jetlab's acked messages, in Base64, by stream and sequence. They are kept here because a work-queue
   * stream deletes a message once it is processed.
   */
  readonly payloads = new Map<string, string>();
  /**
   * The start and end of each request that got an error or no answer, after the service had answered an earlier one.
   */
  readonly failed: { from: number; to: number }[] = [];
  readonly #view: LabView;
  readonly #underTest: ProgramUnderTest;
  readonly #plan: FeedPlan;
  readonly #sources = new Map<string, Promise<FeedSource>>();
  readonly #streams: Set<string>;
  readonly #timer: NodeJS.Timeout;
  #sent = 0;
  #taken = 0;

  constructor(view: LabView, underTest: ProgramUnderTest, plan: FeedPlan) {
    this.#view = view;
    this.#underTest = underTest;
    this.#plan = plan;
    this.subjects = plan.subjects;
    this.#streams = new Set(plan.follows?.().map(({ stream }) => stream));
    const pace = new FeedPace(this.#done());
    this.#timer = setInterval(() => {
      this.#follow();
      const now = performance.now();
      pace.observe(this.#done(), now);
      if (!this.isPaused && !underTest.isJob && pace.take(now)) void this.send();
    }, EVERY_MS);
  }

  /** Sends one message, on the next of `subjects`. Never rejects, because failures are expected during a fault. */
  async send(): Promise<void> {
    const index = this.#sent++;
    const from = Date.now();
    try {
      const source = await this.#sourceOf(this.subjects[index % this.subjects.length] ?? '');
      const { subject, headers, body: bytes } = source.make(index);
      const body = bytes.toString('base64');
      const draft = { ...EMPTY_DRAFT, subject, headers, body, encoding: 'base64', how: this.#plan.how } as const;
      const result = await this.#view.host.call('publish.send', { ...draft, isKept: false });
      if (result.at === 'acked') this.payloads.set(`${result.ack.stream} ${result.ack.seq}`, body);
      const error = result.at === 'replied' ? errorOf(result) : null;
      if (result.at === 'acked' || (result.at === 'replied' && error === null)) this.#taken++;
      else if (this.#plan.how === 'request' && this.#taken > 0) this.failed.push({ from, to: Date.now() });
      this.refusal = this.#taken > 0 ? null : result.at === 'refused' ? result.error.message : (error ?? this.refusal);
    } catch (error) {
      if (this.#taken === 0) this.refusal = error instanceof Error ? error.message : String(error);
    }
  }

  /** Sends one message on each subject. */
  async sendRound(): Promise<void> {
    await Promise.all(this.subjects.map(() => this.send()));
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #sourceOf(subject: string): Promise<FeedSource> {
    const source = this.#sources.get(subject) ?? sourceOf(this.#view, subject, this.#plan.payload);
    this.#sources.set(subject, source);
    source.then(
      ({ origin }) => origin === null || this.origins.set(subject, origin),
      () => this.#sources.delete(subject),
    );
    return source;
  }

  /** How many messages the programs have finished. For a watcher, each received message counts. */
  #done(): number {
    const sum = this.#underTest.sum.bind(this.#underTest);
    if (this.#plan.how === 'request') return sum('replied') || sum('received');
    return this.#plan.needsAcks ? sum('acked') + sum('rejected') : sum('taken');
  }

  /**
   * Updates `subjects`. If a program now consumes from a new stream, as some do after each start, switches to that
   * stream's subjects. Also drops subjects on which the programs publish themselves, because a later stage of a
   * pipeline gets its messages from the stage before it.
   */
  #follow(): void {
    if (this.#plan.follows === null) return;
    const view = this.#view;
    const moved = this.#plan
      .follows()
      .filter(({ stream }) => !this.#streams.has(stream) && view.streams.some(({ name }) => name === stream));
    for (const { stream } of moved) this.#streams.add(stream);
    if (moved.length > 0) void subjectsOf(view, moved).then((now) => now.length > 0 && (this.subjects = now));
    const own = this.#underTest.programs.flatMap(({ subjects }) => subjects);
    const first = this.subjects.filter((pattern) => !own.some((subject) => subjectMatches(subject, pattern)));
    if (first.length === 0) return;
    if (this.#sent > 0) this.laterStages.push(...this.subjects.filter((pattern) => !first.includes(pattern)));
    this.subjects = first;
  }
}

/** Describes the failure that a service's reply reports in its header or payload. Returns `null` if it reports none. */
function errorOf({ error, payload }: { error: string | null; payload: string }): string | null {
  if (error !== null) return `It answered with the error ${error}.`;
  const text = Buffer.from(payload, 'base64').toString();
  return reportsFailure(text) ? `It answered with ${text.slice(0, MAX_QUOTED)}.` : null;
}

/** Returns, for each of these consumers, one subject that it reads. */
export async function subjectsOf(view: LabView, consumers: Consumers): Promise<string[]> {
  const subjects = await Promise.all(
    consumers.map(async ({ stream, name }) => {
      const { config } = (await view.host.call('consumer.get', { stream, name }).catch(() => null)) ?? {};
      if (config === undefined) return [];
      const ofStream = view.streams.find((underTest) => underTest.name === stream)?.subjects[0];
      return config.filter_subject || (config.filter_subjects?.[0] ?? ofStream ?? []);
    }),
  );
  return [...new Set(subjects.flat())];
}
