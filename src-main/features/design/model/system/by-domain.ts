import { columnWidths, sidesOf, spread } from './column-frames.ts';
import { domainColumn, serviceColumn, storeColumn, TIGHT } from './columns.ts';
import {
  bundled,
  MARGIN,
  moveToPosition,
  within,
  type Bundle,
  type Card,
  type Column,
  type Drawing,
  type Hop,
  type Positions,
  type Purpose,
  type Size,
} from './drawing.ts';
import { hopsOf } from './hops.ts';
import { linksOf, middleOf, type End, type Node } from './links.ts';
import { mostFrequent } from './most-frequent.ts';
import { heightOf, stack } from './stack.ts';
import type { Subject, System } from './system.ts';

/*
 * The layout by domain has four columns. A dashed core NATS line crosses the column of streams in a free lane.
 *
 *   Publishers      Subjects            Streams        Readers
 *   checkout ─────  orders  created ─── ORDERS
 *                           paid          billing ───  billing
 *   stock ╌╌╌╌╌╌╌╌  stock   level ╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌╌  shop
 *
 * A general graph layout is not used, because it cannot keep fixed columns and would take seconds for 500 subjects.
 */

const TOP = 36;
const LANE = 2;
/**
 * With at most this many domains, the layout keeps them in the order of the file, so that they do not change places
 * while the user draws.
 */
const MAX_IN_FILE_ORDER = 4;

/** Lays out the system so that messages flow from left to right. Each column shows as much detail as fits. */
export function layOutByDomain(
  system: System,
  available: Size,
  positions: Positions = {},
  purpose: Purpose = 'picture',
): Drawing {
  const { columns, hops, ends } = columnsOf(system, available, purpose);
  const bundles = bundled(hops);
  const isBounded = Number.isFinite(available.height);
  const needed = Math.max(0, ...columns.map(({ nodes }) => heightOf(nodes, isBounded ? TIGHT : 14)));
  const height = Math.ceil(Math.max(isBounded ? available.height : 0, needed + TOP + MARGIN));
  const size = { width: available.width, height };
  // Allow wider gaps on the editable canvas than in a picture, because the canvas shows hints and notes between the
  // boxes.
  arrange(columns, neighboursOf(bundles, ends), { height, widestGap: purpose === 'picture' ? 14 : 40 });
  const top = Math.min(height, ...columns.map(({ nodes: [first] }) => first?.y ?? height));
  const cards = columns.flatMap((column) => column.nodes).filter((node): node is Card => 'kind' in node);
  const moved = new Set<Node>(cards.filter((card) => moveToPosition(card, positions, size)));
  if (moved.size > 0) for (const column of columns) avoidMovedCards(column, moved, height);
  const y = (purpose === 'picture' ? Math.max(TOP, Math.min(top, ...cards.map((card) => card.y))) : TOP) - 12;
  return {
    ...size,
    cards,
    links: linksOf(bundles, ends, cards),
    columns: columns.map(({ nodes: _nodes, ...column }) => ({ ...column, y })),
  };
}

/**
 * Replaces the planned rates of a card with blanks, which reserve the space for the measured rates while the design
 * plays.
 */
function withoutRates(card: Card): Card {
  const figure = ' '.repeat('99/s'.length);
  return { ...card, figure, parts: card.parts.map((part) => ({ ...part, figure: part.form === 'row' ? figure : '' })) };
}

/** A column of the system map, with its cards and its lanes (the free strips through which core NATS lines pass). */
interface Filled extends Column {
  nodes: Node[];
}

interface Spacing {
  height: number;
  widestGap: number;
}

function columnsOf(
  system: System,
  available: Size,
  purpose: Purpose,
): { columns: Filled[]; hops: Hop[]; ends: Map<string, End> } {
  const { routes } = system;
  const height = available.height - TOP - MARGIN;
  const sides = sidesOf(system);
  const widths = columnWidths(system, sides, available.width, purpose);

  const ends = new Map<string, End>();
  /**
   * Maps each element to the key of the card or row at which its lines end. The id of a service is prefixed with `from`
   * in the publisher column and with `to` in the reader column, because a service can be drawn in both.
   */
  const found = new Map<string, string>();
  const enter = (side: string, cards: Card[]): Card[] => {
    for (const node of cards) {
      const rows = node.parts.filter((part) => part.form === 'row');
      ends.set(node.key, { node, y: 0, height: rows.length > 0 ? node.head.height : node.height });
      for (const row of rows) ends.set(row.key, { node, y: row.y, height: row.height });
      for (const item of [node, ...rows]) for (const element of item.holds) found.set(`${side}${element}`, item.key);
    }
    return cards;
  };
  const subjectEnd = ({ name, domain }: Subject): string =>
    found.get(`subject ${name}`) ?? found.get(`domain ${domain}`) ?? '';
  const left = enter(
    'from ',
    serviceColumn(sides.publishers, 'publisher', { width: widths.publishers, height }, purpose),
  );
  const domains = domainColumn(system, { width: widths.subjects, height });
  const middle = enter('', purpose === 'play' ? domains.map(withoutRates) : domains);
  const right = enter('to ', serviceColumn(sides.readers, 'reader', { width: widths.readers, height }, purpose));
  const core = widths.stores === 0 ? [] : routes.filter((route) => route.stores.length === 0 && route.reader);
  const lanes = [...new Set(core.map((route) => subjectEnd(route.subject)))].map((key): Node => ({
    key: `lane ${key}`,
    x: 0,
    y: 0,
    width: widths.stores,
    height: LANE,
  }));
  for (const node of lanes) ends.set(node.key, { node, y: 0, height: LANE });
  const byStore = Map.groupBy(routes, (route) => route.stores.at(-1)?.name);
  const homeOf = (stream: string): string =>
    mostFrequent((byStore.get(stream) ?? []).map((route) => ends.get(subjectEnd(route.subject))?.node.key)) ?? '';
  const besideLanes = { width: widths.stores, height: height - lanes.length * (LANE + TIGHT) };
  const stored = enter('', storeColumn(system, homeOf, besideLanes, purpose));

  const hops = hopsOf(system, {
    publisher: (name) => found.get(`from service ${name}`),
    reader: (name) => found.get(`to service ${name}`),
    subject: subjectEnd,
    lane: (subject) => ends.get(`lane ${subjectEnd(subject)}`)?.node.key,
    stored: (element) => found.get(element),
  });

  const storesCaption =
    purpose !== 'picture'
      ? widths.stores > 200
        ? 'Streams, consumers and buckets'
        : 'Streams and buckets'
      : stored.some((card) => card.parts.length > 0)
        ? 'Streams and consumers'
        : 'Streams';
  const all: Filled[] = [
    { id: 'publishers', caption: 'Publishers', x: 0, y: 0, width: widths.publishers, nodes: left },
    { id: 'subjects', caption: 'Subjects', x: 0, y: 0, width: middle[0]?.width ?? widths.subjects, nodes: middle },
    { id: 'stores', caption: storesCaption, x: 0, y: 0, width: widths.stores, nodes: [...stored, ...lanes] },
    { id: 'readers', caption: 'Readers', x: 0, y: 0, width: widths.readers, nodes: right },
  ];
  const columns = all.filter((column) => purpose !== 'picture' || column.nodes.length > 0);
  spread(columns, available.width, purpose);
  for (const { nodes, x } of columns) for (const node of nodes) node.x = x;
  return { columns, hops, ends };
}

