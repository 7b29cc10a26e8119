import type { SituationId } from '#broker/observe/verdict/model/situations.ts';
import type { Harm, PublishPattern, Work } from '#broker/observe/verdict/model/verdict.ts';
import type { Drive } from './drive.ts';
import type { Feed } from './feed.ts';
import type { ProgramCommand } from './instance.ts';
import type { LabView } from './lab-view.ts';
import type { ProgramUnderTest } from './program-under-test.ts';
import type { UserCheck } from './user-check.ts';

/** The options of one trial: the program that `jetlab try` tests, and how. */
export interface TrialPlan {
  /** Either a command or the name of a running program is given. */
  command: ProgramCommand | null;
  client: string | null;
  /** The situations in the order in which they run, `steady` first. */
  situations: SituationId[];
  allowed: Harm[];
  feed: string | null;
  payload: string | null;
  /** Whether Jetlab may write keys to a bucket that the program watches, even without `--feed`. */
  mayFeedKeys: boolean;
  drive: ProgramCommand | null;
  check: ProgramCommand | null;
  patienceMs: number;
  /** The command-line options needed to repeat a single situation. */
  again: string[];
}

/** The parts of a running trial. */
export interface TrialContext {
  view: LabView;
  underTest: ProgramUnderTest;
  feed: Feed | null;
  drive: Drive | null;
  check: UserCheck | null;
  patienceMs: number;
  startedAt: number;
  /** What the workers did in the first situation, which has no fault. */
  work: Work[];
  /** The subject patterns that the programs kept publishing on in turn during the first situation. */
  alternating: PublishPattern[];
}
