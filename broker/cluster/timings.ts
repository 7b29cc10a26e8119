import { DEFAULT_BACK_OFF, type BackOffPolicy } from './back-off.ts';
import { STOP_LADDER, type StopAttempt } from './stop-ladder.ts';

/** All time limits of the cluster, so that tests can make them short. Milliseconds. */
export interface ClusterTimings {
  /** From spawn to the first answer of /varz. After this time Jetlab kills the process and counts a crash. */
  answerMs: number;
  /** From the start of the cluster until all nodes are ready. A restart with data needs 4 to 9 s for the election. */
  bootMs: number;
  backOff: BackOffPolicy;
  stopLadder: readonly StopAttempt[];
}

export const DEFAULT_TIMINGS: ClusterTimings = {
  answerMs: 15_000,
  bootMs: 60_000,
  backOff: DEFAULT_BACK_OFF,
  stopLadder: STOP_LADDER,
};
