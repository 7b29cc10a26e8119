import type { FaultRecipe } from '#domain/lab/fault.ts';
import { SITUATIONS, type SituationAim } from '#domain/program/situations.ts';
import { MAX_HITS } from '#domain/program/trip.ts';
import { aimsOf } from './aims.ts';
import { Faults } from './faults.ts';
import { startJob } from './get-going.ts';
import type { TrialContext } from './plan.ts';
import { RESUME_TIMEOUT_MS } from './program-under-test.ts';
import { settle } from './verdicts.ts';

/**
 * How long to wait for the running `--drive` call to end before the kill. A call that takes longer is stuck on the
 * publish that the trip dropped.
 */
const CALL_ENDS_MS = 1_000;
/** How long to wait for a result that follows the ack, before the worker gets another input. */
const LATE_RESULT_MS = 3_000;

/** What `crash` needs from the running situation. */
interface RunningSituation {
  /** Whether the `Feed` is paused, so that the programs get only the messages that `crash` sends them. */
  isOneAtATime: boolean;
  /** Waits until the programs have finished the messages of the feed. */
  quiet(): Promise<unknown>;
  heal(faults: Faults): Promise<void>;
}

/**
 * The aims whose program can be judged after a kill. A worker always can, because its consumer shows what must be done
 * again. A publisher can only with `--drive` or `--check`.
 */
export function killableOf(aims: readonly SituationAim[], { drive, check }: TrialContext): SituationAim[] {
  return aims.filter((aim) => !isPublisher(aim) || drive !== null || check !== null);
}

/**
 * Kills each program in the middle of a piece of work, and starts the command again:
 *
 *     input ──► ✕ ──► result stored ──► ✕ ──► ack ──► ✕ (before each later result, and in work that --check alone sees)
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
  for (const trip of lateTripsOf(aims, context)) {
    await recover();
    if (!(await killAt(trip, context, situation, LATE_RESULT_MS))) return;
  }
  if (check === null || underTest.isJob || aims.every(({ subject }) => subject !== undefined)) return;
  // Kill the program once more, right after an ack. The kill above dropped the ack, so the message was redelivered,
  // which hides the loss in a program that acks before it works.
  await recover();
  const acked = underTest.sum('acked');
  await giveWork(context, situation);
  if (await view.until(() => underTest.sum('acked') > acked, RESUME_TIMEOUT_MS)) await underTest.restart();
}

function isPublisher({ subject, consumer }: SituationAim): boolean {
  return subject !== undefined && consumer === undefined;
}

/**
 * Returns the trips that mark the moments for a kill: one before the result is stored, and one after it is stored but
 * before the work is marked as done.
 */
function tripsOf(aim: SituationAim, { underTest }: TrialContext): FaultRecipe[] {
  const { program, subject, consumer } = aim;
  const first = SITUATIONS.crash.faults(aim);
  if (subject === undefined) return first;
  if (consumer !== undefined) return [...first, { kind: 'program.lose-delivery-ack', program, consumer, count: 1 }];
  const waits = underTest.programs.some(({ name, streams }) => name === program && streams.length > 0);
  return waits ? [...first, { kind: 'program.lose-ack', program, subject, count: 1 }] : first;
}

/**
 * Returns a trip for each further result that a worker stores after its ack. The trips of `tripsOf` miss that moment if
 * the worker stores another result before the ack, such as a status.
 */
function lateTripsOf(aims: readonly SituationAim[], context: TrialContext): FaultRecipe[] {
  const outlets = aimsOf(SITUATIONS['publish-lost'], context, []);
  if (typeof outlets === 'string') return [];
  const isLate = ({ program, stream }: SituationAim) =>
    context.work.some((work) => work.program === program && work.lateIn.includes(stream));
  return outlets
    .filter((outlet) => isLate(outlet))
    .filter(({ program, subject }) => !aims.some((aim) => aim.program === program && aim.subject === subject))
    .flatMap((outlet) => SITUATIONS.crash.faults(outlet));
}

/**
 * Kills the program when the trip hits, and restarts it. Returns `false` if it ended by itself before the kill.
 *
 * @param roundMs after this time without a hit, a fed worker gets another input
 */
async function killAt(
  trip: FaultRecipe,
  context: TrialContext,
  situation: RunningSituation,
  roundMs = Infinity,
): Promise<boolean> {
  const { view, underTest, drive, work } = context;
  await using faults = new Faults(view);
  await using retries = new Faults(view);
  await faults.inject([trip]);
  // Drop the retries too, so that a quick retry does not store the result before the kill.
  if (trip.kind === 'program.lose-publish') await retries.inject([{ ...trip, count: MAX_HITS }]);
  const isHit = () => faults.areProved || underTest.ended !== undefined;
  // If only some inputs lead to a result, the worker gets one input after the other until one does.
  const skipsSomeInputs =
    situation.isOneAtATime && work.some(({ resultsIn, isResultDue }) => resultsIn.length > 0 && !isResultDue);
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
