import type { JetlabError } from '#basics/errors/errors.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { faultError } from '#broker/cluster/fault/model/fault-errors.ts';
import type { Counts, WatchedProgram } from '#broker/observe/program/model/program.ts';
import type { Mistake } from '#broker/observe/verdict/model/verdict.ts';
import { clientUrls } from '#features/cluster/model/client-urls.ts';
import { trialError } from '../../model/errors.ts';
import { Instance, type ProgramCommand } from './instance.ts';
import type { LabView } from './lab-view.ts';

/**
 * How long to wait for the program to connect. It is long because the command may have to compile the program first.
 */
const CONNECTS_MS = 120_000;
/**
 * How long a program may take to resume its work. Clients send a pull request every 30 s, and only then notice that the
 * previous one was lost.
 */
export const RESUME_TIMEOUT_MS = 45_000;

/**
 * How long `learn` waits for each kind of activity to happen again. A rarer activity is not tested, unless it is the
 * programs' only activity.
 */
const SELDOM_MS = 10_000;

/**
 * Pairs of counters that show that a program is working. The second counter of a pair is used while the first is zero.
 * The first pair is for publishing and the second for consuming. The third is for answering requests, and is used only
 * if the program does neither.
 */
const ACTIVITY_COUNTERS = [
  ['answered', 'published'],
  ['acked', 'taken'],
  ['replied', 'received'],
] as const;
type Activity = { program: string; count: (typeof ACTIVITY_COUNTERS)[number][number] };

const MISSING: Record<Activity['count'], string> = {
  answered: 'had no publish acked',
  published: 'published nothing',
  acked: 'acked no message',
  taken: 'took no message',
  replied: 'answered no request',
  received: 'got no message',
};

type Count = keyof Counts | keyof WatchedProgram['other'];

function countsOf({ total, other }: WatchedProgram): Record<Count, number> {
  return { ...total, ...other };
}

/**
 * Returns, for each program, the counters in `ACTIVITY_COUNTERS` that show it to be working: those above their value in
 * `since`, or above zero if there is no `since`.
 */
function activitiesOf(
  programs: readonly WatchedProgram[],
  since?: ReadonlyMap<string, Record<Count, number>>,
): Activity[] {
  return programs.flatMap((program) => {
    const now = countsOf(program);
    const usesStreams = now.answered + now.taken > 0;
    return ACTIVITY_COUNTERS.slice(0, usesStreams ? 2 : 3).flatMap((counts) => {
      const count = counts.find((count) => now[count] > 0);
      return count !== undefined && now[count] > (since?.get(program.name)?.[count] ?? 0)
        ? [{ program: program.name, count }]
        : [];
    });
  });
}

/**
 * Starts, watches and kills the programs that `jetlab try` tests. These are all programs that connect after the user's
 * command has started, or else the running program that `--client` names.
 */
export class ProgramUnderTest {
  /** Whether the command ends by itself when its work is done. It is then run once for each situation. */
  isJob = false;
  /** `kills` has the times at which Jetlab killed an instance, and `starts` those at which it restarted the command. */
  readonly kills: number[] = [];
  readonly starts: number[] = [];
  /** The consumers and subscriptions that a running program had before the trial. */
  earlier: Pick<WatchedProgram, 'consumers' | 'subscriptions'> = { consumers: [], subscriptions: [] };
  readonly #view: LabView;
  readonly #command: ProgramCommand | null;
  /** The programs that were connected before the command ran. */
  readonly #others: ReadonlySet<string>;
  readonly #names = new Set<string>();
  readonly #instances: Instance[] = [];
  readonly #since = Date.now();
  #signs: Activity[] = [];
  /** How many kinds of activity the programs had shown when `learn` ended, including one-time activity at startup. */
  #kinds = 0;
  /** The longest time that a run of the job took. */
  #jobMs = 0;

