import { formatDateAndClock, formatExactLength } from '#basics/text/elapsed.ts';
import { svgText } from '#basics/text/svg-text.ts';
import type { Election } from './observed.ts';
import { electionScenes, type SceneNode } from './scene.ts';
import { electionSteps, type ElectionStep } from './steps.ts';

const WIDTH = 1_280;
const EDGE = 48;
const HEAD = 136;
const LINE = 20;
const COLOURS = { text: '#13191a', quiet: '#5d686b', line: '#838d8c', yes: '#1a7040', no: '#98140f', back: '#ffffff' };
const FONT = 'font-family="Inter, Segoe UI, Helvetica, Arial, sans-serif"';

/**
 * Draws an election as a sequence diagram on one page, for a slide: a column for each member, a row for each step. The
 * result is a self-contained SVG in colours for print. Granted and refused votes differ not only in colour but also in
 * text and line style.
 *
 * @param label the name of the group: "ORDERS"
 */
export function electionDiagram(election: Election, label: string): string {
  const steps = electionSteps(election);
  const scenes = electionScenes(election, steps);
  const { members, won } = election;
  const apart = members.length > 3 ? 118 : 160;
  const xOf = (node: string): number => EDGE + 60 + members.indexOf(node) * apart;
  const textAt = xOf(members.at(-1) ?? '') + 96;
  const letters = Math.floor((WIDTH - EDGE - textAt) / 7.4);
  let y = HEAD;
  const rows = steps.map((step, i) => {
    const sentence = wrapped(step.sentence, letters);
    const why = step.why === null ? [] : wrapped(step.why, Math.floor(letters * 1.12));
    const height = Math.max(56, (sentence.length + why.length) * LINE + 22);
    const row = { step, sentence, why, top: y, height, scene: scenes[i] ?? [] };
    y += height;
    return row;
  });
  const height = y + EDGE;
  const title = won ? `${won.leader} becomes leader of ${label} in term ${won.term}` : `${label} elects a leader`;
  const first = steps[0]?.at ?? 0;
  const observed = `Heard in a running cluster, ${formatDateAndClock(first)}`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${WIDTH}" height="${height}" viewBox="0 0 ${WIDTH} ${height}" role="img" ${FONT}>`,
    `<title>${svgText(title)}</title>`,
    `<rect width="${WIDTH}" height="${height}" fill="${COLOURS.back}"/>`,
    text(EDGE, 46, title, { size: 26, weight: 600 }),
    text(EDGE, 70, observed, { size: 14, colour: COLOURS.quiet }),
    ...members.map((node) => plate(xOf(node), HEAD - 28, node)),
    ...rows.flatMap(({ step, sentence, why, top, height: tall, scene }, i) => [
      ...scene.map((node) => lifeline(xOf(node.node), top, tall, node)),
      ...arrows(step, xOf, top + 32),
      text(textAt - 34, top + 27, String(i + 1), { size: 14, weight: 600, colour: COLOURS.quiet }),
      ...sentence.map((line, at) => text(textAt, top + 27 + at * LINE, line, { size: 15 })),
      ...why.map((line, at) =>
        text(textAt, top + 27 + (sentence.length + at) * LINE, line, { size: 13, colour: COLOURS.quiet }),
      ),
      ...(step.message
        ? [text(EDGE - 34, top + 36, `+${formatExactLength(step.at - first)}`, { size: 11, colour: COLOURS.quiet })]
        : []),
    ]),
    '</svg>',
    '',
  ].join('\n');
}

/** Draws a node's vertical line: solid and wide for a leader, dashed for a node that is down. */
function lifeline(x: number, top: number, height: number, { role }: SceneNode): string {
  const appearance =
    role === 'leader'
      ? `stroke="${COLOURS.text}" stroke-width="8"`
      : role === 'down'
        ? `stroke="${COLOURS.no}" stroke-width="1.5" stroke-dasharray="2 6"`
        : `stroke="${COLOURS.line}" stroke-width="1.5"`;
  return `<path d="M${x} ${top}v${height}" ${appearance}/>`;
}

function arrows(step: ElectionStep, xOf: (node: string) => number, y: number): string[] {
  const from = xOf(step.node);
  const isNo = step.kind === 'refused' || step.kind === 'refusal';
  const colour = isNo ? COLOURS.no : step.kind === 'granted' ? COLOURS.yes : COLOURS.text;
  const drawn = step.to.map(({ node }) => {
    const side = Math.sign(xOf(node) - from);
    const to = xOf(node) - side * 7;
    const head = `M${to - side * 9} ${y - 5}L${to} ${y}l${-side * 9} 5`;
    const dashes = isNo ? ' stroke-dasharray="7 4"' : '';
    return `<path d="M${from} ${y}H${to}" stroke="${colour}" stroke-width="2"${dashes}/><path d="${head}" fill="none" stroke="${colour}" stroke-width="2"/>`;
  });
  const dot = step.message ? [`<circle cx="${from}" cy="${y}" r="5" fill="${colour}"/>`] : [];
  const far = step.to.map(({ node }) => xOf(node)).toSorted((a, b) => Math.abs(a - from) - Math.abs(b - from))[0];
  const middle = far === undefined ? from : (from + far) / 2;
  const width = step.label.length * 6.6 + 10;
  return [
    ...drawn,
    ...dot,
    `<rect x="${middle - width / 2}" y="${y - 24}" width="${width}" height="17" fill="${COLOURS.back}"/>`,
    text(middle, y - 11, step.label, { size: 12, weight: 600, colour, isCentred: true }),
  ];
}

function plate(x: number, y: number, node: string): string {
  return `<rect x="${x - 30}" y="${y - 20}" width="60" height="30" rx="5" fill="${COLOURS.back}" stroke="${COLOURS.text}"/>${text(x, y, node, { size: 16, weight: 600, isCentred: true })}`;
}

interface Style {
  size: number;
  weight?: number;
  colour?: string;
  isCentred?: boolean;
}

function text(x: number, y: number, words: string, { size, weight = 400, colour, isCentred = false }: Style): string {
  const anchor = isCentred ? ' text-anchor="middle"' : '';
  return `<text x="${x}" y="${y}" font-size="${size}" font-weight="${weight}" fill="${colour ?? COLOURS.text}"${anchor}>${svgText(words)}</text>`;
}

/** Breaks a sentence into lines of at most `letters` characters. */
export function wrapped(words: string, letters: number): string[] {
  return words.split(' ').reduce<string[]>((lines, word) => {
    const last = lines.at(-1);
    if (last === undefined || last.length + word.length + 1 > letters) return [...lines, word];
    return [...lines.slice(0, -1), `${last} ${word}`];
  }, []);
}
