import {
  MARGIN,
  round,
  textWidth,
  TWO_LINES,
  type Card,
  type Item,
  type Link,
  type Part,
  type Drawing,
} from './drawing.ts';
import { doubleLine, drawFlowLines, flowLegend, flowRow } from './flow/draw-flow.ts';
import { iconAt, words, type ICONS, type Type } from './lettering.ts';
import type { Palette } from './palette.ts';
import { shape, type Shape } from './shape.ts';
import type { Route, ElementId } from './system.ts';

/** How an outage affects an element: it stops or breaks (`down`), or it keeps running but is affected (`late`). */
export type Tone = 'down' | 'late';

/** The highlighted parts of a drawing. Everything else is dimmed. */
export interface Emphasis {
  routes: ReadonlyMap<Route, Tone | 'lit'>;
  elements: ReadonlyMap<ElementId, Tone | 'lit'>;
}

export interface Style {
  palette: Palette;
  emphasis?: Emphasis | null;
  /** Keys of the selected items. */
  chosen?: ReadonlySet<string>;
  /** Wraps the shapes of an item, for example in a link or in an option of a list. */
  wrap?: (item: Item, shapes: Shape[]) => Shape;
}

/** Highlights all routes that include these elements. */
export function emphasisOn(routes: readonly Route[], elements: readonly ElementId[]): Emphasis {
  const wanted = new Set(elements);
  const own = routes.filter((route) => route.elements.some((element) => wanted.has(element)));
  return {
    routes: new Map(own.map((route) => [route, 'lit'])),
    elements: new Map([...elements, ...own.flatMap((route) => route.elements)].map((element) => [element, 'lit'])),
  };
}

/** Converts a laid-out system map to SVG shapes, ordered from back to front. */
export function draw(drawing: Drawing, style: Style): Shape[] {
  return [drawLines(drawing, style), ...drawing.cards.flatMap((card) => drawCard(card, style))];
}

/** The shapes of a card and its parts, at their positions in the drawing. */
export function drawCard(card: Card, style: Style): Shape[] {
  return [cardShape(card, style), ...card.parts.map((part) => partShape(part, card, style))];
}

/** The lines with their labels, and the captions of the columns. */
export function drawLines({ links, columns, isFlow }: Drawing, style: Style): Shape {
  const { palette: c } = style;
  if (isFlow) return drawFlowLines(links, (link) => (style.emphasis ? toneOfLink(link, style.emphasis) : 'plain'), c);
  // The more lines there are, the lighter they are drawn, so that their crossings stay readable.
  const opacity = links.length > 150 ? 0.36 : links.length > 60 ? 0.46 : 0.6;
  const lines = links.map((link) => ({ link, tone: toneOf(link.routes, style.emphasis?.routes) }));
  const ordered = lines.toSorted((a, b) => Number(a.tone !== null) - Number(b.tone !== null));
  const labels = lines.flatMap(({ link: { label }, tone }) => {
    if (!label || (style.emphasis && tone === null)) return [];
    const width = textWidth(label.text, 11, 'data') + 8;
    const x = round(label.x - width / 2);
    return [
      shape('rect', {
        x,
        y: round(label.y - 8),
        width: round(width),
        height: 16,
        rx: 3,
        fill: c['bg-surface'],
        stroke: c['line-2'],
      }),
      words(label.text, x + 4, label.y, Infinity, { size: 11, font: 'data', fill: c['text-2'] }, c),
    ];
  });
  return shape('g', { fill: 'none', 'aria-hidden': 'true' }, [
    ...ordered.map(({ link, tone }) => line(link, tone, style.emphasis ? (tone ? 0.85 : 0.08) : opacity, c)),
    ...labels,
    ...columns.map(({ caption, x, y }) =>
      words(caption, x, y - 2, Infinity, { size: 11, weight: 500, fill: c['text-3'] }, c),
    ),
  ]);
}

