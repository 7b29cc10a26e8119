import type { Figure } from '#basics/check/check-result.ts';
import { formatCheck } from '#basics/check/format-check.ts';
import { formatClock } from '#basics/text/elapsed.ts';
import type { Style } from '#cli/format/style.ts';
import { facts } from '#cli/format/table.ts';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import { answerOf, longFindings } from '../model/answer.ts';
import type { Finding } from '../model/finding.ts';
import type { ShownVerdict } from '../model/for-target.ts';
import { actionLines, remedyLines } from './format-remedy.ts';

/** Formats the output of `jetlab why`: the short answer, or with `isVerbose` all findings, figures and checks. */
export function verdictLines(verdict: ShownVerdict, style: Style, isVerbose = false): string[] {
  return (isVerbose ? longParagraphs(verdict, style) : shortParagraphs(verdict, style))
    .filter((lines) => lines.length > 0)
    .flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

function shortParagraphs(verdict: ShownVerdict, style: Style): string[][] {
  const answer = answerOf(verdict);
  const { effect, action, proof, rest } = answer;
  return [
    [headline(answer, style), effect, ...actionLines(action)],
    rows(proof),
    [style.faint(`--verbose shows ${new Intl.ListFormat('en-GB').format(rest)}.`)],
  ];
}

function longParagraphs(verdict: ShownVerdict, style: Style): string[][] {
  const { at, balance, checks, next } = verdict;
  const list = (title: string, result: 'ruled-out' | 'not-checked'): string[] => {
    const texts = checks.filter((check) => check.result === result).map((check) => `- ${formatCheck(check)}`);
    return texts.length === 0 ? [] : [title, ...texts];
  };
  return [
    ...longFindings(verdict).map((finding) => [
      headline(finding, style),
      finding.effect,
      ...finding.ways.flatMap(remedyLines),
      ...rows(finding.evidence),
    ]),
    rows(balance),
    next === undefined ? [] : [describeNext(next, at)],
    rows(verdict.facts),
    list('Not checked:', 'not-checked'),
    list('Ruled out:', 'ruled-out'),
    [style.faint(`Read at ${formatClock(at)}.`)],
  ];
}

function headline({ severity, cause }: Pick<Finding, 'severity' | 'cause'>, style: Style): string {
  return severity === 'critical' ? style.bad(cause) : style.strong(cause);
}

function rows(figures: readonly Figure[]): string[] {
  return facts(figures.map(({ label, value }) => [label, value]));
}
