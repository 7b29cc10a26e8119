import type { FaultRecipe } from '#broker/cluster/fault/model/fault.ts';
import { MAX_HITS } from '#broker/cluster/fault/model/trip.ts';
import { SITUATIONS, type SituationAim } from '#broker/observe/verdict/model/situations.ts';
import { aimsOf } from './aims.ts';
import { Faults } from './faults.ts';
import { startJob } from './get-going.ts';
import type { TrialContext } from './plan.ts';
import { RESUME_TIMEOUT_MS } from './program-under-test.ts';
import { settle } from './verdicts.ts';

/**
 * How long to wait for the running `--drive` call to end before Jetlab kills the program. A call that takes longer is
 * stuck on the publish that the trip dropped.
 */
const CALL_ENDS_MS = 1_000;
/** How long to wait for a result that follows the ack, before the worker gets another input. */
const LATE_RESULT_MS = 3_000;
/**
 * If a worker acks sooner than this after a delivery, Jetlab suspects that it acks first and does the work afterwards.
 */
const QUICK_ACK_MS = 50;
/**
 * How many inputs to send at once to a worker that acks quickly. The kill comes 0.3 s after an ack, and the worker must
 * still be busy then.
 */
const BURST = 10;

/** What `crash` needs from the running situation. */
interface RunningSituation {
  /** Whether Jetlab's regular test messages are paused, so that the programs get only those that `crash` sends. */
  isOneAtATime: boolean;
  /** Waits until the programs have finished the test messages that Jetlab has sent. */
  quiet(): Promise<unknown>;
  heal(faults: Faults): Promise<void>;
}

/**
 * Keeps the entries of `aims` (each a program with its stream or consumer) whose program can be judged after a kill. A
 * worker can always be judged, because its consumer shows which messages must be processed again. A publisher can be
 * judged only with `--drive` or `--check`.
 */
export function killableOf(aims: readonly SituationAim[], { drive, check }: TrialContext): SituationAim[] {
  return aims.filter((aim) => !isPublisher(aim) || drive !== null || check !== null);
}

/**
 * Kills each program at several points (✕) of a piece of work, and restarts the user's command after each kill:
 *
 *     input ──► ✕ ──► result ──► ✕ ──► further result ──► ✕ ──► ack ──► ✕
 *
 * The last kill applies only to a worker that publishes no result, whose work therefore only `--check` can verify.
 */
export async function crash(
  aims: readonly SituationAim[],
  context: TrialContext,
  situation: RunningSituation,
): Promise<void> {
  const { view, underTest, check } = context;
  const from = Date.now();
  const recover = async () => {
    if (situation.isOneAtATime) return situation.quiet();
    if (!underTest.isJob) await settle({ from, to: Date.now() }, context);
    return underTest.whyNotGoingOn();
  };
  const trips = killableOf(aims, context).flatMap((aim) => tripsOf(aim, context));
  for (const [i, trip] of trips.entries()) {
    if (i > 0) await recover();
    if (!(await killAt(trip, context, situation))) return;
  }
  for (const { trip, isLate } of furtherTripsOf(aims, context)) {
    await recover();
    if (!(await killAt(trip, context, situation, isLate ? LATE_RESULT_MS : 'after-ack'))) return;
  }
  if (check === null || underTest.isJob || aims.every(({ subject }) => subject !== undefined)) return;
  // Kill the program once more, right after an ack. The earlier kills dropped the ack, so the message was redelivered.
  // So those kills could not reveal that a program loses work by acking before it does the work.
  await recover();
  const acked = underTest.sum('acked');
  const isQuick = context.work.every(({ workMs }) => (workMs ?? 0) < QUICK_ACK_MS);
  for (let sent = 0; sent < (isQuick ? BURST : 1); sent++) await giveWork(context, situation);
  if (await view.until(() => underTest.sum('acked') > acked, RESUME_TIMEOUT_MS)) await underTest.restart();
}

function isPublisher({ subject, consumer }: SituationAim): boolean {
  return subject !== undefined && consumer === undefined;
}

/**
 * Returns the trips (faults that hit one message) that trigger the kills: one before the result is stored, and one
 * after it is stored but before the work is marked as done. A worker that publishes several results on one subject is
 * also killed after its first result.
 */