  constructor(view: LabView, command: ProgramCommand | null, client: string | null) {
    this.#view = view;
    this.#command = command;
    this.#others = new Set(view.programs.flatMap(({ name, nodes }) => (nodes.length > 0 ? [name] : [])));
    if (client === null) return;
    if (!this.#others.has(client)) throw faultError('program-unknown', { name: client, known: [...this.#others] });
    this.#names.add(client);
  }

  get isOwnProcess(): boolean {
    return this.#command !== null;
  }

  get programs(): WatchedProgram[] {
    const { consumers, subscriptions } = this.earlier;
    return this.#view.programs
      .filter(({ name }) => this.#names.has(name))
      .map((program) => ({
        ...program,
        consumers: program.consumers.length > 0 ? program.consumers : consumers,
        subscriptions: [...new Set([...subscriptions, ...program.subscriptions])],
      }));
  }

  /**
   * The programs, reduced to their recurring activity as `learn` observed it. A program's subjects are included only if
   * it kept publishing, and its consumers only if it kept consuming.
   */
  get atWork(): WatchedProgram[] {
    return this.programs.map((item) => {
      const [publishes, takes] = ACTIVITY_COUNTERS.map((counts) =>
        this.#signs.some(({ program, count }) => program === item.name && counts.some((is) => is === count)),
      );
      return { ...item, subjects: publishes ? item.subjects : [], consumers: takes ? item.consumers : [] };
    });
  }

  get names(): string[] {
    return [...this.#names];
  }

  /** The instance that has exited by itself. */
  get ended(): Instance | undefined {
    return this.#instances.find((instance) => instance.ended !== null);
  }

  sum(count: Count): number {
    return this.programs.reduce((sum, program) => sum + countsOf(program)[count], 0);
  }

  /** Starts the command for the first time, and finds its programs. @throws JetlabError `program-not-tried` */
  async begin(): Promise<void> {
    const isConnected = this.#command === null || (await this.#start(() => this.adopt()));
    const hidden = this.programs.find(({ noTrips }) => noTrips !== null);
    if (hidden)
      throw notTried(
        hidden.noTrips ?? '',
        'For the trial, let it connect to a nats:// address without TLS. `jetlab access` shows how the lab is set.',
      );
    if (isConnected) return;
    const [twin] = this.#twins();
    if (twin)
      throw notTried(
        `Another ${twin.name} was connected before it, and Jetlab cannot tell them apart.`,
        'End the other one, or try that one with --client.',
      );
    throw notTried(
      this.ended?.endWords ?? `It has not connected to the lab within ${formatLength(CONNECTS_MS)}.`,
      `It must connect to ${this.#url()}, which it gets as NATS_URL. --show-output shows what it prints.`,
    );
  }

  /**
   * Waits for a condition, or for the end of the command. If the command has ended, also waits for its final counters.
   */
  async until(isTrue: () => boolean, withinMs: number): Promise<void> {
    await this.#view.until(() => this.adopt() && (isTrue() || this.ended !== undefined), withinMs);
    // Wait for fresh counters, because a short job can do all its work between two updates.
    if (this.ended) await this.#view.refresh();
  }

  /**
   * Watches the programs for at least `leastMs`, and remembers their recurring activity. Activity that occurs only at
   * the start, such as filling a stream, is not expected later. Returns `false` if they do nothing.
   *
   * @param isHopeless ends the wait early
   */
  async learn(leastMs: number, isHopeless = () => false): Promise<boolean> {
    const start = new Map(this.programs.map((program) => [program.name, countsOf(program)]));
    const signs = (since?: typeof start) => activitiesOf(this.programs, since);
    await this.until(() => false, leastMs);
    await this.until(() => signs(start).length === signs().length || isHopeless(), SELDOM_MS);
    await this.until(() => signs(start).length > 0 || isHopeless(), RESUME_TIMEOUT_MS - SELDOM_MS);
    if (this.ended?.exitCode === 0) {
      this.isJob = true;
      // Wait for the programs' subjects, which the host lists a second after their publishes.
      await this.#view.until(
        () => this.programs.every(({ total, subjects }) => total.published === 0 || subjects.length > 0),
        3_000,
      );
    }
    this.#signs = signs(this.isJob ? undefined : start);
    this.#kinds = signs().length;
    return this.#signs.length > 0;
  }

  /** Runs `learn` again if the programs have begun a new kind of activity, such as publishing their first result. */
  async learnLateWork(): Promise<void> {
    if (this.isJob || this.ended) return;
    await this.#view.refresh();
    if (activitiesOf(this.programs).length <= this.#kinds) return;
    const known = this.#signs;
    await this.learn(0);
    this.#signs = [...known, ...this.#signs];
  }

  /**
   * Waits until each program has resumed the activity that `learn` observed; a job must exit with code 0 instead.
   * Returns `null` on success, and otherwise the mistake that explains why not.
   */
  async whyNotGoingOn(withinMs = RESUME_TIMEOUT_MS): Promise<Mistake | null> {
    if (this.isJob) return this.#whyNotFinished(withinMs);
    const countOf = ({ program, count }: Activity) =>
      this.programs.flatMap((item) => (item.name === program ? countsOf(item)[count] : []))[0] ?? 0;
    await this.#view.refresh();
    const before = this.#signs.map(countOf);
    const stalled = () => this.#signs.find((sign, i) => countOf(sign) <= (before[i] ?? 0));
    await this.#view.until(() => stalled() === undefined || this.ended !== undefined, withinMs);
    const [sign, ended] = [stalled(), this.ended];
    const mistake = { program: sign?.program ?? this.names[0] ?? '', count: 1, message: null };
    if (ended) return { ...mistake, kind: 'ended', did: ended.endWords };
    if (sign === undefined) return null;
    const time = formatLength(withinMs);
    const hasNone = this.programs.find(({ name }) => name === sign.program)?.nodes.length === 0;
    if (hasNone)
      return { ...mistake, kind: 'no-reconnect', did: `It had no connection for ${time}, although all nodes were up.` };
    return { ...mistake, kind: 'silent', did: `It ${MISSING[sign.count]} for ${time}, although no fault was set.` };
  }

  /**
   * Finds out whether a command that has just exited with code 0 is a job, by running it again without a fault. The
   * exit code alone is no proof: a long-running program can exit with 0 too, when its connection closes.
   */
  async endsByItself(): Promise<boolean> {
    const { exitCode, startedAt = 0, endedAt } = this.ended ?? {};
    if (exitCode !== 0 || this.isJob) return false;
    this.runAgain();
    await this.#view.until(() => this.ended !== undefined, 1.25 * ((endedAt ?? 0) - startedAt) + 3_000);
    this.isJob = this.ended?.exitCode === 0;
    return this.isJob;
  }

  /** Kills all instances and starts the command again, without waiting for it to connect. */
  runAgain(): void {
    while (this.#instances.length > 0) this.kill();
    this.starts.push(Date.now());
    if (this.#command) this.#spawn(this.#command);
  }

  /** Stalls the oldest instance, or lets it continue. */
  setStalled(isStalled: boolean): void {
    this.#instances[0]?.setStalled(isStalled);
  }

  /** Adds the programs that have connected since the command began. Returns whether there is any program to test. */
  adopt(): boolean {
    if (this.#command === null) return true;
    for (const { name, connectedAt } of this.#view.programs) {
      const isMeant = name === (this.#command.ofProject?.name ?? name);
      if (isMeant && connectedAt >= this.#since && !this.#others.has(name)) this.#names.add(name);
    }
    return this.#names.size > 0;
  }

  /** Starts one more instance of the command. Returns `false` if it does not connect. */
  async add(): Promise<boolean> {
    await this.#view.refresh();
    const connections = () => this.programs.reduce((sum, { nodes }) => sum + nodes.length, 0);
    const before = connections();
    return this.#start(() => connections() > before);
  }

  /** Kills the oldest instance, or the newest. */
  kill(which: 'oldest' | 'newest' = 'oldest'): void {
    const instance = which === 'oldest' ? this.#instances.shift() : this.#instances.pop();
    instance?.kill();
    if (instance?.ended === null) this.kills.push(Date.now());
    if (instance?.exitCode === 0) this.#jobMs = Math.max(this.#jobMs, (instance.endedAt ?? 0) - instance.startedAt);
  }

  /** Kills all instances, and starts one new one. */
  async restart(): Promise<boolean> {
    while (this.#instances.length > 0) this.kill();
    await this.#view.until(() => this.programs.every(({ nodes }) => nodes.length === 0), 5_000);
    this.starts.push(Date.now());
    return this.add();
  }

  async stop(): Promise<void> {
    await Promise.all(this.#instances.splice(0).map((instance) => instance.stop()));
  }

  async #whyNotFinished(withinMs: number): Promise<Mistake | null> {
    await this.#view.until(() => this.ended !== undefined, this.#jobMs + withinMs);
    const mistake = { program: this.names[0] ?? '', count: 1, message: null };
    if (this.ended) return this.ended.exitCode === 0 ? null : { ...mistake, kind: 'ended', did: this.ended.endWords };
    return { ...mistake, kind: 'silent', did: `It had not ended ${formatLength(withinMs)} after its usual time.` };
  }

  async #start(isConnected: () => boolean): Promise<boolean> {
    if (this.#command === null) return false;
    const instance = this.#spawn(this.#command);
    await this.#view.until(
      () => isConnected() || instance.ended !== null || (this.#names.size === 0 && this.#twins().length > 0),
      CONNECTS_MS,
    );
    if (instance.ended !== null) await this.#view.refresh();
    return isConnected();
  }

  #spawn(command: ProgramCommand): Instance {
    const instance = new Instance(command, { NATS_URL: this.#url() });
    const { pid } = instance;
    this.#instances.push(instance);
    // If the claim fails, each connection keeps its own name.
    if (pid !== undefined)
      this.#view.host.call('runner.claim', { pid, name: command.ofProject?.name ?? null }).catch(() => undefined);
    return instance;
  }

  #twins(): WatchedProgram[] {
    return this.#view.programs.filter(({ name, connectedAt }) => connectedAt >= this.#since && this.#others.has(name));
  }

  /**
   * The `NATS_URL` for the program. It names one node, because not every client accepts a list. The client discovers
   * the other nodes from that one.
   */
  #url(): string {
    return clientUrls(this.#view.lab)[0] ?? '';
  }
}

export function notTried(reason: string, remedy: string): JetlabError {
  return trialError('program-not-tried', { reason, wayOut: remedy });
}
