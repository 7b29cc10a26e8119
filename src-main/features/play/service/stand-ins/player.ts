import { randomBytes } from 'node:crypto';
import { waitUntil } from '#basics/node/wait/index.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import { connectWithRetry } from '#broker/cluster/load/index.ts';
import type { Rename } from '../../model/edit-plan.ts';
import { findUnplayed } from '../../model/ledger/find-unplayed.ts';
import { Ledger } from '../../model/ledger/ledger.ts';
import type { StreamLedger } from '../../model/ledger/stream-ledger.ts';
import { isLimit, type PlayPlan } from '../../model/plan.ts';
import { type MessageTrace } from '../../model/status.ts';
import { Timings } from '../../model/timing/timings.ts';
import { playApi } from '../play-api.ts';
import { AbsenceWatch } from './absence-watch.ts';
import { awaitInterest } from './await-interest.ts';
import { readFigures } from './figures.ts';
import type { Instance } from './instance.ts';
import { Observer } from './observer.ts';
import type { Endpoints, Figures, FromStandIns, Requests } from './protocol.ts';
import { Schedule } from './schedule.ts';
import { Sender } from './sender.ts';
import { StandIn } from './stand-in.ts';
import { StreamWatch } from './stream-watch.ts';

const TICK_MS = 10;
const POLL_TIMEOUT_MS = 2_000;
/**
 * The figures are normally collected four times a second. A design with more subjects, or more streams and consumers,
 * than these limits gets them only once a second.
 */
const MAX_SUBJECTS_AT_FULL_PACE = 100;
const MAX_ASSETS_AT_FULL_PACE = 30;
/**
 * The delay of the first report after a change. It is shorter than the usual interval, so that the effect shows at
 * once.
 */
const FIRST_REPORT_MS = 80;
const MAX_WAITING = 1_000_000;
const MAX_MEMORY_BYTES = 1_500_000_000;
const HOLD_TIMEOUT_MS = 250;
/** How long the readers may catch up after the last publish. A chain gets the work time of its stages too, up to the second. */
const [CATCH_UP_MS, MAX_CATCH_UP_MS] = [1_000, 5_000];
/**
 * The name of Jetlab's own stand-in, which publishes on subjects that have no publisher in the design. No service can
 * have this name.
 */
const JETLAB = '';

type InputOf<Name extends keyof Requests> = Parameters<Requests[Name]>[0];

/**
 * Runs the stand-ins of a plan, and keeps the ledger.
 *
 * `Schedule` decides when to publish, and `Sender` publishes through an `Instance`. Instances connect through the
 * client links, and also read the messages. `StreamWatch` and `Observer` connect to the servers' own ports to measure.
 * All of them except `Schedule` record what they observe in the `Ledger`.
 */
export class Player implements Requests {
  readonly #report: (message: FromStandIns) => void;
  readonly #ledger = new Ledger();
  readonly #timings = new Timings(this.#ledger);
  /** The knobs that decide how much each stage has to do. */
  #load = '';
  readonly #sender = new Sender(this.#ledger);
  readonly #schedule = new Schedule(this.#ledger, this.#sender);
  readonly #standIns = new Map<string, StandIn>();
  readonly #absences = new AbsenceWatch();
  readonly #watches = new WeakMap<StreamLedger, StreamWatch>();
  #opened: { endpoints: Endpoints; api: JetStreamApi; observer: Observer } | null = null;
  #plan: PlayPlan | null = null;
  #connections = 0;
  #reportEveryMs = 250;
  #reportedAt = 0;
  /** When the readers stopped for the final balance. */
  #endedAt: number | null = null;

  constructor(report: (message: FromStandIns) => void) {
    this.#report = report;
  }

