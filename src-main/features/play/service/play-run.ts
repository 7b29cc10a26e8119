import { isDeepStrictEqual } from 'node:util';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { formatCount, formatFew } from '#basics/text/count.ts';
import { PLAY_ACCOUNT } from '#broker/cluster/access/model/play-account.ts';
import { accountId } from '#broker/cluster/config/index.ts';
import type { LoadServer } from '#broker/cluster/load/index.ts';
import type { Trace, TraceStart } from '#broker/observe/trace/model/trace.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import type { Design } from '#features/design/model/document.ts';
import type { Urgency } from '#platform/rpc/cell.ts';
import { checkMessage } from '../model/check-message.ts';
import { findRenames, keepFixedFields, keepWatches, type Rename } from '../model/edit-plan.ts';
import { playError } from '../model/errors.ts';
import { requireFanOut, type FanOut } from '../model/fan-out.ts';
import { planPlay } from '../model/plan-play.ts';
import { knobsOf, withoutEditedKnobs } from '../model/plan-stand-ins.ts';
import type { PlayPlan } from '../model/plan.ts';
import { DEFAULT_KNOBS, type Knobs, type MessageTrace, type PlayStatus } from '../model/status.ts';
import { NO_TIMES } from '../model/times.ts';
import { changeAssets, NO_ASSETS } from './change-assets.ts';
import { FollowedMessage } from './followed-message.ts';
import type { PlayAccount } from './play-account.ts';
import { StandInProcess } from './stand-in-process.ts';
import { FOLLOWED_MARK, type Figures, type Requests } from './stand-ins/protocol.ts';

/**
 * How long to wait for the final balance: long enough for an election if all nodes are up, and shorter if a node is
 * down.
 */
const CLOSE_TIMEOUT_MS = { allUp: 30_000, degraded: 5_000 };
const OPEN_TIMEOUT_MS = 60_000;
const OWN_PROGRAMS_EVERY_MS = 1_000;

export interface PlayRunOptions {
  lab: LabService;
  account: PlayAccount;
  /** The entry file of the stand-ins' process. */
  entry: string;
  /** The client links of the nodes that form the lab's first cluster. */
  links: readonly LoadServer[];
  readTrace(start: TraceStart): Promise<Trace>;
  report(status: PlayStatus, urgency: Urgency): void;
  /** Called when the run cannot continue. The caller must then stop it. */
  onFailure(): void;
}

interface ServiceState {
  /** The knobs that the user has set. */
  set: Partial<Knobs>;
  stoppedAt: number | null;
  /**
   * The service name that determines the login of the user's program; `null` if no program replaces the stand-in. It
   * stays the same when the service is renamed.
   */
  login: string | null;
}

