import { formatCountOf } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import { withShortIds } from '#basics/text/short-ids.ts';
import { svgText } from '#basics/text/svg-text.ts';
import { figuresOf, MAX_INDENT, shownProgramOf } from '#broker/observe/trace/model/trace-text.ts';
import { describeTie, type Incident, type Span, type Trace } from '#broker/observe/trace/model/trace.ts';
import { axisOf, type Axis } from './axis.ts';
import { barOf } from './bars.ts';

/** The colours of a picture. The window passes those of its theme. */
export const LIGHT = {
  'bg-surface': '#ffffff',
  'bg-sunken': '#f1f3f2',
  'line-1': '#e1e5e4',
  'line-control': '#838d8c',
  'text-1': '#13191a',
  'text-3': '#5d686b',
  'series-1': '#00667a',
  late: '#8c5a00',
  'late-tint': '#fcf2dc',
  down: '#98140f',
  fault: '#7f1355',
};
export type Colours = typeof LIGHT;

/** A picture has no more rows, because nobody reads a longer one. */
const MAX_ROWS = 200;
const [WIDTH, MARGIN, ROW, INDENT] = [1_200, 20, 26, 14];
const [TIES_AT, BARS_AT] = [420, 580];
const BARS = WIDTH - BARS_AT - MARGIN;
const FONT = "Inter, system-ui, 'Segoe UI', Helvetica, Arial, sans-serif";
const LETTER = 6.4;

/** A trace as an SVG file: its sentence, its figures and its waterfall. */
export function pictureOf(trace: Trace, colours: Colours = LIGHT, isFolding = true): string {
  const { title, sentence, incidents, readAt } = trace;
  const axis = axisOf(trace, { isFolding });
  const spans = trace.spans.slice(0, MAX_ROWS);
  const pen = new Pen(colours, axis, readAt);
  const lines = wrapped(sentence, 150);
  const top = 84 + 22 * lines.length;
  const yOf = (row: number) => top + ROW * (row + 1.5);
  const bottom = yOf(incidents.length + spans.length) - ROW / 2;
  const left = trace.spans.length - spans.length;
  const notes = [
    ...(spans.some(({ tie }) => tie?.certainty === 'guess')
      ? ['A dashed tie is a guess, and is left out of the sentence and the figures.']
      : []),
    ...(left > 0 ? [`${formatCountOf(left, 'further span is', 'further spans are')} not in the picture.`] : []),
    ...trace.notes,
  ];
  const height = bottom + MARGIN + 18 * notes.length;
  const parts = [
    `<rect width="${WIDTH}" height="${height}" fill="${colours['bg-surface']}"/>`,
    `<pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="2" height="6" fill="${colours.fault}"/></pattern>`,
    pen.text(MARGIN, 32, `Trace of ${title}`, 'text-1', 'font-size="18" font-weight="600"'),
    ...lines.map((line, at) => pen.text(MARGIN, 60 + 22 * at, line, 'text-1', 'font-size="15"')),
    pen.text(
      MARGIN,
      top - 20,
      figuresOf(trace)
        .map((figure) => figure.join(' '))
        .join('  ·  '),
      'text-3',
    ),
    pen.head(top, bottom),
    ...incidents.map((incident, at) => pen.incident(incident, yOf(at))),
    ...spans.map((span) => pen.span(span, spans, (id) => yOf(incidents.length + id))),
    ...notes.map((note, at) => pen.text(MARGIN, bottom + 20 + 18 * at, note, 'text-3')),
  ];
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" font-family="${FONT}" font-size="12">\n${parts.join('\n')}\n</svg>\n`;
}

class Pen {
  readonly #colours: Colours;
  readonly #axis: Axis;
  readonly #now: number;

  constructor(colours: Colours, axis: Axis, now: number) {
    this.#colours = colours;
    this.#axis = axis;
    this.#now = now;
  }

  text(x: number, y: number, text: string, colour: keyof Colours, more = ''): string {
    return `<text x="${x.toFixed(1)}" y="${y + 4}" fill="${this.#colours[colour]}" xml:space="preserve" ${more}>${svgText(text)}</text>`;
  }