type Neighbours = ReadonlyMap<Node, readonly End[]>;

function neighboursOf(bundles: readonly Bundle[], ends: ReadonlyMap<string, End>): Neighbours {
  const pairs = bundles.flatMap(({ from, to }) => {
    const [a, b] = [ends.get(from), ends.get(to)];
    return a && b && a.node.x !== b.node.x ? [[a, b] as const, [b, a] as const] : [];
  });
  return new Map(
    [...Map.groupBy(pairs, ([own]) => own.node)].map(([node, own]) => [node, own.map(([, other]) => other)]),
  );
}

/**
 * Sorts the cards of each column by the mean position of the cards that they connect to, so that few lines cross.
 * Message rates are ignored, because they change.
 */
function arrange(columns: readonly Filled[], neighbours: Neighbours, { height, widestGap }: Spacing): void {
  const bounds = (nodes: readonly Node[], max: number) => {
    const gap = Math.floor((height - TOP - MARGIN - heightOf(nodes, 0)) / Math.max(1, nodes.length - 1));
    return { top: TOP, bottom: height - MARGIN, gap: within(gap, TIGHT, max) };
  };
  const sorted = (nodes: Node[], counts: (end: End) => boolean): Map<Node, number> => {
    const wishes = new Map(
      nodes.map((node) => {
        const near = (neighbours.get(node) ?? []).filter(counts);
        const sum = near.reduce((all, end) => all + middleOf(end), 0);
        return [node, near.length === 0 ? Infinity : sum / near.length];
      }),
    );
    nodes.sort((a, b) => (wishes.get(a) ?? 0) - (wishes.get(b) ?? 0) || 0);
    return wishes;
  };
  const { nodes: domains = [], x = 0 } = columns.find(({ id }) => id === 'subjects') ?? columns[0] ?? {};
  // Use the positions of readers to order the domain cards only if some domain has no publisher. A reader connects to
  // many domains, so it says little about a good order.
  const isPublished = domains.every((node) => neighbours.get(node)?.some((end) => end.node.x < x));
  for (let pass = 0; pass < 6; pass += 1) {
    // Ignore the lanes for core NATS lines when sorting: a lane is positioned by its domain, so it would only pull the
    // domain back to where it is.
    if (pass > 0 && domains.length > MAX_IN_FILE_ORDER)
      sorted(domains, (end) => 'kind' in end.node && (!isPublished || !end.node.key.startsWith('reader')));
    stack(domains, () => [(height + TOP - MARGIN) / 2, 1], bounds(domains, widestGap + 4));
    const bottom = domains.reduce((max, node) => Math.max(max, node.y + node.height), height / 2);
    for (const { nodes, x: own } of columns) {
      if (nodes === domains) continue;
      const wishes = sorted(nodes, (end) => own < x || end.node.x < own);
      stack(nodes, (node) => [Math.min(wishes.get(node) ?? 0, bottom), 1], bounds(nodes, widestGap));
    }
  }
}

/** Moves the automatically placed cards of a column away from the cards that the user has dragged into it. */
function avoidMovedCards({ x, width, nodes }: Filled, moved: ReadonlySet<Node>, height: number): void {
  const guests = [...moved].filter((node) => node.x < x + width && node.x + node.width > x);
  const middle = (node: Node): number => node.y + node.height / 2;
  const all = [...nodes.filter((node) => !moved.has(node)), ...guests].toSorted((a, b) => middle(a) - middle(b));
  stack(all, (node) => [middle(node), moved.has(node) ? 1e6 : 1], { top: TOP, bottom: height - MARGIN, gap: TIGHT });
}
