import { formatCount } from '#basics/text/count.ts';
import type { Line } from '../wiring/offer.ts';
import type { Route, Subject, ElementId } from './system.ts';

/**
 * The system map with all positions computed, ready to be drawn. Measures are CSS pixels; x and y are the upper left
 * corner.
 */
export interface Drawing extends Size {
  cards: Card[];
  links: Link[];
  /** Empty for a layout without columns. */
  columns: Column[];
  /** Set for the layout by flow, which has its own lines and legend. */
  isFlow?: true;
}

/**
 * What a drawing is for. `picture` leaves out empty columns. `draw` keeps all four, so that boxes can be added to them.
 * `play` also keeps space in the boxes for measured figures.
 */
export type Purpose = 'picture' | 'draw' | 'play';

export interface Column {
  id: 'publishers' | 'subjects' | 'stores' | 'readers';
  caption: string;
  x: number;
  /** The position of the caption. */
  y: number;
  width: number;
}

export interface Point {
  x: number;
  y: number;
}

export interface Size {
  width: number;
  /**
   * In a requested size, `Infinity` means no height limit, so that everything is shown. A drawing is taller than
   * requested if even its most compact form does not fit.
   */
  height: number;
}

export interface Box extends Size {
  x: number;
  y: number;
}

/** A card of the system map, or a part of one, that the user can hover over or select. */
export interface Item extends Box {
  /** Unique in a drawing. The position of a moved card is stored under this key. */
  key: string;
  label: string;
  detail: string;
  /** A rate or a count, shown at the right edge of the item. */
  figure: string;
  /** The full name and kind, for the tooltip and for screen readers. */
  title: string;
  /** The elements that the item represents. */
  holds: readonly ElementId[];
  isUnplanned: boolean;
  /** The pixels at the bottom of a card's header or of a row that stay free for measured figures. */
  reserved: number;
  /** Set if the design has it, and no program was seen to use it. */
  isUnseen?: boolean;
}

export interface Card extends Item {
  kind: 'service' | 'external' | 'team' | 'domain' | 'subject' | 'stream' | 'KV bucket' | 'object bucket';
  /**
   * The size of the card's header, at the upper left. If it is at least `TWO_LINES` high, the detail goes below the
   * label.
   */
  head: Size;
  /** The x and y of each part are relative to the corner of the card. */
  parts: Part[];
  /** The key under which its position is stored, if that is not `key`. */
  placeKey?: string;
}

/** A subject, consumer or service in a card: a row, a short name, or a mark without a name. */
export interface Part extends Item {
  form: 'row' | 'name' | 'mark';
  /** An `output` is caused by the `input` above it. A service `sends` by itself. */
  kind: 'loss-critical' | 'loss-tolerant' | 'subject' | 'consumer' | 'service' | 'input' | 'output' | 'sends';
  /** What a service does with it, before the label: "for each", "publishes". */
  verb?: string;
  /** The line that the row of an output stands for. */
  line?: Line;
}

export interface Link {
  key: string;
  /** `from` and `to` are the keys of the cards, rows or lanes that the link connects. */
  from: string;
  to: string;
  path: string;
  width: number;
  routes: readonly Route[];
  /** The editable lines of the canvas that this drawn link represents. Empty if the link only summarizes routes. */
  lines: readonly Line[];
  /** The point for a label or a note. */
  middle: Point;
  title: string;
  isCritical: boolean;
  /** Whether the link is drawn dashed, to show that its routes use core NATS without any stream. */
  isCore: boolean;
  /** Whether it carries only requests, so that replies come back on it. */
  isRequest: boolean;
  /** The arrow's tip and its direction in radians. Needed only if the line does not run from left to right. */
  arrow?: { x: number; y: number; angle: number };
  label?: { text: string; x: number; y: number };
  /** In the layout by flow: the lines whose rates add up to that of the link, and the planned rate as it is shown. */
  metered?: readonly Line[];
  rate?: string;
  /** Where the replies of a request arrive. */
  replyArrows?: readonly Point[];
  /** The tips of further ends, which `arrow` would have too. */
  moreArrows?: readonly Point[];
  isUnplanned?: boolean;
  isUnseen?: boolean;
}

export type Positions = Readonly<Record<string, readonly number[]>>;

/** Cards and their parts, all with absolute positions in the drawing. */
export function itemsOf({ cards }: Drawing): Item[] {
  return cards.flatMap((card) => [
    card,
    ...card.parts.map((part) => ({ ...part, x: card.x + part.x, y: card.y + part.y })),
  ]);
}

export const TWO_LINES = 34;
export const MARGIN = 16;
/**
 * The busiest line is drawn at full width only if it carries at least this many messages per second. So all lines stay
 * thin in a system with little traffic.
 */
const MIN_RATE_OF_WIDEST = 100;

