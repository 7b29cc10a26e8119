import { DEFAULT_BACK_OFF, type BackOffPolicy } from './back-off.ts';
import { STOP_LADDER, type StopAttempt } from './stop-ladder.ts';

/** All time limits of the cluster, so that tests can make them short. Milliseconds. */
export interface ClusterTimings {
  /**
   * The limit from spawning a process to its first answer on /varz. After that, Jetlab kills the process and counts a
   * crash.
   */
  answerMs: number;
  /**
   * The limit from starting the cluster until all nodes are ready. In a restart with existing data, the election alone
   * takes 4 to 9 s.
   */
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