/** One run of a design, from Play to Stop. Calls of `start`, `update`, `setService` and `stop` must not overlap. */
export class PlayRun {
  readonly #options: PlayRunOptions;
  readonly #process: StandInProcess;
  readonly #knobs = new Map<string, ServiceState>();
  #design: Design;
  #plan: PlayPlan;
  #fanOut: FanOut;
  #head: Pick<
    PlayStatus,
    'state' | 'designId' | 'designName' | 'startedAt' | 'endedAt' | 'failure' | 'refusedEdit' | 'unchecked'
  >;
  #figures: Figures = {
    measuredAt: Date.now(),
    scaledDown: null,
    services: [],
    flows: {},
    streams: [],
    balance: [],
    times: NO_TIMES,
  };
  #followed: FollowedMessage | null = null;
  #connected: Set<string> | null = null;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;

  /** @throws JetlabError `play-has-errors`, `play-refused` */
  constructor(design: Design, designId: string | null, options: PlayRunOptions) {
    this.#options = options;
    this.#design = design;
    this.#plan = this.#planOf(design);
    this.#fanOut = requireFanOut(design, this.#plan.publications, () => ({}));
    this.#head = {
      state: 'starting',
      designId,
      designName: design.name,
      startedAt: Date.now(),
      endedAt: null,
      failure: null,
      refusedEdit: null,
      unchecked: [],
    };
    this.#process = new StandInProcess(options.entry, {
      onReport: (report) => {
        if (this.#isOver) return;
        if (report.type === 'figures') return this.#show(report.figures);
        const reason = `${formatCount(report.waiting)} messages are waiting, and Jetlab cannot follow more.`;
        this.#fail(playError('play-refused', { reason, help: 'Let the readers run, or lower the rates.' }));
      },
      onEnd: (error) => this.#fail(error),
    });
  }

  get status(): PlayStatus {
    const { lab, account } = this.#options;
    const figures = new Map(this.#figures.services.map((service) => [service.name, service]));
    const isPlaying = this.#head.state === 'playing' && lab.runOrNull !== null;
    const isDown = (node: string) => !('pid' in lab.status.state(node));
    return {
      ...this.#head,
      ...this.#figures,
      trace: this.#followed?.value ?? null,
      notes: this.#plan.notes,
      services: this.#plan.standIns.map((planned) => {
        const { name } = planned;
        const { set, stoppedAt, login } = this.#stateOf(name);
        const changed = Object.keys(set) as (keyof Knobs)[];
        const ownProgram =
          login !== null && isPlaying
            ? { ...account.loginOf(login), isConnected: this.#connected?.has(login) ?? null }
            : null;
        const unmeasured = { sent: null, sentPerSecond: null, handled: null, handledPerSecond: null };
        return {
          name,
          ...unmeasured,
          ...figures.get(name),
          knobs: knobsOf(planned, set),
          changed,
          stoppedAt,
          ownProgram,
        };
      }),
      streams: this.#figures.streams.map((stream) => ({
        ...stream,
        leader: stream.leader !== null && isDown(stream.leader) ? null : stream.leader,
        replicas: stream.replicas.map(({ node, state }) => ({ node, state: isDown(node) ? 'down' : state })),
      })),
    };
  }

  get state(): PlayStatus['state'] {
    return this.#head.state;
  }

  /**
   * Creates the account, streams and consumers, and starts the stand-ins. If that fails, the run ends with that
   * failure.
   */
  async start(): Promise<void> {
    const { lab, account, links } = this.#options;
    this.#change({});
    const timeout = setTimeout(() => void this.#process.kill(), OPEN_TIMEOUT_MS);
    try {
      // Delete the streams of an earlier run, which can remain if a node was down during its cleanup.
      if (account.exists) await account.deleteStreams().catch(() => Promise.reject(noJetStream()));
      await account.write(this.#plan.mappings, []);
      const { servers, logins } = lab.run;
      const direct = servers.filter(({ node }) => links.some((link) => link.node === node));
      const [clientUrls, directUrls] = [links.map(({ url }) => url), direct.map(({ address }) => address)];
      const opened = this.#process.ask('open', { clientUrls, directUrls, login: logins.tenant(PLAY_ACCOUNT) });
      // Await `opened` only after the streams are created. If it rejected earlier, the cleanup could start while
      // streams are still being created. This `catch` prevents an unhandled rejection in the meantime.
      opened.catch(() => undefined);
      await account.withApi((api) => changeAssets(api, NO_ASSETS, this.#plan));
      await opened;
      await this.#play(this.#plan);
      this.#timer = setInterval(() => void this.#findOwnPrograms(), OWN_PROGRAMS_EVERY_MS);
      this.#change({ state: 'playing', startedAt: Date.now() });
    } catch (error) {
      this.#head.failure ??= toErrorData(error, 'play.start');
      await this.stop('abort');
      throw error;
    } finally {
      clearTimeout(timeout);
    }
  }

  /**
   * Applies an edit of the design. If that fails, the previous plan keeps playing, and the status has the reason in
   * `refusedEdit`.
   */
  async update(read: () => Promise<Design>): Promise<void> {
    const { account } = this.#options;
    const before = this.#plan;
    let isHeld = false;
    try {
      const design = await read();
      this.#forgetEditedKnobs(design);
      const edited = this.#planOf(design);
      const renames = findRenames(before, edited);
      const formerName = (name: string) => renames.find(([, to]) => to === name)?.[0] ?? name;
      const fanOut = requireFanOut(design, edited.publications, (name) => this.#stateOf(formerName(name)).set);
      const { plan, kept } = keepFixedFields(before, keepWatches(before, edited, renames));
      if (!isDeepStrictEqual(plan, before)) {
        isHeld = true;
        await this.#process.ask('hold', null);
        for (const [from, to] of renames) this.#knobs.set(to, this.#stateOf(from));
        await account.write(plan.mappings, this.#logins(plan));
        await account.withApi((api) => changeAssets(api, before, plan));
        this.#plan = plan;
        this.#fanOut = fanOut;
        await this.#play(plan, renames);
      }
      this.#design = design;
      const refusedEdit = kept.length === 0 ? null : toErrorData(needsRestart(kept), 'play.update');
      this.#change({ designName: design.name, refusedEdit });
    } catch (error) {
      this.#change({ refusedEdit: toErrorData(error, 'play.update') });
      if (!isHeld) return;
      await account.write(before.mappings, this.#logins(before)).catch(() => undefined);
      await this.#play(null);
    }
  }

  async setService(name: string, patch: { [K in keyof Knobs]?: Knobs[K] | undefined }): Promise<void> {
    const { services, mappings } = this.#plan;
    if (!services.includes(name)) throw playError('play-service-unknown', { name, known: services });
    const before = this.#stateOf(name);
    const given = Object.entries(patch).filter(([, value]) => value !== undefined);
    const set: Partial<Knobs> = { ...before.set, ...Object.fromEntries(given) };
    const setOf = (service: string) => (service === name ? set : this.#stateOf(service).set);
    this.#fanOut = requireFanOut(this.#design, this.#plan.publications, setOf);
    const knobs = { ...DEFAULT_KNOBS, ...set };
    let { login } = before;
    if (knobs.isOwnProgram !== (before.login !== null)) {
      const others = this.#logins(this.#plan).filter((other) => other !== before.login);
      login = knobs.isOwnProgram ? name : null;
      while (login !== null && others.includes(login)) login += '_';
      await this.#options.account.write(mappings, login === null ? others : [...others, login].toSorted());
      this.#connected = null;
    }
    this.#knobs.set(name, { set, login, stoppedAt: knobs.isRunning ? null : (before.stoppedAt ?? Date.now()) });
    this.#change({});
    // What each instance has for itself is part of the plan.
    if (
      patch.instances !== undefined &&
      this.#design.services?.some((service) => service.name === name && service.per_instance)
    )
      await this.update(() => Promise.resolve(this.#design));
    await this.#play(null);
    // Report the new figures at once. Otherwise the caller would see them only at the next reporting interval.
    this.#change({});
  }

  async sendOne(input: Parameters<Requests['sendOne']>[0]): Promise<MessageTrace> {
    const { lab, readTrace } = this.#options;
    checkMessage(this.#plan, input);
    await lab.run.host.calls.follow({
      mark: `${FOLLOWED_MARK}\r\n`,
      account: accountId(lab.run.cluster.access, PLAY_ACCOUNT),
    });
    const followed = new FollowedMessage(await this.#process.ask('sendOne', input), {
      read: readTrace,
      plan: () => this.#plan,
      onChange: () => {
        if (!this.#isOver) this.#show(this.#figures);
      },
    });
    this.#followed?.end();
    this.#followed = followed;
    await followed.settled;
    return followed.value;
  }

  /** @param how `close` waits for the final balance; `abort` does not */
  async stop(how: 'close' | 'abort'): Promise<void> {
    if (this.#head.state === 'ended') return;
    const { lab, account } = this.#options;
    const hasPlayed = this.#head.state === 'playing';
    clearInterval(this.#timer);
    this.#change({ state: 'stopping' });
    const isAllUp = lab.status.nodes.every((node) => ['ready', 'starting'].includes(lab.status.state(node).at));
    const timeoutMs = CLOSE_TIMEOUT_MS[isAllUp ? 'allUp' : 'degraded'];
    const closed = how === 'close' ? await this.#process.ask('finish', { timeoutMs }).catch(() => null) : null;
    const endedAt = Date.now();
    this.#isOver = true;
    const last = closed?.figures ?? this.#figures;
    const stopped = (rate: number | null) => (rate === null ? null : 0);
    this.#figures = {
      ...last,
      flows: {},
      services: last.services.map((service) => ({
        ...service,
        sentPerSecond: stopped(service.sentPerSecond),
        handledPerSecond: stopped(service.handledPerSecond),
      })),
    };
    this.#followed?.end();
    await this.#process.kill();
    // An error means that the broker host has ended.
    await lab.runOrNull?.host.calls.follow(null).catch(() => undefined);
    await account.remove();
    const unchecked =
      closed?.unchecked ?? (hasPlayed ? ['Play ended before Jetlab could check the last messages.'] : []);
    this.#change({ state: 'ended', endedAt, unchecked });
  }

  /** Kills the stand-ins' process at once, so that pending requests to it do not keep waiting. */
  abort(error: unknown): void {
    if (this.#isOver) return;
    this.#head.failure ??= toErrorData(error, 'play.stop');
    void this.#process.kill();
  }

  /** Gives up the final balance that `stop` is waiting for. */
  skipBalance(): void {
    if (this.#head.state === 'stopping') void this.#process.kill();
  }

  #planOf(design: Design): PlayPlan {
    const { lab, links } = this.#options;
    const [first, other] = lab.status.sites;
    const services = design.services?.map((service) => {
      const { instances } = this.#stateOf(service.name).set;
      return service.per_instance && instances !== undefined ? { ...service, instances } : service;
    });
    return planPlay(
      { ...design, ...(services && { services }) },
      {
        nodes: links.length,
        region: first && other ? first.name : null,
        limits: lab.runOrNull?.limits,
      },
    );
  }

  async #play(plan: PlayPlan | null, renames: Rename[] = []): Promise<void> {
    for (const name of this.#knobs.keys()) if (!this.#plan.services.includes(name)) this.#knobs.delete(name);
    const knobs = [...this.#knobs].map(([name, { set }]): [string, Partial<Knobs>] => [name, set]);
    this.#show(await this.#process.ask('play', { plan, renames, knobs, fanOut: this.#fanOut }));
  }

  #forgetEditedKnobs(next: Design): void {
    const [before, after] = [this.#design, next].map(
      ({ services = [] }) => new Map(services.map((service) => [service.name, service])),
    );
    for (const [name, state] of this.#knobs)
      state.set = withoutEditedKnobs(state.set, before?.get(name), after?.get(name));
  }

  #stateOf(name: string): ServiceState {
    return this.#knobs.get(name) ?? { set: {}, stoppedAt: null, login: null };
  }

  #logins({ services }: PlayPlan): string[] {
    return services.flatMap((name) => this.#stateOf(name).login ?? []).toSorted();
  }

  async #findOwnPrograms(): Promise<void> {
    const logins = this.#logins(this.#plan);
    if (logins.length > 0) this.#connected = await this.#options.account.connected(logins).catch(() => null);
  }

  #fail(error: unknown): void {
    if (this.#head.state !== 'playing' || this.#head.failure !== null) return;
    this.#head.failure = toErrorData(error, 'play.start');
    this.#options.onFailure();
  }

  #show(figures: Figures): void {
    this.#figures = figures;
    this.#options.report(this.status, 'measure');
  }

  #change(
    patch: Partial<Pick<PlayStatus, 'state' | 'designName' | 'startedAt' | 'endedAt' | 'refusedEdit' | 'unchecked'>>,
  ): void {
    this.#head = { ...this.#head, ...patch };
    this.#options.report(this.status, 'now');
  }
}

function needsRestart(fields: readonly string[]): Error {
  return playError('play-refused', {
    reason: `The server cannot change ${formatFew(fields)} while it plays: that needs Stop and Play. All other edits take effect.`,
    help: 'Press Stop and then Play, or undo the change.',
  });
}

function noJetStream(): Error {
  return playError('play-refused', {
    reason: 'Jetlab could not delete the streams of the last design that played: JetStream does not answer.',
    help: 'Start the nodes that are down, and try again.',
  });
}
