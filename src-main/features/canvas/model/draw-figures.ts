import { formatCount } from '#basics/text/count.ts';
import { formatLength } from '#basics/text/elapsed.ts';
import {
  rateText,
  round,
  textWidth,
  type Card,
  type Drawing,
  type Link,
  type Part,
} from '#features/design/model/system/drawing.ts';
import { SUMMARY } from '#features/design/model/system/flow/by-flow.ts';
import { tag } from '#features/design/model/system/flow/draw-flow.ts';
import { words } from '#features/design/model/system/lettering.ts';
import type { Palette } from '#features/design/model/system/palette.ts';
import { shape, type Shape } from '#features/design/model/system/shape.ts';
import { kindAndName } from '#features/design/model/system/system.ts';
import type { Line } from '#features/design/model/wiring/offer.ts';

/** A backlog of more messages than this is marked even while it does not grow. A few are always in transit. */
const MIN_BACKLOG = 20;

/** A few measured words, and whether they say that something is wrong. */
export interface Remark {
  text: string;
  tone?: 'late' | 'down' | undefined;
}

export interface ConsumerFigures {
  backlog: number | null;
  growthPerSecond: number;
  waitMs: number | null;
  /** What to say of it while it keeps up, such as its redeliveries. */
  remark: string;
}

/** What is measured on a system: by Play, or from the calls of the user's programs. `null` stands for not measured. */
export interface FlowFigures {
  rateOn(line: Line): number | null;
  /** What has gone wrong on a link, in place of its rate. */
  troubleOn(link: Link): Remark | null;
  ofService(name: string): Remark | null;
  ofStore(name: string): Remark | null;
  /** @param path `STREAM/consumer` */
  ofConsumer(path: string): ConsumerFigures | null;
  /** The slowest way from a first message to a last service. */
  way: {
    name: string;
    totalMs: number;
    busyMs: number;
    busy: string;
    waitsIn: string | null;
    isRising: boolean;
  } | null;
}

export function fallsBehind({ backlog, growthPerSecond }: ConsumerFigures): boolean {
  return growthPerSecond > 0 || (backlog ?? 0) > MIN_BACKLOG;
}

/** The measured figures of a drawing by flow, to lie on top of it. */
export function drawFigures({ cards, links }: Drawing, figures: FlowFigures, c: Palette): Shape[] {
  return [
    ...cards.flatMap((card) => onCard(card, figures, c)),
    ...links.flatMap((link) => {
      const rates = link.metered?.flatMap((line) => figures.rateOn(line) ?? []) ?? [];
      const rate = link.isUnseen || rates.length === 0 ? '' : rateText(rates.reduce((sum, each) => sum + each));
      const trouble = figures.troubleOn(link);
      if (trouble === null) return tag(rate, link.middle, 'ui', c['text-2'], c);
      return tag(
        [link.label && rate, trouble.text].filter(Boolean).join(', '),
        link.middle,
        'ui',
        c[trouble.tone ?? 'late'],
        c,
      );
    }),
    ...(figures.way === null ? [] : summary(figures.way, c)),
  ];
}

function onCard(card: Card, figures: FlowFigures, c: Palette): Shape[] {
  const [kind, name] = kindAndName(card.key);
  const remark = kind === 'service' ? figures.ofService(name) : kind === 'stream' ? figures.ofStore(name) : null;
  const { x, y, width, height, head } = card;
  const type = {
    size: 11,
    fill: c[remark?.tone ?? 'text-3'],
    weight: remark?.tone ? 600 : 400,
    anchor: 'end',
  } as const;
  return [
    ...(remark?.tone === 'down'
      ? [
          shape('rect', {
            x,
            y,
            width,
            height,
            rx: 6,
            fill: 'none',
            stroke: c.down,
            'stroke-dasharray': '4 3',
            'stroke-width': 1.5,
          }),
        ]
      : []),
    ...(remark ? [words(remark.text, x + width - 9, y + head.height / 2, Infinity, type, c)] : []),
    ...card.parts.flatMap((part) => {
      const own = part.kind === 'consumer' ? figures.ofConsumer(kindAndName(part.key)[1]) : null;
      return own === null ? [] : onConsumer(card, part, own, c);
    }),
  ];
}

function onConsumer(
  card: Card,
  { y: top, width, height, reserved }: Part,
  figures: ConsumerFigures,
  c: Palette,
): Shape[] {
  const { backlog, growthPerSecond: growth, waitMs, remark } = figures;
  const [x, y] = [card.x, card.y + top];
  const isLate = fallsBehind(figures);
  const [first, second] = [y + (height - reserved) / 2, y + height - reserved / 2 - 3];
  const quiet = { size: 11, fill: isLate ? c.late : c['text-3'] };
  const count = backlog === null ? '–' : formatCount(backlog);
  const trend = growth === 0 ? remark : `${growth > 0 ? 'grows' : 'drains'} by ${rateText(Math.abs(growth))}`;
  return [
    ...(isLate
      ? [shape('rect', { x: x + 1, y, width: width - 2, height, rx: 3, fill: c.late, 'fill-opacity': 0.1 })]
      : []),
    ...(waitMs === null
      ? []
      : [
          words(
            `waits ${formatLength(waitMs)}`,
            x + width - 9,
            first,
            Infinity,
            { ...quiet, weight: isLate ? 600 : 400, anchor: 'end' },
            c,
          ),
        ]),
    words(
      count,
      x + 10,
      second,
      Infinity,
      { size: 12, font: 'data', weight: 600, fill: isLate ? c.late : c['text-1'] },
      c,
    ),
    words('waiting', x + 15 + textWidth(count, 12, 'data'), second, Infinity, quiet, c),
    words(trend, x + width - 9, second, Infinity, { ...quiet, anchor: 'end' }, c),
  ];
}

/** The time from end to end, and a bar that splits it. */
function summary(
  { name, totalMs, busyMs, busy, waitsIn, isRising }: NonNullable<FlowFigures['way']>,
  c: Palette,
): Shape[] {
  const { x, y, width } = SUMMARY;
  const total = formatLength(totalMs);
  const waitMs = Math.max(0, totalMs - busyMs);
  const split = round(Math.max(3, (width - 2) * Math.min(1, busyMs / (totalMs || 1))));
  const waiting = `${formatLength(waitMs)} waiting${waitsIn === null || waitMs < busyMs ? '' : ` in ${waitsIn}`}`;
  const working = `${formatLength(Math.min(busyMs, totalMs))} ${busy}`;
  const bar = { y: y + 56, height: 7, rx: 2 };
  return [
    words(`End to end, ${name}`, x, y + 8, width, { size: 12, fill: c['text-2'] }, c),
    words(total, x, y + 34, Infinity, { size: 28, weight: 600, fill: c['text-1'] }, c),
    ...(isRising
      ? [
          words(
            'and rising',
            x + textWidth(total, 28, 'ui') + 8,
            y + 40,
            Infinity,
            { size: 12, weight: 600, fill: c.late },
            c,
          ),
        ]
      : []),
    shape('rect', { ...bar, x, width: split, fill: c.accent }),
    shape('rect', {
      ...bar,
      x: x + split + 2.5,
      width: Math.max(0, width - split - 3),
      fill: c['late-tint'],
      stroke: c.late,
    }),
    words(working, x, y + 78, Infinity, { size: 11, fill: c['text-2'] }, c),
    words(
      waiting,
      x + width,
      y + 78,
      width - textWidth(working, 11, 'ui') - 8,
      { size: 11, fill: isRising ? c.late : c['text-2'], anchor: 'end' },
      c,
    ),
  ];
}