/** The legend of the lines. Its height is `LEGEND`. */
export function legend({ cards, links, isFlow }: Drawing, y: number, c: Palette, rates = 'planned rate'): Shape {
  if (isFlow) return flowLegend(links, y + LEGEND / 2, c);
  const hasRates = links.some((link) => link.routes.some((route) => route.subject.rate !== null));
  const dashes = { stroke: c['line-control'], 'stroke-width': 1.3, 'stroke-dasharray': '5 3' };
  const marks = { stroke: c.critical, 'stroke-width': 10, 'stroke-dasharray': '5 3' };
  const entries = [
    ['Loss-critical', { stroke: c.critical, 'stroke-width': 3 }],
    ['May be lost, or not declared', { stroke: c['line-control'], 'stroke-width': 3 }],
    ...(links.some((link) => link.isCore) ? [['Core NATS, no stream', dashes] as const] : []),
    ...(links.some((link) => link.isRequest)
      ? [['Request and reply', { stroke: c['line-control'], 'stroke-width': 1, d: `M0 -1.5h21m-21 3h21` }] as const]
      : []),
    ...(hasRates ? [[`Width: ${rates}`, { stroke: c['line-control'], 'stroke-width': 7 }] as const] : []),
    ...(cards.some((card) => [card, ...card.parts].some((item) => item.isUnplanned))
      ? [['Not in the design', { ...dashes, stroke: c.cut, 'stroke-width': 10 }] as const]
      : []),
    ...(cards.some((card) => card.parts[0]?.form === 'mark') ? [['Subjects', marks] as const] : []),
  ] as const;
  let x = MARGIN;
  const shapes = entries.flatMap(([text, stroke]) => {
    const at = x;
    x += 44 + textWidth(text, 11, 'ui');
    return [
      shape('path', { d: 'M0 0h21', transform: `translate(${round(at)} ${y + LEGEND / 2})`, opacity: 0.7, ...stroke }),
      words(text, at + 28, y + LEGEND / 2, Infinity, { size: 11, fill: c['text-3'] }, c),
    ];
  });
  return shape('g', {}, shapes);
}

export const LEGEND = 28;