  head(top: number, bottom: number): string {
    const { folds, ticks } = this.#axis;
    const y = top + ROW / 2;
    return [
      ...folds.flatMap(({ from, to, ms }) => [
        this.#rect(
          BARS_AT + from * BARS,
          top,
          (to - from) * BARS,
          bottom - top,
          `fill="${this.#colours['bg-sunken']}"`,
        ),
        this.text(
          BARS_AT + ((from + to) / 2) * BARS,
          y,
          `${formatLength(ms)} folded`,
          'text-3',
          'font-size="11" text-anchor="middle"',
        ),
      ]),
      this.text(MARGIN, y, 'Span', 'text-3', 'font-size="11"'),
      this.text(TIES_AT, y, 'Tied by', 'text-3', 'font-size="11"'),
      ...ticks
        .filter(({ place }) => place < 0.95)
        .map(({ place, label }) => this.text(BARS_AT + place * BARS, y, label, 'text-3', 'font-size="11"')),
      this.#rect(0, top + ROW, WIDTH, 1, `fill="${this.#colours['line-1']}"`),
    ].join('');
  }

  incident(incident: Incident, y: number): string {
    const colour = incident.kind === 'fault' ? 'fault' : 'down';
    return this.text(MARGIN, y, fitted(incident.title, BARS_AT - MARGIN), colour) + this.#bar(incident, y, 'text-3');
  }

  span(span: Span, spans: readonly Span[], yOf: (id: number) => number): string {
    const { id, parent, depth, name, target, tie, level, kind } = span;
    const [x, y] = [MARGIN + INDENT * Math.min(depth, MAX_INDENT), yOf(id)];
    const program = shownProgramOf(span, spans) ?? '';
    const words = fitted(`${program} ${name} ${withShortIds(target)}`.trimStart(), TIES_AT - x - 8);
    const dashes = tie?.certainty === 'guess' ? ' stroke-dasharray="2 2"' : '';
    const colour = this.#colours[kind === 'wait' || kind === 'absence' ? 'text-3' : 'text-1'];
    return [
      parent === null
        ? ''
        : `<path d="M${x - INDENT + 4} ${yOf(parent) + 9}V${y}h7" fill="none" stroke="${this.#colours['line-control']}"${dashes}/>`,
      `<text x="${x}" y="${y + 4}" fill="${colour}"><tspan font-weight="600">${svgText(words.slice(0, program.length))}</tspan>${svgText(words.slice(program.length))}</text>`,
      tie === null
        ? ''
        : this.text(TIES_AT, y, fitted(describeTie(tie), BARS_AT - TIES_AT), 'text-3', 'font-size="11"'),
      this.#bar(span, y, level === 'error' ? 'down' : level === 'warning' ? 'late' : 'text-3'),
    ].join('');
  }

  #bar(row: Span | Incident, y: number, colour: keyof Colours): string {
    const { look, from, to, breaks, length, label } = barOf(row, this.#axis, BARS, this.#now);
    const colours = this.#colours;
    const [height, paint] = {
      work: [12, `fill="${colours['series-1']}"`] as const,
      wait: [8, `fill="${colours['late-tint']}" stroke="${colours.late}"`] as const,
      fault: [12, `fill="url(#hatch)" stroke="${colours.fault}"`] as const,
      'no-leader': [8, `fill="${colours.down}"`] as const,
    }[look ?? 'work'];
    const words = fitted([length, row.result].filter(Boolean).join('  '), label.to - label.from);
    const anchor = label.isBefore ? 'text-anchor="end"' : '';
    const background = `fill="${colours['bg-surface']}"`;
    return [
      look === null ? '' : this.#rect(BARS_AT + from, y - height / 2, to - from, height, `rx="2" ${paint}`),
      ...breaks.map(
        (at) =>
          `<path d="M${(BARS_AT + at + 2).toFixed(1)} ${y - 8}l-4 16" stroke="${colours['bg-sunken']}" stroke-width="4"/>`,
      ),
      label.isOver && words !== ''
        ? this.#rect(BARS_AT + label.from - 3, y - 8, words.length * LETTER, 16, background)
        : '',
      this.text(BARS_AT + (label.isBefore ? label.to : label.from), y, words, colour, anchor),
    ].join('');
  }

  #rect(x: number, y: number, width: number, height: number, paint: string): string {
    return `<rect x="${x.toFixed(1)}" y="${y}" width="${width.toFixed(1)}" height="${height}" ${paint}/>`;
  }
}

/** A picture cannot measure its text, so this goes by the usual width of a letter. */
function fitted(text: string, width: number): string {
  const letters = Math.floor(width / LETTER);
  return text.length <= letters ? text : `${text.slice(0, Math.max(0, letters - 1)).toWellFormed()}…`;
}

function wrapped(text: string, letters: number): string[] {
  return text.match(new RegExp(String.raw`\S.{0,${letters - 1}}(?=\s|$)|\S{${letters}}`, 'gu')) ?? [];
}
