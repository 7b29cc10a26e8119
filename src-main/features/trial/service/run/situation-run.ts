import { isDeepStrictEqual } from 'node:util';
import { isJetlabError } from '#basics/errors/errors.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { isTrip } from '#broker/cluster/fault/model/trip.ts';
import {
  SITUATIONS,
  type Situation,
  type SituationAim,
  type SituationId,
} from '#broker/observe/verdict/model/situations.ts';
import type { Lease, Mistake, ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import { isUnseen } from '../../model/checks.ts';
import type { Played } from '../../model/played.ts';
import { aimsOf } from './aims.ts';
import { crash, killableOf } from './crash.ts';
import { BOUND_MS, Faults } from './faults.ts';
import { startJob } from './get-going.ts';
import type { TrialContext } from './plan.ts';
import { RESUME_TIMEOUT_MS } from './program-under-test.ts';
import { hasShownNothing, maxHits, repeated } from './repeats.ts';
import { leasesOf, nextWrite, stallHolder } from './stall-holder.ts';
import { isDriven, missingStream, showsNothing, whyNoWork } from './steady.ts';
import { settle, verdictOf, type Period } from './verdicts.ts';

/**
 * How long a program may take to resume its work while a node is down. An election takes 4 to 9 s, and a split vote
 * adds another 4 to 9 s.
 */
const MEANWHILE_MS = 25_000;
const NO_SUCCESSOR_MS = 5_000;
const SECOND_INSTANCE_MS = 1_000;
/**
 * The delay per message that slows down a job (a program that exits when its work is done) until a cluster fault
 * has begun. Without the delay, a short job could end before the fault.
 */
const JOB_PACE_MS = 200;

/**
 * Runs one situation. It begins and ends with a healthy lab and a working program:
 *
 *     inject the faults ──► wait ──► heal ──► does the program resume? ──► wait for retries ──► verdict ──► --check
 */
export class SituationRun {
  /** The time span over which this situation is judged; `null` if the situation was not played. */
  period: Period | null = null;
  /** Set if the situation applies to the program, but Jetlab cannot play it. */
  isUntried = false;
  readonly #id: SituationId;
  readonly #context: TrialContext;
  readonly #situation: Situation;
  #seen: Pick<Played, 'skipped' | 'proofs' | 'wentOn' | 'mistakes' | 'unknown' | 'check'> = nothingSeen();
  #verdict: ProgramVerdict | null = null;
  #tookMs = 0;
  #isOneAtATime = false;
  #isRepeating = false;

  constructor(id: SituationId, context: TrialContext) {
    this.#id = id;
    this.#context = context;
    this.#situation = SITUATIONS[id];
  }

  get played(): Played {
    const [seen, verdict] = [this.#seen, this.#verdict];
    const { feed, underTest } = this.#context;
    // In these cases the programs were waiting for Jetlab to send messages, so their longest pause does not count
    // against them.
    const wasUnfed = this.#isOneAtATime || (this.#id === 'steady' && feed !== null) || underTest.isJob;
    return {
      ...seen,
      id: this.#id,
      title: this.#situation.title,
      tookMs: this.#tookMs,
      verdict: verdict && wasUnfed ? { ...verdict, longestPauseMs: null } : verdict,
      mistakes: [...(verdict?.mistakes ?? []), ...seen.mistakes],
      unknown: [...seen.unknown, ...(verdict === null ? [] : this.#openQuestions(verdict))],
    };
  }

  /**
   * Replaces the verdict with the one from the check at the end of the trial. `longestPauseMs` keeps its earlier value,
   * because that check covers a longer period, which may include a pause that the next situation caused.
   */
  revise(verdict: ProgramVerdict): void {
    this.#verdict = { ...verdict, longestPauseMs: this.#verdict?.longestPauseMs ?? null };
  }

  skip(reason: string): void {
    this.#seen.skipped = reason;
  }

  /** Records that the situation cannot be judged. */
  leaveOpen(reason: string): void {
    this.#seen.unknown.push(reason);
  }

  /**
   * Runs the first situation, which has no fault and judges the program from its start. Returns the reason if no other
   * situation can be run.
   */
  async watch(): Promise<string | null> {
    const context = this.#context;
    const { underTest, startedAt: from } = context;
    const isAtWork = await underTest.learn(SITUATIONS.steady.lasts, () => showsNothing(context));
    const { drive, view, patienceMs } = context;
    // The first run can fail, because it begins before the program has.
    if (drive && underTest.sum('answered') + underTest.sum('taken') === 0)
      await view.until(() => drive.successes > 0 || drive.finished > 1, patienceMs);
    const period = { from, to: Date.now() };
    const noWork = whyNoWork(await verdictOf(period, context), context);
    if (noWork === null) this.#verdict = await settle((this.period = period), context);
    // Learn the activity again, because a slow or batching worker may publish its first result only now.
    if (this.#verdict) await underTest.learnLateWork();
    const blocked = noWork ?? (this.#verdict && whyNoWork(this.#verdict, context));
    context.work = this.#verdict?.work ?? [];
    context.alternating = this.#verdict?.alternating ?? [];
    // A subject without a stream makes this situation inconclusive, because its publishes cannot be tested. It does not
    // block the other situations.
    const missing = blocked === null && this.#verdict ? missingStream(this.#verdict) : null;
    if (missing !== null) this.leaveOpen(missing);
    if (blocked !== null) this.leaveOpen(blocked);
    else if (!isAtWork && !underTest.ended)
      this.leaveOpen('It has done nothing since its start. Give --drive a command that makes it work.');
    else {
      const stuck = await underTest.whyNotGoingOn();
      underTest.isJob ||= underTest.ended?.exitCode === 0;
      this.#wentOn(underTest.isJob && underTest.ended?.exitCode === 0 ? null : stuck);
      await this.#check();
    }
    this.#tookMs = Date.now() - from;
    if (this.#seen.wentOn === false) return 'The program does not keep working when nothing goes wrong.';
    return this.#seen.wentOn && this.#seen.check?.result !== 'not-checked' ? null : 'The trial ended in steady.';
  }

  async run(): Promise<void> {
    const startedAt = Date.now();
    const { feed, underTest } = this.#context;
    try {
      await this.#play();
      // The program may be a job that has simply finished its work during this situation. If so, play the situation
      // again from the job's start.
      if (this.#seen.wentOn === false && (await underTest.endsByItself())) {
        this.#seen = nothingSeen();
        await this.#play();
      }
      if (this.period !== null) await this.#check();
    } catch (error) {
      if (isJetlabError(error, 'unsupported-here')) this.#cannotPlay(error.message);
      else if (isJetlabError(error) && ['aim-unresolved', 'fault-impossible', 'group-unknown'].includes(error.code))
        this.leaveOpen(error.message);
      else throw error;
    } finally {
      if (feed) feed.isPaused = false;
      this.#tookMs = Date.now() - startedAt;
    }
  }

  async #play(): Promise<void> {
    const context = this.#context;
    const { underTest, feed } = context;
    const { process, needs } = this.#situation;
    const leases = needs === 'lease' ? await leasesOf(context) : [];
    const aims = aimsOf(this.#situation, context, leases);
    if (typeof aims === 'string') return this.skip(aims);
    if (process && !underTest.isOwnProcess) return this.#withoutProcess();
    if (process === 'killed' && killableOf(aims, context).length === 0)
      return this.#cannotPlay('Only --drive or --check shows what a killed publisher must send again.');
    if (underTest.isJob && process === 'one-of-two-killed') return this.skip('The program is a job that ends.');

    // Do not send one message at a time to a worker that combines several inputs into one result. Without other
    // messages beside the redelivered one, the worker would produce no visible duplicate.
    const isAlone = this.#situation.isOneAtATime === true && !context.work.some((work) => work.combinesInputs);
    const isOneAtATime = isAlone && !underTest.isJob && (await this.#quiet());
    const period: Period = { from: this.period?.from ?? Date.now(), to: Infinity };
    this.#isOneAtATime = isOneAtATime;
    // A worker that batches cannot take inputs one at a time, so let it finish its open batch first. The fault would
    // otherwise hit an input of the previous situation.
    if (this.#situation.isOneAtATime === true && !isAlone)
      await settle(
        { from: Math.max(context.startedAt, period.from - RESUME_TIMEOUT_MS / 3), to: period.from },
        context,
      );
    const hit = () =>
      process === 'killed'
        ? crash(aims, context, { isOneAtATime, quiet: () => this.#quiet(), heal: (faults) => this.#heal(faults) })
        : this.#injectInTurn(aims, isOneAtATime);
    if (process === 'one-of-two-stalled') await this.#stall(leases, period);
    else if (process === 'killed' || process === undefined) await hit();
    else if (await this.#addInstance()) await this.#inject(aims, false);
    if (this.#seen.skipped !== null) return;

    const decide = async () => (this.#verdict = await settle((this.period = { ...period, to: Date.now() }), context));
    const needsAnother = () => this.#seen.unknown.length === 0 && hasShownNothing(this.#id, this.#verdict);
    const hitResult = async () => {
      for (let count = 1; count < maxHits(this.#situation, aims) && needsAnother(); count++) {
        this.#isRepeating = true;
        await hit();
        if (underTest.isJob) await underTest.whyNotGoingOn();
        await decide();
      }
    };
    if (isOneAtATime && feed) {
      await decide();
      await hitResult();
      feed.isPaused = false;
    }
    const stuck = await underTest.whyNotGoingOn();
    if (!isOneAtATime) await decide();
    if (!isOneAtATime && stuck === null) await hitResult();
    if (process === 'one-of-two-stalled' && this.#seen.proofs.length > 0) underTest.kill('newest');
    // Check again that the program is still working, because a timeout can make it exit long after the fault.
    this.#wentOn(stuck ?? (await underTest.whyNotGoingOn()) ?? (await this.#whyCallsFail()));
  }

  /**
   * Injects the situation's faults. Faults that refuse publishes for a set time are injected for one aim after the
   * other, because a worker has nothing to publish while its producer's publishes are refused.
   */
  async #injectInTurn(aims: readonly SituationAim[], isOneAtATime: boolean): Promise<void> {
    const { needs, lasts } = this.#situation;
    if (needs !== 'waits' || lasts === 'over') return this.#inject(aims, isOneAtATime);
    for (const [i, aim] of aims.entries()) {
      if (i > 0 && (await this.#context.underTest.whyNotGoingOn()) !== null) return;
      await this.#inject([aim], isOneAtATime);
    }
  }

  /** Injects the faults of the situation, waits for their duration, and clears them. */
  async #inject(aims: readonly SituationAim[], isOneAtATime: boolean): Promise<void> {
    const { view, underTest, feed } = this.#context;
    const { lasts, process } = this.#situation;
    const all = aims.map((aim) => this.#situation.faults(aim).map((one) => (this.#isRepeating ? repeated(one) : one)));
    const areTrips = all.flat().length > 0 && all.flat().every(isTrip);
    const hasEnded = () => underTest.ended !== undefined;
    await using pace = new Faults(view);
    await using faults = new Faults(view);
    const refused = underTest.sum('refused');
    if (underTest.isJob && !areTrips) await this.#startSlowJob(aims, pace);
    // Inject faults that hit single messages (trips) for every aim, but a cluster fault only for the first aim.
    await faults.inject(areTrips ? all.flat() : (all[0] ?? []));
    if (underTest.isJob && areTrips) await startJob(this.#context);
    if (isOneAtATime) await feed?.sendRound();

    // A trip that lasts for a set time is proved only when it ends, so treat the first refused publish as the sign that
    // it took effect.
    const hasTakenEffect = () => (areTrips && lasts !== 'over' ? underTest.sum('refused') > refused : faults.areProved);
    await view.until(() => hasTakenEffect() || (areTrips && hasEnded()), areTrips ? RESUME_TIMEOUT_MS : BOUND_MS);
    if (underTest.isJob && !areTrips && underTest.ended?.exitCode === 0)
      this.leaveOpen('The job had ended before the fault began. Give it more work.');
    await pace.clear();
    if (typeof lasts === 'number') await view.until(hasEnded, lasts);
    if (lasts === 'meanwhile') await underTest.whyNotGoingOn(this.#canGoOn() ? MEANWHILE_MS : NO_SUCCESSOR_MS);
    if (lasts === 'over' && !areTrips) await view.until(() => faults.areOver, BOUND_MS);
    if (process === 'one-of-two-killed') {
      underTest.kill();
      this.#seen.proofs.push('Jetlab killed the older of two instances.');
    }
    await this.#heal(faults);
  }

  async #startSlowJob(aims: readonly SituationAim[], pace: Faults): Promise<void> {
    const { view, underTest } = this.#context;
    const slow = ({ program, subject }: SituationAim): FaultRecipe => ({
      kind: subject === undefined ? 'program.slow-delivery' : 'program.delay-ack',
      program,
      count: 1_000,
      delayMs: JOB_PACE_MS,
    });
    const done = () => underTest.sum('published') + underTest.sum('taken');
    await view.refresh();
    const before = done();
    await pace.inject(aims.map(slow));
    await startJob(this.#context);
    await view.until(() => done() > before || underTest.ended !== undefined, RESUME_TIMEOUT_MS);
  }

  async #stall(leases: readonly Lease[], period: Period): Promise<void> {
    if (process.platform === 'win32') return this.#cannotPlay('Jetlab cannot stall a process on Windows.');
    // Wait until the first instance holds the lease, before a second instance is started.
    if ((await nextWrite(leases, this.#context)) === null)
      return this.leaveOpen('The program did not renew its lease.');
    if (!(await this.#addInstance())) return;
    period.stalledAt = Date.now();
    const proof = await stallHolder(leases, this.#context);
    if (proof !== null) return void this.#seen.proofs.push(proof);
    this.leaveOpen('The other instance did not take the lease. For the trial, give the lease a TTL below 40 s.');
    this.#context.underTest.kill('newest');
  }

  /**
   * Handles a situation that needs a kill or a stall, for a program that Jetlab did not start. The situation is
   * skipped, except that a crash is inconclusive if the program may ack before its result is stored.
   */
  #withoutProcess(): void {
    const reason = 'Jetlab kills or stalls only a program that it has started.';
    const risky = this.#context.work.find((work) => isUnseen(work) || work.ackedEarly > 0);
    if (this.#id !== 'crash' || risky === undefined) return this.#cannotPlay(reason);
    const risk = risky.ackedEarly > 0 ? 'acks before its result is stored' : 'may ack before its work is done';
    this.leaveOpen(`${risky.program} ${risk}. ${reason} Give its command after --.`);
  }

  /** If only the runs of `--drive` show that the programs work, waits until one that begins now has succeeded. */
  async #whyCallsFail(): Promise<Mistake | null> {
    const { drive, underTest, view } = this.#context;
    const shown = underTest.sum('answered') + underTest.sum('taken') + underTest.sum('replied');
    if (drive === null || shown > 0 || !isDriven(this.#context)) return null;
    const before = drive.successes;
    if (await view.until(() => drive.successes > before + 1, RESUME_TIMEOUT_MS)) return null;
    const did = `The command of --drive has failed for ${formatLength(RESUME_TIMEOUT_MS)}, although no fault was set. ${drive.failure ?? ''}`;
    return { kind: 'silent', program: underTest.names.join(', '), count: 1, message: null, did };
  }

  #cannotPlay(reason: string): void {
    this.isUntried = true;
    this.skip(reason);
  }

  /**
   * Lists why the situation is inconclusive: what the verdict leaves open, and signs that the fault missed what it
   * should test.
   */
  #openQuestions({ unknown, open, work, published }: ProgramVerdict): string[] {
    const { needs } = this.#situation;
    const questions = [...unknown, ...(open === 0 ? [] : [`Jetlab stopped waiting for ${open} of the messages.`])];
    if (this.#id === 'redelivery' && work.every(({ again }) => again === 0))
      questions.push(
        'Its consumer did not deliver the message again. It needs ack_policy explicit, and a max_deliver above 1.',
      );
    if (this.#context.underTest.isJob && published === 0 && (needs === 'publishes' || needs === 'waits'))
      questions.push('The job sent only messages that an earlier run had stored. Give each run other rows or ids.');
    return questions;
  }

  async #heal(faults: Faults): Promise<void> {
    const { proofs, unknown } = await faults.heal();
    this.#seen.proofs.push(...proofs);
    this.#seen.unknown.push(...unknown);
  }

  async #check(): Promise<void> {
    const { check, underTest, feed } = this.#context;
    if (check === null) return;
    await this.#quiet();
    const result = (this.#seen.check = await check.run(this.#id, this.#context));
    if (feed) feed.isPaused = false;
    if (result.result !== 'found') return;
    this.#seen.mistakes.push({
      kind: 'check-failed',
      program: underTest.names.join(', '),
      count: 1,
      message: null,
      did: result.text,
    });
  }

  #wentOn(stuck: Mistake | null): void {
    this.#seen.wentOn = stuck === null;
    if (stuck) this.#seen.mistakes.push(stuck);
  }

  /**
   * Pauses Jetlab's test messages, and waits until the programs have finished the messages that they already received.
   * Returns whether the programs are then idle, which means that they work only in response to Jetlab's messages.
   */
  async #quiet(): Promise<boolean> {
    const context = this.#context;
    const { view, underTest, feed } = context;
    if (feed === null) return false;
    const totals = () => underTest.programs.map(({ total }) => total);
    feed.isPaused = true;
    for (let tries = 0; tries < 5; tries++) {
      await view.refresh();
      const before = totals();
      await settle({ from: Math.max(context.startedAt, Date.now() - RESUME_TIMEOUT_MS / 3), to: Date.now() }, context);
      await view.refresh();
      if (isDeepStrictEqual(totals(), before)) return true;
    }
    feed.isPaused = false;
    return false;
  }

  async #addInstance(): Promise<boolean> {
    const { underTest, view } = this.#context;
    const isUp =
      (await underTest.add()) && !(await view.until(() => underTest.ended !== undefined, SECOND_INSTANCE_MS));
    if (isUp) return true;
    this.#cannotPlay(
      `A second instance does not run beside the first. ${underTest.ended?.endWords ?? 'It does not connect.'}`,
    );
    underTest.kill('newest');
    return false;
  }

  /** Whether the programs can keep working without one node: they use no stream, or one with enough replicas. */
  #canGoOn(): boolean {
    const { view, underTest } = this.#context;
    const used = underTest.atWork.flatMap(({ streams, consumers }) => [
      ...streams,
      ...consumers.map(({ stream }) => stream),
    ]);
    return (
      used.length === 0 ||
      view.groups.some(
        ({ kind, stream, replicas }) => kind === 'stream' && used.includes(stream ?? '') && replicas >= 3,
      )
    );
  }
}

function nothingSeen(): Pick<Played, 'skipped' | 'proofs' | 'wentOn' | 'mistakes' | 'unknown' | 'check'> {
  return { skipped: null, proofs: [], wentOn: null, mistakes: [], unknown: [], check: null };
}
