import type { NodeState } from './model/node.ts';
import type { StopStep } from './node-machine.ts';

/** One step of stopping a process: the signal to send, and how long to wait for the process to exit. */
export interface StopAttempt {
  step: StopStep;
  patienceMs: number;
}

/**
 * The signals that stop a server, gentlest first, each with the time to wait for the exit. After SIGTERM a server needs
 * only 10 to 50 ms to transfer its Raft leaderships. The much longer wait allows for a busy disk.
 */
export const STOP_LADDER: readonly StopAttempt[] = [
  { step: 'term', patienceMs: 10_000 },
  { step: 'interrupt', patienceMs: 3_000 },
  { step: 'kill', patienceMs: 5_000 },
];

/**
 * Returns the stop steps for a node in this state. SIGTERM is left out in lame duck mode, where nats-server ignores it
 * (server/signal.go).
 */
export function stopAttemptsFor(state: NodeState, ladder: readonly StopAttempt[] = STOP_LADDER): StopAttempt[] {
  return ladder.filter((attempt) => attempt.step !== 'term' || state.at !== 'lame-duck');
}

/**
 * Sends the signal of each attempt in turn with `send`, and waits for the process to exit. Returns the signal that
 * ended the process, or `null` if none did.
 */
export async function escalate(
  attempts: readonly StopAttempt[],
  gone: Promise<unknown>,
  send: (step: StopStep) => Promise<void>,
): Promise<StopStep | null> {
  for (const attempt of attempts) {
    await send(attempt.step);
    if (await happensWithin(gone, attempt.patienceMs)) return attempt.step;
  }
  return null;
}

/** Whether the event happens within this many milliseconds. */
export async function happensWithin(event: Promise<unknown>, ms: number): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<false>((resolve) => (timer = setTimeout(() => resolve(false), ms)));
  return Promise.race([event.then(() => true as const), late]).finally(() => clearTimeout(timer));
}
