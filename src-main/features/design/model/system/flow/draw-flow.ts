import { MARGIN, round, textWidth, type Card, type Link, type Part, type Point } from '../drawing.ts';
import { words } from '../lettering.ts';
import type { Palette } from '../palette.ts';
import { shape, type Shape } from '../shape.ts';
import { INDENT, PADDING } from './flow-cards.ts';
import { ARROW } from './flow-links.ts';

type Stroke = Pick<
  Link,
  'path' | 'isCore' | 'isRequest' | 'isUnplanned' | 'isUnseen' | 'arrow' | 'moreArrows' | 'replyArrows'
>;

/** Two thin lines with a gap between them, for a request and its reply. They take the colour of their group. */
export function doubleLine(d: string, gap: number, c: Palette): Shape[] {
  return [
    shape('path', { d, fill: 'none', 'stroke-width': gap + 2.4 }),
    shape('path', { d, fill: 'none', 'stroke-width': gap, stroke: c['bg-canvas'], 'stroke-opacity': 1 }),
  ];
}

/** The lines of the layout by flow, with their subjects and planned rates. A line without a tone is dimmed. */
export function drawFlowLines(
  links: readonly Link[],
  toneOf: (link: Link) => 'plain' | 'lit' | 'down' | 'late' | null,
  c: Palette,
): Shape {
  const toned = links
    .map((link) => ({ link, tone: toneOf(link) }))
    .toSorted((a, b) => Number(a.tone !== null) - Number(b.tone !== null));
  const lines = toned.map(({ link, tone }) => {
    const colour =
      tone === null ? c['line-1'] : tone === 'plain' ? colourOf(link, c) : c[tone === 'lit' ? 'accent' : tone];
    return shape('g', { stroke: colour, fill: colour }, [shape('title', {}, link.title), ...strokeOf(link, c)]);
  });
  const labels = toned.flatMap(({ link: { label, rate = '', middle }, tone }) =>
    tone === null
      ? []
      : [...(label ? tag(label.text, label, 'data', c['text-1'], c) : []), ...tag(rate, middle, 'ui', c['text-2'], c)],
  );
  return shape('g', { 'aria-hidden': 'true' }, [...lines, ...labels]);
}

/** A text on a line, with its middle at a point. */
export function tag(text: string, { x, y }: Point, font: 'ui' | 'data', fill: string, c: Palette): Shape[] {
  if (text === '') return [];
  const width = textWidth(text, 11, font) + 4;
  return [
    shape('rect', { x: round(x - width / 2), y: round(y - 8), width: round(width), height: 16, fill: c['bg-canvas'] }),
    words(text, x, y, Infinity, { size: 11, font, fill, anchor: 'middle' }, c),
  ];
}

/** The legend of the lines, with its middle at `y`. */
export function flowLegend(links: readonly Link[], y: number, c: Palette): Shape {
  const entries: [string, Partial<Stroke>][] = [
    ['JetStream', {}],
    ['Core NATS', { isCore: true }],
    ['Request and reply', { isRequest: true }],
  ];
  if (links.some(({ isUnplanned }) => isUnplanned)) entries.push(['Not in the design', { isUnplanned: true }]);
  if (links.some(({ isUnseen }) => isUnseen)) entries.push(['Never seen', { isUnseen: true }]);
  let x = MARGIN;
  const shapes = entries.flatMap(([text, kind]) => {
    const [start, end] = [x, x + 34];
    x = end + 28 + textWidth(text, 11, 'ui');
    const path = `M${round(start + (kind.isRequest ? ARROW : 0))} ${y}H${round(end - ARROW)}`;
    const line = {
      path,
      isCore: false,
      isRequest: false,
      arrow: { x: end, y, angle: 0 },
      replyArrows: kind.isRequest ? [{ x: start, y }] : [],
      ...kind,
    };
    return [
      shape('g', { stroke: colourOf(line, c), fill: colourOf(line, c) }, strokeOf(line, c)),
      words(text, end + 8, y, Infinity, { size: 11, fill: c['text-3'] }, c),
    ];
  });
  return shape('g', {}, shapes);
}

/** The row of an input or an output of a service. */
export function flowRow(
  part: Part,
  card: Card,
  { isChosen, isDim }: { isChosen: boolean; isDim: boolean },
  c: Palette,
): Shape[] {
  const { kind, verb = '', label, figure, width, height, isUnplanned, isUnseen } = part;
  const [x, y] = [card.x, card.y + part.y];
  const middle = y + height / 2;
  const back = isChosen ? c['bg-selected'] : isUnplanned ? c['late-tint'] : kind === 'input' ? c['bg-sunken'] : 'none';
  const start = x + (kind === 'output' ? INDENT : PADDING);
  const end = x + width - 6 - (figure === '' ? 0 : textWidth(figure, 11, 'data') + 8);
  const quiet = { size: 11, fill: c['text-3'] };
  const name = words(
    label,
    0,
    0,
    end - start - textWidth(verb, 11, 'ui') - 4,
    { size: 11, font: 'data', fill: c['text-1'] },
    c,
  );
  const text = words(verb, start, middle, Infinity, quiet, c);
  const fill = isDim || isUnseen ? c['text-3'] : c['text-1'];
  const next = card.parts[card.parts.indexOf(part) + 1];
  const branch = `M${x + 12.5} ${y}V${next?.kind === 'output' ? y + height : middle}M${x + 12.5} ${middle}h7`;
  return [
    shape('rect', { x: x + 1, y, width: width - 2, height, rx: next ? 0 : 5, fill: back, 'pointer-events': 'all' }),
    ...(kind === 'output' ? [shape('path', { d: branch, stroke: c['line-control'], fill: 'none' })] : []),
    {
      ...text,
      children: [
        shape('tspan', {}, verb),
        shape('tspan', { dx: 6, 'font-family': c['font-data'], fill }, name.children),
      ],
    },
    ...(figure === ''
      ? []
      : [words(figure, x + width - 8, middle, Infinity, { ...quiet, font: 'data', anchor: 'end' }, c)]),
  ];
}

function colourOf({ isUnplanned, isUnseen }: Stroke, c: Palette): string {
  return isUnplanned ? c.late : isUnseen ? c['line-control'] : c['text-2'];
}

function strokeOf(
  { path: d, isCore, isRequest, isUnseen, arrow, moreArrows = [], replyArrows = [] }: Stroke,
  c: Palette,
): Shape[] {
  const head = ({ x, y }: Point, angle: number): Shape =>
    shape('path', {
      d: `M-0.5 0l${0.5 - ARROW} -3.5v7z`,
      transform: `translate(${round(x)} ${round(y)}) rotate(${round((angle * 180) / Math.PI)})`,
      fill: isUnseen ? c['bg-canvas'] : undefined,
    });
  const dashes = isUnseen ? '1.5 3' : isCore ? '6 4' : undefined;
  return [
    ...(isRequest && !isUnseen
      ? doubleLine(d, 1.8, c)
      : [shape('path', { d, fill: 'none', 'stroke-width': 1.5, 'stroke-dasharray': dashes })]),
    ...(arrow ? [arrow, ...moreArrows].map((tip) => head(tip, arrow.angle)) : []),
    ...replyArrows.map((tip) => head(tip, Math.PI)),
  ];
}