  async open(endpoints: Endpoints): Promise<null> {
    const connection = await connectWithRetry('jetlab-play', endpoints.directUrls, endpoints.login);
    const observer = new Observer(connection, this.#ledger, (service) => this.#standIns.get(service)?.onHandled());
    this.#opened = { endpoints, observer, api: playApi(connection, POLL_TIMEOUT_MS) };
    setInterval(() => this.#tick(), TICK_MS);
    return null;
  }

  async hold(): Promise<null> {
    this.#schedule.pause();
    for (const { handlers, instances } of this.#standIns.values()) if (handlers.haveOutputs) freeze(instances, true);
    await waitUntil(() => this.#sender.unacked === 0, { timeoutMs: HOLD_TIMEOUT_MS, everyMs: 2 });
    return null;
  }

  async play({ plan: next, renames, knobs, fanOut }: InputOf<'play'>): Promise<Figures> {
    const plan = next ?? this.#plan;
    if (plan === null || this.#opened === null) throw new Error('The stand-ins have no plan');
    if (next !== null) this.#usePlan(next, renames, this.#opened.api);
    const knobsOf = new Map(knobs);
    for (const name of [JETLAB, ...plan.services]) this.#standIn(name);
    for (const [name, standIn] of this.#standIns) {
      const planned = plan.standIns.find((other) => other.name === name);
      standIn.use(planned, knobsOf.get(name) ?? { isRunning: name === JETLAB || planned !== undefined });
    }
    const lines = [...this.#ledger.lines.values()].filter(({ isRemoved }) => !isRemoved);
    const readersOf = ({ line }: (typeof lines)[number]) => line.readers.map((name) => this.#standIn(name));
    for (const line of lines) {
      const readers = readersOf(line);
      line.isSubscribed &&= readers.some(({ isActive }) => isActive);
      if (readers.some((reader) => reader.knobs.isOwnProgram)) line.ownReaderUntil = Infinity;
      else if (line.hasOwnReader) line.ownReaderUntil = performance.now();
    }
    this.#opened.observer.listen();
    this.#schedule.use(plan, fanOut, ({ service }) => this.#standIn(service ?? JETLAB));
    const linesOf = Map.groupBy(
      lines.flatMap((line) => line.line.readers.map((reader) => ({ line, reader }))),
      ({ reader }) => reader,
    );
    await Promise.all(
      [...this.#standIns.values()].map((standIn) =>
        standIn.run((linesOf.get(standIn.name) ?? []).map(({ line }) => line)),
      ),
    );
    const starting = lines.filter((line) => !line.isSubscribed && readersOf(line).some(({ isActive }) => isActive));
    const newReaders = new Set(starting.flatMap(readersOf).flatMap(({ instances }) => instances));
    await awaitInterest([...newReaders], this.#instances);
    for (const line of starting) line.isSubscribed = true;
    this.#absences.use(plan);
    freeze(this.#instances, false);
    const load = JSON.stringify([...this.#standIns.values()].map((own) => ({ ...own.knobs, isRunning: true })));
    this.#timings.restart(next !== null || load !== this.#load);
    this.#load = load;
    this.#timings.sample(performance.now());
    this.#schedule.resume(performance.now());
    this.#reportedAt = performance.now() - this.#reportEveryMs + FIRST_REPORT_MS;
    return this.#figures(plan);
  }

  async sendOne({ subject, concrete, payload }: InputOf<'sendOne'>): Promise<Omit<MessageTrace, 'steps'>> {
    const ledger = this.#ledger;
    const publications = this.#schedule.publications.filter(
      ({ publication }) => publication.element === `subject ${subject}`,
    );
    const paced = publications.find(({ standIn }) => standIn.isActive) ?? publications[0];
    // If the publisher is stopped, it has no connection, so Jetlab's own stand-in sends the message.
    const standIn = paced?.standIn.isActive ? paced.standIn : this.#standIn(JETLAB);
    const instance = standIn.nextInstance();
    if (paced === undefined || instance === undefined) throw new Error('No stand-in is connected to a node.');
    const { id, count } = ledger.nextId(paced.publication);
    const generated = paced.compose(count);
    const message = { subject: concrete ?? generated.subject, payload: payload ?? generated.payload };
    const start = { subject: message.subject, since: Date.now() };
    const traceparent = `00-${randomBytes(16).toString('hex')}-${randomBytes(8).toString('hex')}-01`;
    this.#sender.send(
      { standIn, instance, publication: paced.publication, id, message: { ...message, traceparent } },
      performance.now(),
    );
    return {
      planned: subject,
      subject: message.subject,
      payload: payload ?? Buffer.from(generated.payload).toString().trimEnd(),
      start,
    };
  }

  async finish({ timeoutMs }: InputOf<'finish'>): Promise<{ figures: Figures; unchecked: string[] }> {
    if (this.#plan === null) throw new Error('The stand-ins have no plan');
    const ledger = this.#ledger;
    const absences = this.#absences.findings;
    const deadline = performance.now() + timeoutMs;
    this.#schedule.pause();
    await waitUntil(() => this.#sender.unackedFirst === 0, { timeoutMs, everyMs: 10 });
    const isRead = () =>
      this.#sender.requests.isEmpty &&
      [...ledger.lines.values()].every(({ waiting, isSubscribed }) => !isSubscribed || waiting.size === 0);
    const workMs = this.#plan.standIns
      .flatMap(({ handlers }) => handlers)
      .reduce((sum, handler) => sum + handler.workMs, 0);
    await waitUntil(isRead, { timeoutMs: Math.min(CATCH_UP_MS + workMs, MAX_CATCH_UP_MS), everyMs: 10 });

    freeze(this.#instances, true);
    this.#endedAt = performance.now();
    await waitUntil(() => this.#sender.unacked === 0, {
      timeoutMs: Math.max(0, deadline - performance.now()),
      everyMs: 10,
    });
    this.#sender.giveUp(performance.now());
    const frozenAt = performance.now();
    const unanswered = () =>
      [...ledger.streams.keys()].filter((name) => !(Number(this.#watchOf(name)?.auditedAt) > frozenAt));
    await waitUntil(() => unanswered().length === 0 && ledger.undecided === 0, { timeoutMs, everyMs: 50 });
    const unchecked = unanswered().map((name) => `${name} or one of its consumers did not answer.`);
    const { undecided } = ledger;
    if (undecided > 0)
      unchecked.push(`Jetlab could not find out what became of ${formatCountOf(undecided, 'message')}.`);
    const figures = this.#figures(this.#plan);
    for (const { stream, hasUnfollowedRemovals } of ledger.streams.values()) {
      const { name, maxBytes, config } = stream;
      if (hasUnfollowedRemovals) unchecked.push(`${name} has removed old messages that Jetlab no longer followed.`);
      if (isLimit(maxBytes) && !isLimit(config['max_bytes']) && Number(this.#watchOf(name)?.figures.bytes) > maxBytes) {
        unchecked.push(`${name} has grown beyond its max_bytes, which is not played.`);
      }
    }
    // Skip `findUnplayed` if a user's program replaces a stand-in, because the ledger does not see all of that
    // program's messages.
    const hasOwnProgram = [...this.#standIns.values()].some(({ knobs }) => knobs.isOwnProgram);
    unchecked.push(...absences, ...this.#plan.unplayed, ...(hasOwnProgram ? [] : findUnplayed(ledger, this.#plan)));
    return { figures, unchecked };
  }

  get #instances(): Instance[] {
    return [...this.#standIns.values()].flatMap(({ instances }) => instances);
  }

  #usePlan(plan: PlayPlan, renames: readonly Rename[], api: JetStreamApi): void {
    this.#plan = plan;
    this.#ledger.usePlan(plan, performance.now(), renames);
    for (const [from, to] of renames) {
      const standIn = this.#standIns.get(from);
      if (standIn && this.#standIns.delete(from)) this.#standIns.set(to, Object.assign(standIn, { name: to }));
    }
    const subjects = new Set(plan.publications.map(({ name }) => name)).size;
    this.#reportEveryMs = subjects > MAX_SUBJECTS_AT_FULL_PACE ? 1_000 : 250;
    for (const tracked of this.#ledger.streams.values()) {
      const watch = this.#watches.get(tracked) ?? new StreamWatch(tracked, this.#ledger, api);
      watch.everyMs = plan.streams.length + plan.consumers.length > MAX_ASSETS_AT_FULL_PACE ? 1_000 : 250;
      this.#watches.set(tracked, watch);
    }
  }

  #standIn(name: string): StandIn {
    const standIn =
      this.#standIns.get(name) ??
      new StandIn(name, {
        ledger: this.#ledger,
        timings: this.#timings,
        sender: this.#sender,
        composerOf: (publication) => this.#schedule.composerOf(publication),
        connect: (connectionName) => {
          const { clientUrls: urls = [], login = {} } = this.#opened?.endpoints ?? {};
          // Rotate the URLs for each connection, so that the instances are spread over the nodes.
          const first = this.#connections++ % urls.length;
          return connectWithRetry(connectionName, [...urls.slice(first), ...urls.slice(0, first)], login);
        },
      });
    this.#standIns.set(name, standIn);
    return standIn;
  }

  #watchOf(stream: string): StreamWatch | undefined {
    const tracked = this.#ledger.streams.get(stream);
    return tracked && this.#watches.get(tracked);
  }

  #tick(): void {
    const now = performance.now();
    this.#schedule.tick(now);
    this.#sender.tick(now);
    // A frozen replier is no fault of the design.
    if (this.#endedAt === null) this.#sender.requests.expire(now);
    for (const { instances } of this.#standIns.values()) for (const instance of instances) instance.work(now);
    this.#absences.check(this.#standIns, now);
    if (this.#plan === null || now - this.#reportedAt < this.#reportEveryMs) return;
    this.#reportedAt = now;
    this.#ledger.expire(now);
    if (!this.#schedule.isPaused) this.#timings.sample(now);
    this.#report({ type: 'figures', figures: this.#figures(this.#plan) });
    const waiting = [...this.#ledger.lines.values()].reduce((sum, line) => sum + line.waiting.size, 0);
    if (waiting <= MAX_WAITING && process.memoryUsage.rss() <= MAX_MEMORY_BYTES) return;
    this.#schedule.pause();
    this.#sender.isClosed = true;
    this.#report({ type: 'full', waiting });
  }

  #figures(plan: PlayPlan): Figures {
    const [ledger, sender, schedule, standIns] = [this.#ledger, this.#sender, this.#schedule, this.#standIns];
    return readFigures(plan, {
      ledger,
      sender,
      schedule,
      standIns,
      times: {
        ...this.#timings.read((service) => standIns.get(service)?.knobs, performance.now(), this.#endedAt),
        requests: sender.requests.read(this.#endedAt !== null),
      },
      watchOf: (stream) => this.#watchOf(stream),
    });
  }
}

function freeze(instances: readonly Instance[], isFrozen: boolean): void {
  for (const { worker } of instances) worker.isFrozen = isFrozen;
}