/** Returns the drawing and its legend as a standalone SVG, with the shapes `above` on top. */
export function wholeSvg(drawing: Drawing, title: string, style: Style, rates?: string, above: Shape[] = []): Shape {
  const { width } = drawing;
  const height = drawing.height + LEGEND;
  const frame = { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}` };
  return shape('svg', { ...frame, role: style.wrap ? 'group' : 'img' }, [
    shape('title', {}, title),
    shape('rect', { width, height, fill: style.palette['bg-canvas'] }),
    ...draw(drawing, style),
    ...above,
    legend(drawing, drawing.height - 6, style.palette, rates),
  ]);
}

function toneOf<T>(own: readonly T[], tones: ReadonlyMap<T, Tone | 'lit'> | undefined): Tone | 'lit' | null {
  if (!tones) return null;
  const found = new Set(own.map((item) => tones.get(item)));
  return found.has('down') ? 'down' : found.has('late') ? 'late' : found.has('lit') ? 'lit' : null;
}

/** A link without routes, such as a put, is lit if both its ends are. */
function toneOfLink({ routes, lines }: Link, emphasis: Emphasis): Tone | 'lit' | null {
  if (routes.length > 0) return toneOf(routes, emphasis.routes);
  return lines.some(({ from, to }) => emphasis.elements.has(from) && emphasis.elements.has(to)) ? 'lit' : null;
}

function line(link: Link, tone: Tone | 'lit' | null, opacity: number, c: Palette): Shape {
  const { path, width, arrow } = link;
  const colour = tone === 'down' || tone === 'late' ? c[tone] : link.isCritical ? c.critical : c['line-control'];
  // Grey is lighter than the other colours, so give it more opacity.
  const seen = Math.min(1, round(opacity * (colour === c['line-control'] ? 14 : 10)) / 10);
  const shapes = [
    ...(link.title === '' ? [] : [shape('title', {}, link.title)]),
    ...(link.isRequest ? doubleLine(path, Math.max(1, width - 2), c) : strokes(path, width, link.isCore)),
  ];
  if (arrow) {
    const size = round(3 + width * 0.55);
    const transform = `translate(${round(arrow.x)} ${round(arrow.y)}) rotate(${round((arrow.angle * 180) / Math.PI)})`;
    shapes.push(shape('path', { d: `M0 0l${-6 - width} ${-size}v${2 * size}z`, stroke: 'none', transform }));
  }
  return shape('g', { stroke: colour, 'stroke-opacity': seen, fill: colour, 'fill-opacity': seen }, shapes);
}

/**
 * Returns the SVG paths of a line. Core NATS lines are dashed. A wide one is drawn as a pale band with thin dashes in
 * it, because wide dashes would look like a ladder.
 */
function strokes(d: string, width: number, isCore: boolean): Shape[] {
  if (!isCore) return [shape('path', { d, fill: 'none', 'stroke-width': width })];
  const dashes = shape('path', { d, fill: 'none', 'stroke-width': 1.3, 'stroke-dasharray': '5 3' });
  return width < 2.2 ? [dashes] : [shape('path', { d, fill: 'none', 'stroke-width': width, opacity: 0.3 }), dashes];
}

function cardShape(card: Card, style: Style): Shape {
  const { palette: c } = style;
  const { x, y, width, height, kind, head } = card;
  const tone = toneOf(card.holds, style.emphasis?.elements);
  const isStore = kind === 'stream' || kind === 'KV bucket' || kind === 'object bucket';
  const isHit = tone === 'down' || tone === 'late';
  const isChosen = style.chosen?.has(card.key) === true;
  const isBack = Boolean(style.emphasis) && tone === null;
  const isFlow = card.placeKey !== undefined;
  const unplanned = isFlow ? 'late' : 'cut';
  const edge = isBack
    ? c['line-1']
    : isStore
      ? c['text-2']
      : kind === 'domain' && !tone
        ? c['line-2']
        : c['line-control'];
  const frame = shape('rect', {
    x,
    y,
    width,
    height,
    rx: kind === 'domain' || isStore ? 4 : 6,
    fill: isChosen
      ? c['bg-selected']
      : isHit
        ? c[`${tone}-tint`]
        : card.isUnplanned
          ? c[`${unplanned}-tint`]
          : kind === 'external'
            ? c['bg-canvas']
            : c['bg-surface'],
    stroke: isChosen ? c.accent : isHit ? c[tone] : card.isUnplanned ? c[unplanned] : edge,
    'stroke-width': isChosen ? 2 : 1,
    'stroke-dasharray': kind === 'external' || card.isUnplanned ? '4 3' : undefined,
  });
  const rule =
    card.parts[0]?.form === 'row'
      ? [shape('path', { d: `M${x + 1} ${y + head.height}h${width - 2}`, stroke: c['line-1'] })]
      : [];
  const icon = isHit ? tone : isStore ? kind : isFlow && kind !== 'subject' ? 'service' : null;
  const label = {
    size: head.height < 20 ? 11 : isFlow && kind === 'service' ? 13 : 12,
    weight: isBack || kind === 'subject' ? 400 : 600,
    font: isStore || kind === 'subject' ? 'data' : 'ui',
    fill: isBack ? c['text-3'] : c['text-1'],
  } as const;
  const shapes = lettering(
    card,
    { x, y, ...head },
    x + width,
    icon && [icon, isHit ? c[tone] : isBack ? c['text-3'] : c['text-2']],
    label,
    c,
  );
  return framed(card, [frame, ...rule, ...shapes], style);
}

function partShape(part: Part, card: Card, style: Style): Shape {
  const { palette: c } = style;
  const { kind, form, width, height } = part;
  const [x, y] = [round(card.x + part.x), round(card.y + part.y)];
  const tone = toneOf(part.holds, style.emphasis?.elements);
  const isHit = tone === 'down' || tone === 'late';
  const isChosen = style.chosen?.has(part.key) === true;
  const isBack = Boolean(style.emphasis) && tone === null;
  const colour = isChosen
    ? c.accent
    : isHit
      ? c[tone]
      : part.isUnplanned
        ? c.cut
        : kind === 'loss-critical'
          ? c.critical
          : c['line-control'];
  const fill = isBack ? c['text-3'] : c['text-1'];
  if (kind === 'input' || kind === 'output' || kind === 'sends') {
    const isDim = Boolean(style.emphasis) && toneOf(card.holds, style.emphasis?.elements) === null;
    return framed(part, flowRow(part, card, { isChosen, isDim }, c), style);
  }
  if (form === 'row') {
    const icon = isHit ? tone : kind === 'subject' || kind === 'service' ? null : kind;
    const back = isChosen ? c['bg-selected'] : part.isUnplanned ? c[card.placeKey ? 'late-tint' : 'cut-tint'] : 'none';
    const area = shape('rect', { x: x + 1, y, width: width - 2, height, fill: back, 'pointer-events': 'all' });
    const label = { size: 12, font: kind === 'service' ? 'ui' : 'data', fill } as const;
    return framed(
      part,
      [
        area,
        ...lettering(part, { x, y, width, height }, x + width, icon && [icon, isBack ? c['line-2'] : colour], label, c),
      ],
      style,
    );
  }
  const isSolid = kind === 'loss-critical' || isHit || isChosen;
  if (form === 'mark') {
    const box = { x: x + 0.5, y, width: round(width - 1), height, rx: 1, 'pointer-events': 'all' };
    return framed(
      part,
      [shape('rect', { ...box, fill: isSolid ? colour : 'none', stroke: colour, opacity: isBack ? 0.18 : 0.8 })],
      style,
    );
  }
  const tint = isChosen
    ? c['bg-selected']
    : isHit
      ? c[`${tone}-tint`]
      : part.isUnplanned
        ? c['cut-tint']
        : kind === 'loss-critical'
          ? c['critical-tint']
          : c['bg-sunken'];
  const isDashed = kind === 'loss-tolerant' && !isSolid;
  const outline = {
    stroke: !isBack && (isDashed || isHit || isChosen) ? colour : undefined,
    'stroke-dasharray': isDashed ? '2 2' : undefined,
  };
  const box = shape('rect', {
    x,
    y,
    width,
    height,
    rx: 3,
    fill: isBack || isDashed ? 'none' : tint,
    'pointer-events': 'all',
    ...outline,
  });
  return framed(
    part,
    [box, words(part.label, x + 4, y + height / 2, width - 8, { size: 11, font: 'data', fill }, c)],
    style,
  );
}

function framed(item: Item, shapes: Shape[], { wrap }: Style): Shape {
  const all = [shape('title', {}, item.title), ...shapes];
  return wrap ? wrap(item, all) : shape('g', {}, all);
}

/**
 * Draws the icon, label, detail and figure (a rate or count) of a card or row. The figure's right edge is at `right`.
 */
function lettering(
  { label, detail, figure, reserved }: Item,
  box: { x: number; y: number; width: number; height: number },
  right: number,
  icon: readonly [keyof typeof ICONS, string] | null,
  type: Type,
  c: Palette,
): Shape[] {
  const height = box.height - reserved;
  const isTwo = height >= TWO_LINES && detail !== '';
  const middle = box.y + height / 2;
  const y = isTwo ? middle - 7 : middle;
  const x = box.x + (icon ? 26 : 10);
  const end = Math.min(box.x + box.width - 6, right - (figure === '' ? 6 : textWidth(figure, 11, 'data') + 14));
  const quiet = { size: 11, fill: c['text-3'] };
  const after = x + textWidth(label, type.size, type.font ?? 'ui') + 8;
  const name = words(label, x, y, end - x, type, c);
  const isBeside = !isTwo && detail !== '' && after + textWidth(detail, 11, 'ui') <= end + 4;
  const beside = shape('tspan', { dx: 8, 'font-size': 11, 'font-weight': 400, fill: quiet.fill }, detail);
  const shapes = [isBeside ? { ...name, children: [shape('tspan', {}, name.children), beside] } : name];
  if (isTwo) shapes.push(words(detail, x, middle + 8, box.x + box.width - 4 - x, quiet, c));
  if (figure !== '')
    shapes.push(
      words(
        figure,
        right - 8,
        right > box.x + box.width ? middle : y,
        Infinity,
        { ...quiet, font: 'data', anchor: 'end' },
        c,
      ),
    );
  if (icon) shapes.push(iconAt(icon[0], box.x + 8, y, icon[1]));
  return shapes;
}
