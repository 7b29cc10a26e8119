import { formatCountOf } from '#basics/text/count.ts';
import type { Style } from '#cli/format/style.ts';
import type { Design } from '../../model/document.ts';
import type { Violation } from '../../model/lint/violation.ts';
import type { ParsedDesign } from '../../model/text/parse.ts';

type Read = ParsedDesign & { design: Design };

/** Returns the result of linting a design, as `--json` prints it. */
export function lintData(parsed: Read, violations: readonly Violation[]): object {
  return {
    name: parsed.design.name,
    problems: parsed.problems,
    findings: violations.map(({ fixes, ...violation }) => ({
      ...violation,
      ...positionOf(parsed, violation),
      fixes: fixes.map((fix) => fix.title),
    })),
  };
}

/** Formats violations like compiler messages, so that editors can jump to them: `file:line:column: error …`. */
export function violationLines(file: string, parsed: Read, violations: readonly Violation[], style: Style): string[] {
  const word = { error: style.bad, warning: style.late, note: style.faint };
  const problems = parsed.problems.map(
    (problem) =>
      `${file}:${problem.line}:${problem.column}: ${word[problem.severity](problem.severity)} ${problem.text}`,
  );
  const found = violations.map((violation) => {
    const { line, column } = positionOf(parsed, violation);
    const ways =
      violation.fixes.length === 0 ? '' : ` Possible fixes: ${violation.fixes.map((fix) => fix.title).join('; ')}.`;
    return `${file}:${line}:${column}: ${word[violation.severity](violation.severity)} ${violation.text}${ways} ${style.faint(`[${violation.rule}]`)}`;
  });
  const count = (severity: Violation['severity']): number =>
    violations.filter((violation) => violation.severity === severity).length;
  const sums = [
    formatCountOf(count('error') + parsed.problems.filter((problem) => problem.severity === 'error').length, 'error'),
    formatCountOf(
      count('warning') + parsed.problems.filter((problem) => problem.severity === 'warning').length,
      'warning',
    ),
    formatCountOf(count('note'), 'note'),
  ];
  return [...problems, ...found, `${formatCountOf(parsed.design.subjects.length, 'subject')}: ${sums.join(', ')}.`];
}

/** The line and column that a violation refers to. */
export function positionOf(parsed: Read, { target }: Pick<Violation, 'target'>): { line: number; column: number } {
  const { design } = parsed;
  const path = ((): (string | number)[] => {
    switch (target.is) {
      case 'subject':
        return ['subjects', design.subjects.findIndex((subject) => subject.subject === target.subject)];
      case 'branch': {
        const under = design.subjects.findIndex(
          ({ subject }) => subject === target.path || subject.startsWith(`${target.path}.`),
        );
        return ['subjects', under];
      }
      case 'placeholder':
        return ['placeholders', design.placeholders.findIndex((placeholder) => placeholder.name === target.name)];
      case 'stream':
        return ['streams', design.streams.findIndex((stream) => stream.name === target.stream)];
      case 'consumer':
        return [
          'consumers',
          design.consumers.findIndex(
            (consumer) =>
              consumer.stream === target.stream && (consumer.durable_name ?? consumer.name ?? '') === target.consumer,
          ),
        ];
      case 'mapping':
        return ['mappings', design.mappings.findIndex((mapping) => mapping.subject === target.subject)];
      case 'service':
        return ['services', (design.services ?? []).findIndex(({ name }) => name === target.service)];
      case 'role':
        return ['roles', design.roles.findIndex((role) => role.name === target.role)];
    }
  })();
  const { line, column } = parsed.locate(path);
  return { line, column };
}
