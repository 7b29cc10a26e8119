import { setTimeout as delay } from 'node:timers/promises';
import type { Proof } from './fault.ts';
import type { FaultProof } from './model/fault.ts';

/** Time limit for the check of a recovery, counted only while no other fault is active. */
const TIMEOUT_MS = 30_000;
const POLL_MS = 100;

export const HEALING: FaultProof = { state: 'pending', evidence: '', at: null, tookMs: null };

/**
 * Polls `check` until it proves that the lab has recovered from a fault, or until the time limit. The time limit does
 * not run while other faults are active, because they can delay the recovery. Never rejects. Resolves with `null` if
 * `isOver` cancels the check.
 */
export async function seeHealed(options: {
  check(): Promise<Proof> | Proof;
  areOthersSet(): boolean;
  isOver(): boolean;
  withinMs?: number | undefined;
  /**
   * Set if the fault has ended by itself. The lab may then have recovered before the first check, in which case the
   * duration of the recovery is unknown.
   */
  hasEndedByItself?: boolean;
}): Promise<FaultProof | null> {
  const begun = performance.now();
  const timeoutMs = options.withinMs ?? TIMEOUT_MS;
  let deadline = begun + timeoutMs;
  for (let isFirst = true; ; isFirst = false) {
    const { state, evidence } = await pollOnce(options.check);
    const now = performance.now();
    if (options.isOver()) return null;
    if (options.areOthersSet()) deadline = now + timeoutMs;
    if (state === 'proved' || now > deadline) {
      const tookMs = isFirst && options.hasEndedByItself ? null : Math.round(now - begun);
      return { state, evidence, at: Date.now(), tookMs };
    }
    await delay(POLL_MS);
  }
}

async function pollOnce(check: () => Promise<Proof> | Proof): Promise<Proof> {
  try {
    return await check();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return { state: 'unproved', evidence: `Jetlab could not check this: ${reason}` };
  }
}
