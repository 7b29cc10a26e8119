import { formatLength } from '#basics/text/elapsed.ts';
import type { Lease } from '#broker/observe/verdict/model/verdict.ts';
import type { TrialContext } from './plan.ts';
import { RESUME_TIMEOUT_MS } from './program-under-test.ts';
import { verdictOf } from './verdicts.ts';

/** A key that is written at least this many times counts as a lease. */
const MIN_WRITES = 3;
/** How long the stalled instance gets to write its lease again after it continues. */
const RESUMES_MS = 3_000;

/** The keys that the programs have kept renewing during the trial. */
export async function leasesOf(context: TrialContext): Promise<Lease[]> {
  const { underTest, startedAt } = context;
  const writesKeys = underTest.programs.some(({ subjects }) => subjects.some((subject) => subject.startsWith('$KV.')));
  if (underTest.isJob || !writesKeys) return [];
  const { leases } = await verdictOf({ from: startedAt, to: Date.now() }, context);
  return leases.filter(({ writes }) => writes >= MIN_WRITES);
}

/**
 * Waits until one of these leases is written, and returns it. Returns `null` after a timeout, or if the program ends.
 */
export async function nextWrite(leases: readonly Lease[], context: TrialContext): Promise<Lease | null> {
  const from = Date.now();
  while (Date.now() - from < RESUME_TIMEOUT_MS && context.underTest.ended === undefined) {
    await context.view.pause(300);
    const verdict = await verdictOf({ from, to: Date.now() }, context);
    const written = verdict.leases.find(({ subject }) => leases.some((lease) => lease.subject === subject));
    if (written) return written;
  }
  return null;
}

/**
 * Suspends the older of two instances until the newer one has taken over its lease, and then resumes the older one.
 * Returns the proof as text, or `null` if the newer instance did not take the lease.
 */
export async function stallHolder(leases: readonly Lease[], context: TrialContext): Promise<string | null> {
  const { view, underTest, startedAt } = context;
  const stalledAt = Date.now();
  let taken: Lease | null;
  underTest.setStalled(true);
  try {
    // Refresh first, so that a write that was still in flight is not attributed to the other instance.
    await view.refresh();
    taken = await nextWrite(leases, context);
  } finally {
    underTest.setStalled(false);
  }
  if (taken === null) return null;
  const proof = `One instance was stalled for ${formatLength(Date.now() - stalledAt)}, and the other wrote ${taken.subject}.`;
  const renewsMs = (stalledAt - startedAt) / Math.max(...leases.map(({ writes }) => writes));
  await view.pause(Math.min(RESUME_TIMEOUT_MS, Math.max(RESUMES_MS, 2 * renewsMs)));
  return proof;
}
