import { formatCountOf } from '#basics/text/count.ts';
import { serviceCard, shortNames, teamCard, teamOf, teamsOf } from './cards.ts';
import {
  bundled,
  MARGIN,
  moveToPosition,
  round,
  textWidth,
  TWO_LINES,
  within,
  type Bundle,
  type Card,
  type Link,
  type Drawing,
  type Positions,
  type Size,
} from './drawing.ts';
import { layered, type Point } from './layered.ts';
import type { Service, System } from './system.ts';

/**
 * The maximum number of lines for which services are laid out in layers. With more lines, that layout is unreadable and
 * slow, so the services are placed in a ring.
 */
const MAX_LAYERED = 36;
const MAX_LABELLED = 16;
/** Above this number of lines, the ring layout shows one card per team instead of one per service. */
const MAX_LINES = 90;
/** The minimum distance between two cards in the ring. */
const STEP = 19;

/**
 * Draws each service once, with an arrow to each service that reads its messages: in layers, or in a ring if there are
 * many arrows.
 */
export function layOutByService(system: System, available: Size, positions: Positions = {}): Drawing {
  const size = {
    width: available.width,
    height: Number.isFinite(available.height)
      ? available.height
      : Math.max(system.services.length > 8 ? 640 : 400, system.services.length * 15 + 2 * MARGIN),
  };
  const sorted = system.services.toSorted((a, b) => (teamOf(a) < teamOf(b) ? -1 : teamOf(a) > teamOf(b) ? 1 : 0));
  const pairs = new Set(
    system.routes.map(({ publisher, reader }) => publisher && reader && `${publisher.name}\n${reader.name}`),
  );
  const isFolded =
    Number.isFinite(available.height) &&
    (pairs.size > MAX_LINES || sorted.length * STEP > 2 * (size.height - 2 * MARGIN));
  const units = isFolded
    ? teamsOf(sorted)
    : [...Map.groupBy(sorted, (service) => service.group ?? service).values()].map(
        (own) => [own[0]?.group ?? '', own] as const,
      );
  const cardsOf = (height: number): Card[] =>
    units.map(([name, members]) => {
      const [first] = members as [Service];
      const isOne = members.length === 1 && first.group === null;
      const card = isOne ? serviceCard(first, 'service', 0, 40) : teamCard(name, members, 'service', 0, 40);
      const [label, detail] = [textWidth(card.label, 12, 'ui'), textWidth(card.detail, 11, 'ui')];
      const width = Math.ceil(within((height >= TWO_LINES ? Math.max(label, detail) : label + detail) + 28, 104, 220));
      return { ...card, width, height, head: { width, height } };
    });
  let cards = cardsOf(40);
  const keys = new Map(cards.flatMap((card) => card.holds.map((element) => [element, card.key] as const)));
  const bundles = bundled(
    system.routes.flatMap((route) => {
      const [from, to] = [route.publisher, route.reader].map(
        (service) => service && keys.get(`service ${service.name}`),
      );
      return from && to && from !== to ? [{ from, to, route, isCore: route.stores.length === 0 }] : [];
    }),
  );
  const labels = bundles.map((bundle) => (bundles.length <= MAX_LABELLED ? labelOf(bundle) : ''));
  const linePoints =
    bundles.length <= MAX_LAYERED && cards.length <= MAX_LAYERED ? layered(cards, bundles, labels, size) : null;
  if (linePoints === null) {
    const rows = Math.ceil(units.length / 2);
    size.height = Math.max(size.height, rows * STEP + 2 * MARGIN);
    const step = (size.height - 2 * MARGIN) / rows;
    cards = shortestRound(cardsOf(step >= 48 ? 40 : within(Math.floor(step) - 3, 17, 26)), bundles, (at) =>
      teamOf(units[at]?.[1][0] as Service),
    );
    ring(cards, size);
  }
  const moved = new Set(cards.filter((card) => moveToPosition(card, positions, size)));
  const byKey = new Map(cards.map((card) => [card.key, card]));
  const links = bundles.map((bundle, at): Link => {
    const [from, to] = [byKey.get(bundle.from) as Card, byKey.get(bundle.to) as Card];
    const waypoints = linePoints?.[at];
    if (!waypoints) return { ...bundle, ...across(from, to, size), middle: beside(from, to)[1] as Point };
    const points = moved.has(from) || moved.has(to) ? beside(from, to) : waypoints.points;
    const middle = points === waypoints.points ? waypoints.label : (points[1] as Point);
    return {
      ...bundle,
      middle,
      ...curve(points, bundle.width),
      ...(labels[at] ? { label: { text: labels[at], ...middle } } : {}),
    };
  });
  return { ...size, cards, links, columns: [] };
}

function labelOf({ subjects }: Bundle): string {
  const words = (name: string): string =>
    name
      .split('.')
      .filter((token) => !token.startsWith('{'))
      .slice(-2)
      .join('.');
  const domains = new Set(subjects.map((subject) => subject.domain));
  if (subjects.length === 1) return words(subjects[0]?.name ?? '');
  const names = shortNames(subjects).join(', ');
  if (names.length <= 22) return names;
  return domains.size === 1
    ? `${[...domains].join('')}: ${subjects.length}`
    : formatCountOf(subjects.length, 'subject');
}

