import { found, notChecked, ruledOut, type CheckResult } from '#basics/check/check-result.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Harm, ProgramVerdict, Work } from '#broker/observe/verdict/model/verdict.ts';
import type { Played } from './played.ts';

/** The kinds of harm that have a column in the trial's result table, in the order of the columns. */
export const COUNTED = ['lost', 'stored-twice', 'handled-twice', 'out-of-order'] as const satisfies Harm[];
export type Counted = (typeof COUNTED)[number];

/** The result of each check of one situation. A check that does not apply to the program is left out. */
export type Checks = Partial<Record<Counted | 'check-failed', CheckResult>>;

const WORDS: Record<Counted, string> = {
  lost: 'lost',
  'stored-twice': 'stored twice',
  'handled-twice': 'handled twice',
  'out-of-order': 'out of order',
};

const GIVE_CHECK = 'Give --check a command that asks your database, or --payload a message that leads to a result';

/** Returns how many messages suffered this harm, according to the verdict. */
export function countOf(harm: Counted, { lost, storedTwice, handledTwice, outOfOrder }: ProgramVerdict): number {
  return { lost, 'stored-twice': storedTwice, 'handled-twice': handledTwice, 'out-of-order': outOfOrder }[harm];
}

/** Whether Jetlab cannot see a worker's results: the worker acks its inputs, but writes to no stream or bucket. */
export function isUnseen({ needsAcks, resultsIn }: Work): boolean {
  return needsAcks && resultsIn.length === 0;
}

/** Decides for each harm whether a situation has found it, has ruled it out, or has not checked it. */
export function checksOf(played: Played): Checks {
  const { verdict, skipped, check } = played;
  if (verdict === null || skipped !== null) return {};
  const { published, taken, takenAgain } = verdict;
  const applies: Record<Counted, boolean> = {
    lost: published + taken > 0,
    'stored-twice': published > 0,
    'handled-twice': verdict.work.some(({ needsAcks }) => needsAcks),
    'out-of-order': published + taken > 0,
  };
  const checks: Checks = {};
  for (const harm of COUNTED) {
    const count = countOf(harm, verdict);
    const because = played.unknown[0]?.replace(/\.$/, '') ?? whyUnseen(harm, played, verdict);
    if (count > 0) checks[harm] = found(`Messages were ${WORDS[harm]}.`, { count });
    else if (!applies[harm]) continue;
    else if (because !== null) checks[harm] = notChecked(`Whether a message was ${WORDS[harm]}`, because);
    else checks[harm] = ruledOut(`No message was ${WORDS[harm]}.`, { published, taken, 'taken again': takenAgain });
  }
  return check === null ? checks : { ...checks, 'check-failed': check };
}

/**
 * Returns why Jetlab cannot detect this harm from a program's streams. Returns `null` if it can, or if the user's
 * `--check` has ruled the harm out.
 */
function whyUnseen(harm: Counted, { id, check }: Played, { work, changedAgain }: ProgramVerdict): string | null {
  if (check?.result === 'ruled-out') return null;
  if (harm === 'stored-twice' && changedAgain.length > 0) {
    const next =
      check === null ? 'Give --check a command that compares the value with your calls' : 'Your check has not passed';
    return `an update of ${changedAgain[0]} was stored without an ack, and the next one may repeat its change. ${next}`;
  }
  const varying = harm === 'lost' ? work.find(({ unsure }) => unsure > 0) : undefined;
  if (varying !== undefined) {
    const next =
      check === null
        ? 'Give --payload a message that always has the same results, or --check'
        : 'Your check has not passed';
    return `${varying.program} acked ${formatCountOf(varying.unsure, 'interrupted input')} without a further result, and its inputs do not all get the same results. ${next}`;
  }
  const unseen = work.find((item) => {
    if (harm === 'lost') return id === 'crash' && isUnseen(item);
    const isOnlyUnseen = isUnseen(item) || (id === 'redelivery' && item.againUnseen === item.again);
    return harm === 'handled-twice' && item.needsAcks && item.again > 0 && isOnlyUnseen;
  });
  if (unseen === undefined) return null;
  const what = isUnseen(unseen)
    ? 'stores no results in a stream or bucket'
    : 'has no result for the message that came again';
  return `${unseen.program} ${what}. ${check === null ? GIVE_CHECK : 'Your check has not passed'}`;
}
