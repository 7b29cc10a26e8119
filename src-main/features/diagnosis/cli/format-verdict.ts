import type { Style } from '#cli/format/style.ts';
import { facts } from '#cli/format/table.ts';
import type { Figure } from '#domain/check-result.ts';
import { formatCheck } from '#domain/format-check.ts';
import { formatCountOf } from '#domain/text/count.ts';
import { formatClock, formatMoment, formatUptime } from '#domain/text/elapsed.ts';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import type { ShownVerdict } from '../model/for-target.ts';
import { shortFindings } from '../model/short-findings.ts';
import { remedyLines } from './format-remedy.ts';

/**
 * Formats the output of `jetlab why`: the message counts (the balance), the findings, related facts, and what was not
 * checked.
 */
export function verdictLines(verdict: ShownVerdict, style: Style, isVerbose = false): string[] {
  const { at, balance, findings, checks, next } = verdict;
  const list = (title: string, result: 'ruled-out' | 'not-checked'): string[] => {
    const texts = checks.filter((check) => check.result === result).map((check) => `- ${formatCheck(check)}`);
    return texts.length === 0 ? [] : [title, ...texts];
  };
  const ruledOut = verdict.excluded.length;
  const hint = isVerbose || ruledOut === 0 ? '' : ` --verbose shows the ${formatCountOf(ruledOut, 'cause')} ruled out.`;
  const paragraphs = [
    rows(balance),
    next === undefined ? [] : [describeNext(next, at)],
    ...(isVerbose ? findings : shortFindings(verdict)).map((finding) => findingLines(finding, at, style)),
    rows(verdict.facts),
    list('Not checked:', 'not-checked'),
    isVerbose ? list('Ruled out:', 'ruled-out') : [],
    [style.faint(`Read at ${formatClock(at)}.${hint}`)],
  ];
  return paragraphs
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

function rows(figures: readonly Figure[]): string[] {
  return facts(figures.map(({ label, value }) => [label, value]));
}

function findingLines(
  { severity, cause, effect, evidence, ways, since }: ShownVerdict['findings'][number],
  at: number,
  style: Style,
): string[] {
  const begin = since && severity !== 'info' && `${formatUptime(at - since)} ago, at ${formatMoment(since, at)}`;
  return [
    severity === 'critical' ? style.bad(cause) : style.strong(cause),
    effect,
    ...rows([...(begin ? [{ label: 'Since', value: begin }] : []), ...evidence]),
    ...ways.flatMap(remedyLines),
  ];
}