function tripsOf(aim: SituationAim, { underTest, work }: TrialContext): FaultRecipe[] {
  const { program, subject, consumer } = aim;
  const first = SITUATIONS.crash.faults(aim);
  if (subject === undefined) return first;
  // Omit the consumer's name if the worker has only one, because an ephemeral consumer gets a new name after the first
  // kill.
  const isOnly = work.filter((item) => item.program === program && item.acked > 0).length === 1;
  const waits = underTest.programs.some(({ name, streams }) => name === program && streams.length > 0);
  const afterResult: FaultRecipe[] = waits ? [{ kind: 'program.lose-ack', program, subject, count: 1 }] : [];
  const hasSeveral = work.some((item) => item.program === program && item.hasSeveralResults);
  if (consumer !== undefined)
    return [
      ...first,
      ...(hasSeveral ? afterResult : []),
      { kind: 'program.lose-delivery-ack', program, consumer: isOnly ? undefined : consumer, count: 1 },
    ];
  return [...first, ...afterResult];
}

/**
 * Returns a trip for each further subject on which a worker publishes results, because the trips of `tripsOf` hit only
 * the first subject. `isLate` is true if the worker stores that result after it has acked the input.
 */
function furtherTripsOf(
  aims: readonly SituationAim[],
  context: TrialContext,
): { trip: FaultRecipe; isLate: boolean }[] {
  const outlets = aimsOf(SITUATIONS['publish-lost'], context, []);
  if (typeof outlets === 'string') return [];
  return outlets
    .filter(({ program, subject }) => !aims.some((aim) => aim.program === program && aim.subject === subject))
    .flatMap((outlet) => {
      const own = context.work.filter(({ program, acked }) => program === outlet.program && acked > 0);
      if (!own.some(({ resultsIn }) => resultsIn.includes(outlet.stream))) return [];
      const isLate = own.some(({ lateIn }) => lateIn.includes(outlet.stream));
      return SITUATIONS.crash.faults(outlet).map((trip) => ({ trip, isLate }));
    });
}

/**
 * Kills the program when the trip hits, and restarts it. Returns `false` if the program exited by itself before the
 * kill.
 *
 * @param nextInput when Jetlab sends the worker another input if the trip has not hit yet: after this many
 *   milliseconds, or as soon as the worker has acked
 */
async function killAt(
  trip: FaultRecipe,
  context: TrialContext,
  situation: RunningSituation,
  nextInput: number | 'after-ack' = Infinity,
): Promise<boolean> {
  const { view, underTest, drive, work } = context;
  await using faults = new Faults(view);
  await using retries = new Faults(view);
  await faults.inject([trip]);
  // Drop the retries too, so that a quick retry does not store the result before the kill.
  if (trip.kind === 'program.lose-publish') await retries.inject([{ ...trip, count: MAX_HITS }]);
  const isHit = () => faults.areProved || underTest.ended !== undefined;
  // If only some inputs lead to a result, give the worker one input after another until it produces a result.
  const skipsSomeInputs =
    situation.isOneAtATime && (nextInput === 'after-ack' || work.some(({ hasOptionalResults }) => hasOptionalResults));
  const roundMs = nextInput === 'after-ack' ? Infinity : nextInput;
  const deadline = Date.now() + RESUME_TIMEOUT_MS;
  do {
    const acked = underTest.sum('acked');
    await giveWork(context, situation);
    const waitMs = Math.min(deadline - Date.now(), situation.isOneAtATime ? roundMs : Infinity);
    await view.until(() => isHit() || (skipsSomeInputs && underTest.sum('acked') > acked), waitMs);
  } while (!isHit() && Date.now() < deadline);
  // Let the `--drive` call that caused this work finish first. If the kill made that call fail, its caller would know,
  // and the lost work would not count as a mistake.
  if (drive !== null && !work.some(({ acked }) => acked > 0)) {
    const { finished } = drive;
    await view.until(() => drive.finished > finished, CALL_ENDS_MS);
  }
  const hasEnded = underTest.ended !== undefined && !underTest.isJob;
  if (!hasEnded) underTest.kill();
  await retries.clear();
  await situation.heal(faults);
  if (!hasEnded) await underTest.restart();
  return !hasEnded;
}

async function giveWork(context: TrialContext, { isOneAtATime }: RunningSituation): Promise<void> {
  if (context.underTest.isJob) await startJob(context);
  else if (isOneAtATime) await context.feed?.sendRound();
}