/**
 * The width of a letter as a share of the font size: exact for the monospace `data` font, and an overestimate for the
 * `ui` font.
 */
const LETTER = { data: 0.6, ui: 0.56 };
export type Font = keyof typeof LETTER;

export function textWidth(text: string, size: number, font: Font): number {
  let letters = 0;
  for (const letter of text) {
    if (letter >= '\u2e80') letters += 1.75;
    else if (font === 'data') letters += 1;
    else
      letters += 'iljtfr.,· -/1'.includes(letter)
        ? 0.66
        : letter === 'm' || letter === 'w' || letter < 'a'
          ? 1.3
          : 1.06;
  }
  return letters * size * LETTER[font];
}

/** Shortens a text to a width. Leaves out the middle, because names differ at their ends. */
export function shortened(text: string, width: number, size: number, font: Font): string {
  const whole = textWidth(text, size, font);
  if (whole <= width + 0.5) return text;
  const letters = [...text];
  const kept = Math.floor((letters.length * width) / whole) - 1;
  if (kept < 2) return '';
  return `${letters.slice(0, Math.ceil(kept / 2)).join('')}…${letters.slice(-Math.floor(kept / 2)).join('')}`;
}

/** Messages per second of all these subjects; `null` if none has a rate. */
export function rateOf(subjects: Iterable<Subject>): number | null {
  let sum: number | null = null;
  for (const { rate } of subjects) if (rate !== null) sum = (sum ?? 0) + rate;
  return sum;
}

export function rateText(rate: number | null): string {
  if (rate === null) return '';
  if (rate > 0 && rate < 0.1) return '<0.1/s';
  return `${rate < 10 ? Math.round(rate * 10) / 10 : formatCount(Math.round(rate))}/s`;
}

/** A line of the system map before its path is computed. */
export interface Bundle extends Omit<Link, 'path' | 'middle'> {
  subjects: readonly Subject[];
}

export interface Hop {
  from: string;
  to: string;
  /** `null` for a line that carries no planned subject, such as the use of a bucket. */
  route: Route | null;
  /** The line of the canvas that the hop belongs to. Absent if the layout summarizes whole routes. */
  line?: Line;
  isCore: boolean;
}

/**
 * Merges all route segments (`Hop`) between the same two ends into one line. Its width grows with the square root of
 * the message rate, so that lines with low rates stay visible.
 */
export function bundled(hops: readonly Hop[]): Bundle[] {
  const all = [...Map.groupBy(hops, ({ from, to }) => `${from}\n${to}`)].map(([key, own]) => {
    const routes = own.flatMap((hop) => hop.route ?? []);
    const subjects = [...new Set(routes.map((route) => route.subject))];
    return { key, own, routes, subjects, rate: rateOf(subjects) };
  });
  const max = all.reduce((best, { rate }) => Math.max(best, rate ?? 0), MIN_RATE_OF_WIDEST);
  const widest = all.length > 120 ? 5 : all.length > 50 ? 7 : 9;
  return all.map(({ key, own, routes, subjects, rate }) => {
    const what = subjects.length === 1 ? subjects[0]?.name : `${formatCount(subjects.length)} subjects`;
    const lines = new Map(own.flatMap(({ line }) => (line ? [[lineKey(line), line] as const] : [])));
    return {
      key,
      routes,
      lines: [...lines.values()],
      subjects,
      from: own[0]?.from ?? '',
      to: own[0]?.to ?? '',
      title: subjects.length === 0 ? '' : [what, rateText(rate)].filter(Boolean).join(', '),
      width: rate === null ? (all.length > 50 ? 1.5 : 2) : round(1 + (widest - 1) * Math.sqrt(rate / max)),
      isCritical: subjects.some((subject) => subject.planned.durability === 'loss-critical'),
      isCore: own.every((hop) => hop.isCore),
      isRequest:
        subjects.length > 0 &&
        own.every(({ route }) => route?.subject.planned.kind === 'request' && route.stores.length === 0),
    };
  });
}

export function lineKey({ from, to }: Line): string {
  return `${from}\n${to}`;
}

/** The key under which the design stores the position of a card. */
export function placeKeyOf({ placeKey, key }: Card): string {
  return placeKey ?? key;
}

/** Puts a card where the user has moved it. Returns whether it has a stored position. */
export function moveToPosition(card: Card, positions: Positions, { width, height }: Size): boolean {
  const key = placeKeyOf(card);
  const [x, y] = (Object.hasOwn(positions, key) ? positions[key] : undefined) ?? [];
  if (x === undefined || y === undefined) return false;
  card.x = within((x / 100) * width - card.width / 2, 0, width - card.width);
  card.y = within((y / 100) * height - card.height / 2, 0, height - card.height);
  return true;
}

export function within(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}

export function round(value: number): number {
  return Math.round(value * 10) / 10;
}
