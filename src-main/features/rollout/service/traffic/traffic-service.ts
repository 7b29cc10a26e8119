import { mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Msg, NatsConnection } from '@nats-io/nats-core';
import { z } from 'zod';
import { translateClientError } from '#basics/errors/client-errors.ts';
import { commandError } from '#basics/errors/command-errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { replaceFile, unwritable } from '#basics/node/files/index.ts';
import { checkSubject, describeSubjectProblem, subjectMatches } from '#basics/subject/subject.ts';
import type { InputOf } from '#features/contracts.ts';
import { withFlows } from '#features/design/model/flow/with-flows.ts';
import { printDesign } from '#features/design/model/text/print.ts';
import type { DesignReader } from '#features/design/service/design-reader.ts';
import { asText } from '#features/kv/service/import/parsed-key.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { serve, type Served } from '#platform/rpc/serve.ts';
import { traffic } from '../../contract/traffic.ts';
import { discover } from '../../model/discover.ts';
import { againstPlan } from '../../model/traffic/against-plan.ts';
import { SeenTree } from '../../model/traffic/seen-tree.ts';
import { TrafficReport, TrafficRow, TrafficWatch } from '../../model/traffic/traffic.ts';
import type { Applier } from '../apply/applier.ts';
import { addPrograms } from '../programs/add-programs.ts';
import { Sampler } from './sampler.ts';
import { SeenClients } from './seen-clients.ts';
import { allStoredSubjects } from './stored-subjects.ts';

const NOTIFY_MS = 500;
/** How often the observed traffic is saved, in case the host exits. */
const SAVE_MS = 300_000;
const MAX_ROWS = 2_000;

const ObservedTraffic = TrafficReport.omit({ silent: true }).extend({ rows: z.array(TrafficRow) });
type ObservedTraffic = z.infer<typeof ObservedTraffic>;

const Saved = z.object({ watch: TrafficWatch, heard: ObservedTraffic });

interface TrafficServiceOptions {
  target: Target;
  applier: Applier;
  reader: DesignReader;
  /** The file that stores the result of the last traffic watch. */
  file: string;
}

interface Running {
  /** The subject pattern that is watched. */
  watched: string;
  tree: SeenTree;
  connection: NatsConnection;
  sampler: Sampler;
  clients: SeenClients;
  timers: NodeJS.Timeout[];
  release(): void;
}

type Started = Exclude<TrafficWatch, { at: 'idle' }>;

/**
 * Observes a cluster's traffic over a period, to report its subjects, rates, payloads and clients. It limits how many
 * messages the servers send to Jetlab for this.
 */
export class TrafficService {
  readonly served: Served<typeof traffic>;
  readonly #options: TrafficServiceOptions;
  readonly #watch: Cell<TrafficWatch>;
  #running: Running | null = null;
  #observed: ObservedTraffic | null = null;

