import { shellWord } from '#basics/text/shell-word.ts';
import type { Style } from '#cli/format/style.ts';
import { facts, table } from '#cli/format/table.ts';
import { EXAMPLE } from '../model/advice.ts';
import {
  FIGURE_TITLES,
  figuresOf,
  headlineOf,
  mistakesOf,
  partsOf,
  remarksOf,
  scopeOf,
  summaryOf,
} from '../model/format-report.ts';
import type { SituationResult, TrialReport } from '../model/report.ts';
import type { TrialPlan } from '../service/run/plan.ts';

/** Formats the report of `jetlab try`: the table of situations, each mistake with its fix, and the result. */
export function reportLines(report: TrialReport, style: Style, plan: TrialPlan): string[] {
  const played = report.situations.filter(({ outcome }) => outcome !== 'skipped');
  const columns = [
    { title: 'Situation' },
    { title: '' },
    ...FIGURE_TITLES.map((title) => ({ title, align: 'right' as const })),
  ];
  const rows = played.map((result) => [result.id, formatOutcome(result, style), ...figuresOf(result)]);
  const mistakes = mistakesOf(report).flatMap(({ situation, mistake, alsoIn }) => {
    const headline = `${situation.title}: ${headlineOf(mistake)}.`;
    const also = alsoIn.length === 0 ? '' : ` Also in ${alsoIn.join(', ')}.`;
    // Name the subject, to distinguish two mistakes with the same headline, such as an input and its result that are
    // both out of order.
    const where = mistake.message === null ? '' : ` The first is on ${mistake.message.subject}.`;
    if (mistake.isAllowed) return ['', `${headline}${where} This is allowed.${also}`];
    const parts = partsOf(mistake).map(([name, text]) => [style.faint(name), text] as const);
    const code =
      mistake.code === null
        ? []
        : [EXAMPLE, ...mistake.code.split('\n').map((line) => `  ${line}`)].map((line) => ['', line] as const);
    const again = [style.faint('Again'), againCommand(situation.id, plan)] as const;
    return ['', style.strong(headline) + also, ...facts([...parts, ...code, again]).map((line) => `  ${line}`)];
  });
  const remarks = remarksOf(report).map((text) => style.faint(text));
  const paint = { pass: style.good, fail: style.bad, inconclusive: style.late }[report.outcome];
  const scope = facts(scopeOf(report));
  return [...table(columns, rows), ...mistakes, '', ...remarks, paint(summaryOf(report)), ...scope];
}

function formatOutcome({ outcome }: SituationResult, style: Style): string {
  return outcome === 'pass' ? style.good(outcome) : outcome === 'fail' ? style.bad('FAIL') : style.late(outcome);
}

/** The command line that repeats the situation `id`, or the whole trial if `id` is `null`. */
export function againCommand(id: string | null, { command, client, again }: TrialPlan): string {
  const program = command === null ? ['--client', client ?? ''] : ['--', ...command.words];
  return ['jetlab', 'try', ...(id === null ? [] : ['--only', id]), ...again, ...program].map(shellWord).join(' ');
}