/** Moves whole teams around the ring as long as that makes the lines shorter. */
function shortestRound(cards: readonly Card[], lines: readonly Bundle[], teamAt: (at: number) => string): Card[] {
  const index = new Map(cards.map((card, at) => [card.key, at]));
  const ends = lines.map(({ from, to }) => [index.get(from) ?? 0, index.get(to) ?? 0] as const);
  let teams = [...Map.groupBy(cards.keys(), (at) => (teamAt(at) === 'No owner' ? at : teamAt(at))).values()];
  const lengthOf = (order: readonly number[][]): number => {
    const positions: number[] = [];
    for (const [place, at] of order.flat().entries()) positions[at] = place;
    return ends.reduce((sum, [a, b]) => {
      const apart = Math.abs((positions[a] ?? 0) - (positions[b] ?? 0));
      return sum + Math.min(apart, cards.length - apart);
    }, 0);
  };
  let min = lengthOf(teams);
  for (const team of teams.length > MAX_LAYERED ? [] : [...teams, ...teams]) {
    const others = teams.filter((candidate) => candidate !== team);
    for (const at of others.keys()) {
      const tried = others.toSpliced(at, 0, team);
      const length = lengthOf(tried);
      if (length < min) [teams, min] = [tried, length];
    }
  }
  return teams.flat().map((at) => cards[at] as Card);
}

/** Places the cards on two arcs that face each other: down the right arc, then up the left arc. */
function ring(cards: readonly Card[], { width, height }: Size): void {
  const rows = Math.ceil(cards.length / 2);
  const step = (height - 2 * MARGIN) / rows;
  const widest = Math.max(...cards.map((card) => card.width));
  for (const [at, card] of cards.entries()) {
    const isRight = at < rows;
    const row = isRight ? at : 2 * rows - 1 - at;
    const rise = ((row + 0.5) / rows) * 2 - 1;
    const reach = Math.min(width / 2 - MARGIN - widest, height * 0.62) * Math.sqrt(1 - 0.86 * rise * rise);
    card.x = Math.round(width / 2 + (isRight ? reach : -reach - card.width));
    card.y = Math.round(MARGIN + (row + 0.5) * step - card.height / 2);
  }
}

/**
 * Routes a line through the inside of the ring. It leaves `from` above the card's middle, and arrives at `to` below the
 * card's middle.
 */
function across(from: Card, to: Card, { width, height }: Size): Pick<Link, 'path' | 'arrow'> {
  const port = (card: Card, shift: number) => {
    const inwards = card.x + card.width / 2 < width / 2 ? 1 : -1;
    return { x: inwards > 0 ? card.x + card.width : card.x, y: round(card.y + card.height * (0.5 + shift)), inwards };
  };
  const [a, b] = [port(from, -0.2), port(to, 0.2)];
  const pull = within(Math.hypot(a.x - b.x, a.y - b.y) * 0.42, 36, width / 4);
  const control = (end: typeof a): string =>
    `${round(end.x + end.inwards * pull)} ${round(end.y + ((height / 2 - end.y) * pull) / width)}`;
  return {
    path: `M${round(a.x)} ${a.y}C${control(a)} ${control(b)} ${round(b.x + b.inwards * 6)} ${b.y}`,
    arrow: { x: b.x, y: b.y, angle: b.inwards > 0 ? Math.PI : 0 },
  };
}

/**
 * Returns the points of a line between the edges of two cards. The line bends a little to the right, so that a line in
 * the opposite direction fits beside it.
 */
function beside(from: Card, to: Card): Point[] {
  const middle = (card: Card): Point => ({ x: card.x + card.width / 2, y: card.y + card.height / 2 });
  const [a, b] = [middle(from), middle(to)];
  const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
  const bend = { x: (a.x + b.x) / 2 - ((b.y - a.y) / length) * 24, y: (a.y + b.y) / 2 + ((b.x - a.x) / length) * 24 };
  const edge = (card: Card, { x, y }: Point): Point => {
    const share = 1 / Math.max(1, Math.abs(bend.x - x) / (card.width / 2), Math.abs(bend.y - y) / (card.height / 2));
    return { x: x + (bend.x - x) * share, y: y + (bend.y - y) * share };
  };
  return [edge(from, a), bend, edge(to, b)];
}

/** Returns a smooth path through the points, and its arrowhead. The path stops at the base of the arrowhead. */
function curve(points: readonly Point[], width: number): Pick<Link, 'path' | 'arrow'> {
  const [first, tip, before] = [points[0], points.at(-1), points.at(-2)] as [Point, Point, Point];
  const angle = Math.atan2(tip.y - before.y, tip.x - before.x);
  const back = 5 + width;
  const end = { x: tip.x - Math.cos(angle) * back, y: tip.y - Math.sin(angle) * back };
  const text = ({ x, y }: Point): string => `${round(x)} ${round(y)}`;
  const through = [...points.slice(0, -1), end];
  /** Returns the Bézier control point before or after a point of the curve, as for a Catmull-Rom spline. */
  const control = (at: number, side: 1 | -1): string => {
    const own = through[at] as Point;
    const [a, b] = [through[at - 1] ?? own, through[at + 1] ?? own];
    const near = through[at + side] ?? own;
    const share = (side * Math.hypot(near.x - own.x, near.y - own.y)) / 3 / (Math.hypot(b.x - a.x, b.y - a.y) || 1);
    return text({ x: own.x + (b.x - a.x) * share, y: own.y + (b.y - a.y) * share });
  };
  const bends = through.slice(1).map((point, at) => `C${control(at, 1)} ${control(at + 1, -1)} ${text(point)}`);
  return { path: `M${text(first)}${bends.join('')}`, arrow: { ...tip, angle } };
}
