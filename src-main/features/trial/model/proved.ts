import { formatCountOf } from '#basics/text/count.ts';
import type { ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import { isUnseen, type Checks } from './checks.ts';
import type { SituationResult, TrialReport } from './report.ts';

/**
 * Returns sentences on what a trial has proved and what it has not. A harm, such as a lost message, counts as ruled out
 * only if a fault was injected and every check for that harm has ruled it out.
 *
 * @param untried the situations that apply to the program, and that Jetlab could not play
 */
export function provedBy(
  situations: readonly SituationResult[],
  untried: readonly string[],
): Pick<TrialReport, 'proved' | 'notProved'> {
  const played = situations.filter(({ verdict, skipped }) => verdict !== null && skipped === null);
  const faults = played.filter(({ id, proofs }) => id !== 'steady' && proofs.length > 0);
  if (faults.length === 0) return { proved: [], notProved: ['What the program does after a fault.'] };
  const results = (harm: keyof Checks) => played.flatMap(({ checks }) => checks[harm]?.result ?? []);
  const isRuledOut = (harm: keyof Checks) =>
    results(harm).length > 0 && results(harm).every((is) => is === 'ruled-out');
  const sum = (count: (verdict: ProgramVerdict) => number) =>
    played.reduce((all, { verdict }) => all + (verdict === null ? 0 : count(verdict)), 0);
  const [published, taken, again] = [sum((v) => v.published), sum((v) => v.taken), sum((v) => v.takenAgain)];
  const judged = taken > 0 ? taken : published;
  const isWorker = results('handled-twice').length > 0;
  const isOutside = played.some(({ verdict }) => verdict?.work.some(isUnseen));
  const hasPassed = (id: string) => played.some((item) => item.id === id && item.outcome === 'pass');
  const open = played.flatMap(({ checks }) =>
    Object.values(checks).flatMap((check) => (check.result === 'not-checked' ? `${check.text}.` : [])),
  );
  return {
    proved: sentences([
      [played.every(({ wentOn }) => wentOn), `It went on after ${formatCountOf(faults.length, 'fault')}.`],
      [isRuledOut('lost'), `It lost none of the ${formatCountOf(judged, 'message')} that Jetlab judged.`],
      // Claim this only if no message was handled twice, because that can also store its result twice.
      [isRuledOut('stored-twice') && !results('handled-twice').includes('found'), 'It stored none twice.'],
      [
        isRuledOut('handled-twice') && again > 0,
        `It got ${formatCountOf(again, 'message')} again, and handled none twice.`,
      ],
      [hasPassed('holder-stalled'), 'A stalled instance did not overwrite what the other had written.'],
      [isRuledOut('check-failed'), 'Your check passed after each situation.'],
    ]),
    notProved: [
      ...new Set(open),
      ...sentences([
        [
          isWorker && again === 0 && !results('lost').includes('found'),
          'What it does with a message that comes again.',
        ],
        [isWorker && results('check-failed').length === 0, 'Its work outside of NATS, which --check can ask about.'],
        [hasPassed('crash') && isOutside, 'Whether it acks before work that takes only a few milliseconds.'],
        [untried.length > 0, `What it does in ${untried.join(', ')}.`],
      ]),
    ],
  };
}

function sentences(all: [isTrue: boolean, text: string][]): string[] {
  return all.flatMap(([isTrue, text]) => (isTrue ? text : []));
}
