import { formatCountOf } from '#basics/text/count.ts';
import { formatClockMs, formatLength } from '#basics/text/elapsed.ts';
import { visibleLine } from '#basics/text/visible-text.ts';
import { describeTie, type Span, type Trace } from './trace.ts';

/** Deeper spans are not indented further, so that a loop stays readable. */
export const MAX_INDENT = 12;
const MAX_NAME = 72;

/** The figures under the sentence, as pairs of a label and a value. */
export function figuresOf({ totalMs, waitingMs, at, id, isOpen }: Trace): [label: string, value: string][] {
  return [
    [isOpen ? 'So far' : 'End to end', formatLength(totalMs)],
    ['In programs', formatLength(Math.max(0, totalMs - waitingMs))],
    ['Waiting', formatLength(waitingMs)],
    ['Began', formatClockMs(at)],
    ...(id === null ? [] : [['Id', id] satisfies [string, string]]),
  ];
}

/** The program of a span, unless the span above it has named it. */
export function shownProgramOf(span: Span, spans: readonly Span[]): string | null {
  const parent = span.parent === null ? undefined : spans[span.parent];
  return span.kind === 'send' && parent?.program === span.program ? null : span.program;
}

/** How long a span took, or has taken so far; empty for a moment. */
export function lengthOf({ at, endedAt }: { at: number; endedAt: number | null }, now: number): string {
  return endedAt === at ? '' : `${formatLength((endedAt ?? now) - at)}${endedAt === null ? ' so far' : ''}`;
}

/** The spans of a trace as a table, with the faults that touch them. */
export function spanTable({ spans, incidents, readAt, at }: Trace): string[] {
  const origin = spans[0]?.at ?? at;
  const offset = (time: number) => `${time < origin ? '-' : '+'}${formatLength(Math.abs(time - origin))}`;
  const branches = branchesOf(spans);
  const rows = [
    ['SPAN', 'START', 'TOOK', 'TIED BY', 'RESULT'],
    ...incidents.map((each) => [`! ${each.title}`, offset(each.at), lengthOf(each, readAt), '', each.result]),
    ...spans.map((span) => [
      `${branches[span.id]}${[shownProgramOf(span, spans), span.name, span.target].filter(Boolean).join(' ')}`,
      span.kind === 'absence' ? '' : offset(span.at),
      lengthOf(span, readAt),
      span.tie === null ? '' : describeTie(span.tie),
      span.result,
    ]),
  ].map((row) => row.map((cell) => oneLine(cell)));
  const widths = [0, 1, 2, 3].map((at) => rows.reduce((max, row) => Math.max(max, row[at]?.length ?? 0), 0));
  return rows.map(([name = '', start = '', took = '', tie = '', result]) =>
    [
      name.padEnd(Math.min(widths[0] ?? 0, MAX_NAME)),
      start.padStart(widths[1] ?? 0),
      took.padStart(widths[2] ?? 0),
      tie.padEnd(widths[3] ?? 0),
      result,
    ]
      .join('  ')
      .trimEnd(),
  );
}

/** A trace as lines of text: its sentence, its figures, and a tree. A guess hangs on a dotted line. */
export function traceLines(trace: Trace): string[] {
  const { title, sentence, spans, notes, programs } = trace;
  const hasGuess = spans.some(({ tie }) => tie?.certainty === 'guess');
  const count = `${formatCountOf(spans.length, 'span')}, ${formatCountOf(programs.length, 'program')}.`;
  return [
    oneLine(`${title}: ${sentence}`),
    oneLine(
      figuresOf(trace)
        .map((figure) => figure.join(' '))
        .join(' · '),
    ),
    '',
    ...spanTable(trace),
    '',
    hasGuess ? `${count} What hangs on ┄ is a guess, and is left out of the sentence and the figures.` : count,
    ...notes.map((note) => oneLine(note)),
  ];
}

/** For each span, whether a later span has the same parent. */
export function hasNextSibling(spans: readonly Span[]): boolean[] {
  const lastChild = new Map(spans.map(({ id, parent }) => [parent, id]));
  return spans.map(({ id, parent }) => lastChild.get(parent) !== id);
}

function branchesOf(spans: readonly Span[]): string[] {
  const hasNext = hasNextSibling(spans);
  const under: string[] = [];
  return spans.map(({ id, parent, depth, tie }) => {
    const above = parent === null ? null : (under[parent] ?? '');
    under[id] = above === null ? '' : depth >= MAX_INDENT ? above : `${above}${hasNext[id] ? '│ ' : '  '}`;
    if (above === null) return '';
    return `${above}${hasNext[id] ? '├' : '└'}${tie?.certainty === 'guess' ? '┄' : ' '}`;
  });
}

function oneLine(text: string): string {
  return visibleLine(text).replaceAll('\t', ' ');
}
