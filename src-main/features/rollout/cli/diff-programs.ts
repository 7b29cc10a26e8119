import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { EXIT } from '#cli/exit-codes.ts';
import type { Lab } from '#cli/lab.ts';
import type { Design } from '#features/design/model/document.ts';
import { systemOf } from '#features/design/model/system/system.ts';
import { comparePrograms } from '../model/programs/compare-programs.ts';
import { describeUse, namesOf, type Use } from '../model/programs/uses.ts';

/**
 * Runs `jetlab design diff --programs`.
 *
 * @param sinceMs how far back the calls count
 */
export async function diffPrograms(
  cli: Cli,
  { host }: Lab,
  design: Design,
  sinceMs: number | undefined,
): Promise<void> {
  const running = await host.call('design.programs', {
    ...namesOf(design),
    since: sinceMs === undefined ? 0 : Date.now() - sinceMs,
  });
  const { seen, unplanned, unseen, agreeing } = comparePrograms(design, systemOf(design), running);
  const unchecked = [...(seen.all.length === 0 ? ['No program has sent or read anything.'] : []), ...running.unchecked];
  const plain = (use: Use) => {
    const { service, verb, target, input } = use;
    return { service, verb, target, input, text: describeUse(use) };
  };
  const answer = { unplanned: unplanned.map(plain), unseen: unseen.map(plain), agreeing, unchecked };

  const verdict =
    unplanned.length > 0
      ? `The programs use ${formatCountOf(unplanned.length, 'line')} that the design lacks.`
      : unchecked.length > 0
        ? 'No verdict.'
        : `The programs keep to the design: they were seen to use ${agreeing} of its ${formatCountOf(agreeing + unseen.length, 'line')}.`;
  const section = (title: string, uses: readonly { text: string }[]): string[] =>
    uses.length === 0 ? [] : ['', title, ...uses.map(({ text }) => `  ${text}`)];
  cli.out.answer(answer, (style) => [
    [unplanned.length > 0 ? style.bad(verdict) : verdict, ...unchecked].join(' '),
    ...section('Runs, and is not designed:', answer.unplanned),
    ...(seen.all.length === 0 ? [] : section('Designed, and never seen:', answer.unseen)),
  ]);
  if (unplanned.length > 0) process.exitCode = EXIT.fail;
  else if (unchecked.length > 0) process.exitCode = EXIT.inconclusive;
}
