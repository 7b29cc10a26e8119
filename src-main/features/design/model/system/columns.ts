import {
  domainWithMarks,
  domainWithNames,
  domainWithRows,
  headWidth,
  serviceCard,
  storeCard,
  storesCard,
  teamCard,
  teamsOf,
  trimmed,
  withReserve,
  type Domain,
} from './cards.ts';
import { textWidth, within, type Card, type Purpose, type Size } from './drawing.ts';
import { mostFrequent } from './most-frequent.ts';
import { heightOf } from './stack.ts';
import type { Service, System } from './system.ts';

/** The least space between two cards of a column. */
export const TIGHT = 3;
/** The smallest card height, in pixels, that still fits text of 11 px. */
const LOWEST = 17;
/** The extra height in pixels that each kind of box reserves for the figures that Play measures. */
const FIGURES = { publisher: 18, reader: 40, store: 24, consumer: 20 };

/**
 * Builds the cards of a column in each of the styles in `forms`, and returns the first set that fits the height. Each
 * style has its own gap between cards. If none fits, returns the cards of the last style.
 */
function fitting(height: number, forms: readonly (readonly [gap: number, cards: () => Card[]])[]): Card[] {
  let cards: Card[] = [];
  for (const [gap, make] of forms) {
    cards = make();
    if (heightOf(cards, gap) <= height) break;
  }
  return cards;
}

/** The height of each card if `count` single-line cards share the column. */
function lineHeight(count: number, height: number): number {
  return within(Math.floor((height + TIGHT) / Math.max(1, count)) - TIGHT - 1, LOWEST, 26);
}

/** One card per service, or per team if those do not fit. */
export function serviceColumn(
  services: readonly Service[],
  side: 'publisher' | 'reader',
  { width, height }: Size,
  purpose: Purpose,
): Card[] {
  const each = (own: number) => () =>
    [...Map.groupBy(services, (service) => service.group)].flatMap(([group, members]) =>
      group === null
        ? members.map((member) => serviceCard(member, side, width, own))
        : [teamCard(group, members, side, width, Math.min(own, 24), true)],
    );
  const teams = teamsOf(services);
  const folded = (own: number) => () =>
    teams.map(([name, members]) =>
      members.length === 1
        ? serviceCard(members[0] as Service, side, width, own)
        : teamCard(name, members, side, width, own),
    );
  const forms = [
    [10, each(38)],
    [TIGHT, each(lineHeight(services.length, height))],
  ] as const;
  const withFigures = () =>
    services.map((service) => withReserve(serviceCard(service, side, width, 28), FIGURES[side]));
  return fitting(height, [
    ...(purpose === 'play' ? [[8, withFigures] as const] : []),
    ...forms,
    [6, folded(38)],
    [TIGHT, folded(lineHeight(teams.length, height))],
  ]);
}

/**
 * Creates one card for each domain (the subjects that share their leading tokens), showing its subjects as rows, short
 * names or marks. If there are too many domains, they are grouped by owner.
 */
export function domainColumn({ subjects }: System, { width, height }: Size): Card[] {
  const by = (nameOf: (subject: System['subjects'][number]) => string): Domain[] =>
    [...Map.groupBy(subjects, nameOf)].map(([name, own]) => ({ name, subjects: own }));
  const all = by((subject) => subject.group ?? subject.domain);
  const owners = new Map(
    all.map((domain) => [domain.name, mostFrequent(domain.subjects.flatMap(({ planned }) => planned.owner ?? []))]),
  );
  // For the initial order, put the domains of each owner next to each other. That avoids most line crossings.
  const domains = [...Map.groupBy(all, (domain) => owners.get(domain.name) ?? domain).values()].flat();
  const marks = (some: readonly Domain[]) => () => {
    const isHigh = height / some.length >= 46;
    const left = isHigh ? headWidth(some, 'below', width * 0.4) : headWidth(some, 'beside', width * 0.5);
    return trimmed(
      some.map((domain) => domainWithMarks(domain, width, left, isHigh ? 38 : lineHeight(some.length, height))),
    );
  };
  /**
   * Builds the cards that show subject names. As long as the cards are too tall for the column, the tallest is switched
   * from names to marks (small rectangles). At most a third of the cards are switched.
   */
  const names = (): Card[] => {
    const left = headWidth(domains, 'below', width * 0.3);
    const minHeight = height / domains.length >= 44 ? 38 : 0;
    const cards = domains.map((domain) => domainWithNames(domain, width, left, minHeight));
    const highest = [...cards.keys()].toSorted((a, b) => (cards[b]?.height ?? 0) - (cards[a]?.height ?? 0));
    for (const at of highest.slice(0, Math.floor(cards.length / 3))) {
      if (heightOf(cards, TIGHT) > height) cards[at] = domainWithMarks(domains[at] as Domain, width, left, 24);
    }
    return trimmed(cards);
  };
  const byOwner = by((subject) => subject.group ?? owners.get(subject.domain) ?? subject.domain);
  const narrow = within(
    subjects.reduce((max, subject) => Math.max(max, textWidth(subject.name, 12, 'data')), 0) + 100,
    Math.min(340, width),
    width,
  );
  // Skip the card styles that show subject names if that many names cannot fit anyway, because building those cards is
  // slow.
  const named =
    subjects.length * 2 > height
      ? []
      : ([
          [12, () => domains.map((domain) => domainWithRows(domain, narrow, true))],
          [8, () => domains.map((domain) => domainWithRows(domain, narrow, false))],
          [TIGHT, names],
        ] as const);
  return fitting(height, [
    ...named,
    [TIGHT, marks(domains)],
    ...(byOwner.length < 3 ? [] : [[TIGHT, marks(byOwner)] as const]),
  ]);
}

/**
 * Creates the stream cards in the first form that fits: with their consumers, without them, or one card for all streams
 * of a domain.
 *
 * @param homeOf returns the key of the card that has most of a stream's subjects
 */
export function storeColumn(
  { stores }: System,
  homeOf: (stream: string) => string,
  { width, height }: Size,
  purpose: Purpose,
): Card[] {
  const homes = [...Map.groupBy(stores, (store) => homeOf(store.name)).values()];
  const withFigures = () =>
    stores.map((store) =>
      withReserve({ ...storeCard(store, width, 28, true), figure: '' }, FIGURES.store, FIGURES.consumer),
    );
  return fitting(height, [
    ...(purpose === 'play' && width > 200 ? [[8, withFigures] as const] : []),
    [8, () => stores.map((store) => storeCard(store, width, purpose === 'picture' ? 38 : 44, true))],
    [6, () => stores.map((store) => storeCard(store, width, 38))],
    [TIGHT, () => stores.map((store) => storeCard(store, width, lineHeight(stores.length, height)))],
    [TIGHT, () => homes.map((own) => storesCard(own, width, lineHeight(homes.length, height)))],
  ]);
}