  constructor(options: TrafficServiceOptions) {
    this.#options = options;
    const saved = this.#load();
    this.#observed = saved?.heard ?? null;
    this.#watch = new Cell<TrafficWatch>(saved?.watch ?? { at: 'idle' });
    options.target.beforeStop(() => this.#stop());
    this.served = serve(traffic, {
      'traffic.start': (input) => this.#start(input),
      'traffic.stop': () => this.#stop(),
      'traffic.watch': () => this.#watch,
      'traffic.report': (input) => this.#report(input),
    });
  }

  /** @throws JetlabError `invalid-config`, `not-allowed` if a watch is running */
  async #start({ seconds, subject = '>' }: InputOf<'traffic.start'>): Promise<null> {
    const [problem] = checkSubject(subject);
    if (problem) throw natsError('invalid-config', { field: 'subject', reason: describeSubjectProblem(problem) });
    if (this.#running !== null) {
      throw commandError('not-allowed', {
        reason: 'Jetlab already watches the traffic of these servers',
        wayOut: 'Stop that watch, or wait for its end.',
      });
    }
    const { target } = this.#options;
    const release = target.hold?.() ?? (() => undefined);
    const connection = await openTaskConnection(target, { name: 'traffic' }).catch((error: unknown) => {
      release();
      throw error;
    });
    const tree = new SeenTree();
    const startedAt = Date.now();
    const started: Started = {
      at: 'running',
      subject,
      startedAt,
      until: startedAt + seconds * 1_000,
      endedAt: null,
      messages: 0,
      share: 1,
      error: null,
    };
    const take = (message: Msg): void => {
      started.messages += 1;
      tree.add(message.subject, { bytes: message.data.length, text: () => asText(message.data) });
    };
    const onError = (error: Error): void => {
      started.error = toErrorData(translateClientError(error, { request: 'the traffic' }), 'traffic.start');
      void this.#stop();
    };
    const sampler = new Sampler({ connection, subject, take, onError });
    const notify = (): void => {
      started.share = Math.min(1, sampler.listenedMs / Math.max(1, Date.now() - startedAt));
      this.#watch.set({ ...started }, 'measure');
      if (Date.now() >= started.until) void this.#stop();
    };
    this.#running = {
      watched: subject,
      tree,
      connection,
      sampler,
      release,
      clients: new SeenClients(target, subject),
      timers: [setInterval(notify, NOTIFY_MS), setInterval(() => void this.#save().catch(() => undefined), SAVE_MS)],
    };
    this.#observed = null;
    this.#watch.set({ ...started });
    return null;
  }

  async #stop(): Promise<void> {
    const running = this.#running;
    const watch = this.#watch.value;
    if (running === null || watch.at === 'idle') return;
    for (const timer of running.timers) clearInterval(timer);
    running.sampler.close();
    await running.clients.close();
    // Another call has stopped the watch meanwhile.
    if (this.#running !== running) return;
    try {
      this.#observed = await this.#observe(running);
    } catch (error) {
      watch.error ??= toErrorData(error, 'traffic.report');
    }
    this.#running = null;
    const ended: Started = { ...watch, at: 'ended', endedAt: Date.now() };
    try {
      this.#write(ended, this.#observed);
    } catch (error) {
      ended.unsaved = `What Jetlab heard was not saved, and is gone when Jetlab ends. ${unwritable(this.#options.file, error).message}`;
    }
    this.#watch.set(ended);
    await running.connection.close().catch(() => undefined);
    running.release();
  }

  async #report({ plan = null, name }: InputOf<'traffic.report'>): Promise<TrafficReport> {
    const observed = this.#running === null ? this.#observed : await this.#observe(this.#running);
    if (observed === null) {
      throw commandError('not-allowed', {
        reason: 'Jetlab has not watched the traffic of these servers',
        wayOut: 'Start a watch first.',
      });
    }
    const { reader } = this.#options;
    const design = plan === null ? null : withFlows(await reader.read(plan));
    const own = name === undefined ? null : (await reader.parse(observed.text)).design;
    const text = own === null || name === undefined ? observed.text : printDesign({ ...own, name });
    return { ...observed, text, ...againstPlan(observed.rows, design) };
  }

  async #observe({ tree, sampler, clients, watched }: Running): Promise<ObservedTraffic> {
    const { target, applier } = this.#options;
    const live = await applier.live();
    for (const subject of await allStoredSubjects(target.run, live)) {
      if (subjectMatches(subject, watched)) tree.add(subject, { messages: 0 });
    }
    const seconds = Math.max(0.1, sampler.listenedMs / 1_000);
    const { design, inferences, seen } = discover(live, { tree, seconds }, 'discovered');
    const rows = [...seen].map(([subject, { messages, bytes, payloads }]): TrafficRow => ({
      subject,
      messages,
      perSecond: messages / seconds,
      form: payloads.form,
      schema: payloads.schema,
      size: messages === 0 ? 0 : Math.round(bytes / messages),
      publishers: clients.of(subject, 'publishes'),
      subscribers: clients.of(subject, 'subscribes'),
    }));
    const bySubject = new Map(rows.map((row) => [row.subject, row]));
    const subjects = design.subjects.map((planned) => {
      const { schema = null, publishers = [], subscribers = [] } = bySubject.get(planned.subject) ?? {};
      return {
        ...planned,
        ...(schema === null ? {} : { schema }),
        ...(publishers.length === 0 ? {} : { publishers }),
        ...(subscribers.length === 0 ? {} : { subscribers }),
      };
    });
    return {
      rows: rows.toSorted((a, b) => b.messages - a.messages).slice(0, MAX_ROWS),
      left: tree.left,
      knowsPublishers: clients.knowsPublishers,
      knowsSubscribers: clients.knowsSubscribers,
      text: printDesign(await addPrograms({ ...design, subjects }, this.#options, watched)),
      inferences,
    };
  }

  /** Loads the last result. A watch that was running when its host exited counts as finished. */
  #load(): z.infer<typeof Saved> | null {
    try {
      const saved = Saved.parse(JSON.parse(readFileSync(this.#options.file, 'utf8')));
      if (saved.watch.at === 'running') saved.watch = { ...saved.watch, at: 'ended' };
      return saved;
    } catch {
      return null;
    }
  }

  async #save(): Promise<void> {
    const observed = this.#running === null ? this.#observed : await this.#observe(this.#running);
    this.#write(this.#watch.value, observed);
  }

  #write(watch: TrafficWatch, observed: ObservedTraffic | null): void {
    if (observed === null || watch.at === 'idle') return;
    const { file } = this.#options;
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    replaceFile(file, JSON.stringify({ watch: { ...watch, endedAt: watch.endedAt ?? Date.now() }, heard: observed }));
  }
}
