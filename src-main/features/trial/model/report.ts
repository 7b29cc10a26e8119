import { HARM_OF, type Harm, type Mistake } from '#broker/observe/verdict/model/verdict.ts';
import type { Allowed } from '#features/program/model/try-settings.ts';
import { adviceOn, type Advice } from './advice.ts';
import { checksOf, type Checks } from './checks.ts';
import type { Played } from './played.ts';

/**
 * The harms that do not fail a trial by default. Messages get out of order whenever there are several workers or
 * concurrent publishes, and most programs expect that.
 */
export const USUALLY_ALLOWED: readonly Allowed[] = ['out-of-order'];

export type ExplainedMistake = Mistake & Advice & { harm: Harm; isAllowed: boolean };

export interface SituationResult extends Omit<Played, 'mistakes'> {
  outcome: 'pass' | 'fail' | 'unknown' | 'skipped';
  mistakes: ExplainedMistake[];
  checks: Checks;
}

/** The result of `jetlab try`. With --json it is printed as it is. */
export interface TrialReport {
  jetlab: 'trial';
  version: 1;
  outcome: 'pass' | 'fail' | 'inconclusive';
  programs: { name: string; language: string | null; version: string | null }[];
  /** The version of nats-server, and the number of nodes. */
  lab: { server: string | null; nodes: number };
  startedAt: number;
  endedAt: number;
  allowed: Harm[];
  /** The subjects on which Jetlab published messages as input for the programs under test. */
  fed: string[];
  /** Whether the program is a job that ends, and was run once for each situation. */
  isJob: boolean;
  /** What the trial has shown, and what it has not, as sentences. */
  proved: string[];
  notProved: string[];
  /** Facts about the streams and the trial that the figures do not show. */
  notes: string[];
  situations: SituationResult[];
}

export function harmsOf(allowed: readonly Allowed[]): Harm[] {
  return [
    ...new Set(allowed.flatMap((item): Harm[] => (item === 'twice' ? ['stored-twice', 'handled-twice'] : [item]))),
  ];
}

/**
 * Decides the outcome of a situation from its mistakes and the allowed harms. Adds advice to each mistake, with code in
 * the program's programming language.
 */
export function resultOf(
  played: Played,
  { allowed, programs, isJob }: Pick<TrialReport, 'allowed' | 'programs' | 'isJob'>,
): SituationResult {
  const mistakes = played.mistakes.map((mistake) => {
    const { language = null, version = null } = programs.find(({ name }) => name === mistake.program) ?? {};
    const harm = HARM_OF[mistake.kind];
    const isWorker = (played.verdict?.work ?? []).some(
      ({ program, needsAcks, resultsIn }) => program === mistake.program && needsAcks && resultsIn.length > 0,
    );
    return {
      ...mistake,
      harm,
      isAllowed: allowed.includes(harm),
      ...adviceOn(mistake, language, { isJob, isWorker, version }),
    };
  });
  const isFailed = mistakes.some(({ isAllowed }) => !isAllowed);
  const checks = checksOf(played);
  // List the checks that could not be made. Leave out those that look for an allowed harm.
  const open = Object.entries(checks).flatMap(([harm, check]) =>
    check.result === 'not-checked' && !allowed.includes(harm as Harm) ? `${check.text}: ${check.because}.` : [],
  );
  const unknown = played.unknown.length > 0 || played.check?.result === 'found' ? played.unknown : open;
  const outcome = isFailed ? 'fail' : unknown.length > 0 ? 'unknown' : played.skipped === null ? 'pass' : 'skipped';
  return { ...played, mistakes, checks, unknown, outcome };
}

/**
 * Returns the outcome of the whole trial. To pass, at least one situation with a fault must have passed, unless the
 * trial consists of `steady` alone.
 */
export function outcomeOf(situations: readonly SituationResult[]): TrialReport['outcome'] {
  const outcomes = situations.map(({ outcome }) => outcome);
  if (outcomes.includes('fail')) return 'fail';
  const wasTried =
    situations.length === 1 || situations.some(({ id, outcome }) => id !== 'steady' && outcome === 'pass');
  return wasTried && !outcomes.includes('unknown') ? 'pass' : 'inconclusive';
}
