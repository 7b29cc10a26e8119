import { formatCountOf } from '#basics/text/count.ts';
import { nanosFromWire } from '#basics/text/duration.ts';
import { replicasOf } from '../advice/cost.ts';
import { formatAge } from '../advice/stream-names.ts';
import { consumerFilters, streamSubjects } from '../document.ts';
import { rateOf, rateText, shortened, textWidth, TWO_LINES, within, type Card, type Part } from './drawing.ts';
import { mostFrequent } from './most-frequent.ts';
import { originsOf } from './routes.ts';
import { consumerElement, type Service, type Store, type Subject, type ElementId } from './system.ts';

/*
 * Builds the cards, the boxes of the system map. Each kind of card has several forms, from detailed to compact, and a
 * layout takes the first form that fits.
 */

const BLANK = { x: 0, y: 0, detail: '', figure: '', isUnplanned: false, reserved: 0 };
const ROW = 22;
const NAME = { height: 16, gap: 3, padding: 4 };
const MARK = { width: 6, height: 10, gap: 2 };
/** The width reserved for a rate at the right of a card. */
const FIGURE = 58;

/**
 * Creates the card of a service on the system map.
 *
 * @param side the prefix of the card's key, such as `publisher` or `reader`, because a service can be drawn twice
 */
export function serviceCard(service: Service, side: string, width: number, height: number): Card {
  const { name, owner, isExternal, isUnplanned } = service;
  const detail = isUnplanned ? 'not in the design' : isExternal ? 'external' : owner === name ? '' : (owner ?? '');
  const what = isExternal ? 'External system' : 'Service';
  return {
    ...BLANK,
    key: `${side} ${name}`,
    kind: isExternal ? 'external' : 'service',
    label: name,
    isUnplanned,
    width,
    height,
    head: { width, height },
    parts: [],
    holds: [`service ${name}`],
    detail: height >= TWO_LINES ? detail : '',
    title: `${what} ${name}${owner === null ? '' : `, owned by ${owner}`}${isUnplanned ? ', not in the design' : ''}`,
  };
}

/** Creates one card for several services. With `rows`, it lists their names. */
export function teamCard(
  name: string,
  members: readonly Service[],
  side: string,
  width: number,
  height: number,
  rows = false,
): Card {
  const parts = (rows ? members : []).map((service, at): Part => {
    const { key, label, title, holds, isUnplanned } = serviceCard(service, side, width, ROW);
    return {
      ...BLANK,
      key,
      label,
      title,
      holds,
      isUnplanned,
      form: 'row',
      kind: 'service',
      y: height + at * ROW,
      width,
      height: ROW,
    };
  });
  const count = formatCountOf(members.length, 'service');
  return {
    ...BLANK,
    key: `${side}s ${name}`,
    kind: 'team',
    label: name,
    width,
    parts,
    head: { width, height },
    ...(rows ? {} : height >= TWO_LINES ? { detail: count } : { figure: String(members.length) }),
    height: height + parts.length * ROW,
    title: `${name}, ${count}: ${listed(members.map((member) => member.name))}`,
    holds: members.map((member): ElementId => `service ${member.name}`),
  };
}

/** Returns the team on whose card a service is shown when there is not enough space for one card per service. */
export function teamOf({ group, owner, isExternal }: Service): string {
  return group ?? (isExternal ? 'External' : (owner ?? 'No owner'));
}

/**
 * Groups services by team. Services without an owner have nothing in common, so each normally forms its own group. They
 * share the group "No owner" only if there are more than eight, and they make up at most half of all services.
 */
export function teamsOf(services: readonly Service[]): [name: string, members: Service[]][] {
  return [...Map.groupBy(services, teamOf)].flatMap(([name, members]): [string, Service[]][] =>
    name === 'No owner' && (members.length <= 8 || members.length * 2 > services.length)
      ? members.map((member) => [member.name, [member]])
      : [[name, members]],
  );
}

export interface Domain {
  name: string;
  subjects: readonly Subject[];
}

/**
 * Creates the card of a domain (the subjects that share their leading tokens), with one row per subject. `purposes`
 * adds a second line with each subject's purpose.
 */
export function domainWithRows(domain: Domain, width: number, purposes: boolean): Card {
  let y = 28;
  const parts = domain.subjects.map((subject): Part => {
    const detail = purposes ? (subject.planned.purpose ?? '') : '';
    const height = detail === '' ? ROW : 38;
    y += height;
    return { ...subjectPart(subject, 'row'), y: y - height, width, height, detail, figure: rateText(subject.rate) };
  });
  return { ...domainCard(domain, width), height: y + 2, head: { width, height: 28 }, parts };
}

/**
 * Creates a domain card with the short names of its subjects. The domain's name is to their left, in a space `left`
 * pixels wide.
 */
export function domainWithNames(domain: Domain, width: number, left: number, min: number): Card {
  const names = shortNames(domain.subjects);
  const end = width - FIGURE;
  let [x, y] = [left, NAME.padding];
  const parts = domain.subjects.map((subject, at): Part => {
    const label = names[at] ?? subject.name;
    const own = Math.min(end - left, Math.ceil(textWidth(label, 11, 'data')) + 2 * NAME.padding);
    if (x > left && x + own > end) [x, y] = [left, y + NAME.height + NAME.gap];
    x += own + NAME.gap;
    return { ...subjectPart(subject, 'name'), label, x: x - own - NAME.gap, y, width: own, height: NAME.height };
  });
  const used = y + NAME.height + NAME.padding;
  const height = Math.max(min, used);
  for (const part of parts) part.y += (height - used) / 2;
  return { ...domainCard(domain, width), height, head: { width: left, height: Math.min(height, 40) }, parts };
}

/**
 * Creates a domain card with one small rectangle (`MARK`) for each subject, beside the domain's name and owner. Shows
 * the number of subjects instead if the rectangles would be too narrow.
 */
export function domainWithMarks(domain: Domain, width: number, left: number, height: number): Card {
  const { subjects } = domain;
  const step = Math.min(MARK.width + MARK.gap, (width - left - FIGURE) / subjects.length);
  const card = { ...domainCard(domain, width), height, head: { width: left, height } };
  if (step < 3) return { ...card, head: { width, height }, detail: formatCountOf(subjects.length, 'subject') };
  const size = { width: step - (step < 5 ? 1 : MARK.gap), height: MARK.height, y: (height - MARK.height) / 2 };
  return {
    ...card,
    parts: subjects.map((subject, at) => ({ ...subjectPart(subject, 'mark'), ...size, x: left + at * step })),
  };
}

/**
 * Narrows the domain cards that show their subjects as short names or as small rectangles. Removing their unused width
 * leaves more space for lines.
 */
export function trimmed(cards: Card[]): Card[] {
  const ends = cards.map(({ parts, width }) =>
    parts.length === 0 ? width : parts.reduce((max, part) => Math.max(max, part.x + part.width), 0) + FIGURE,
  );
  const width = Math.ceil(Math.min(cards[0]?.width ?? 0, Math.max(0, ...ends)));
  return cards.map((card) => ({ ...card, width }));
}

/** Returns the width of a card header that fits the name and owner of each of these domains, up to `max`. */
export function headWidth(domains: readonly Domain[], owners: 'beside' | 'below', max: number): number {
  const widths = domains.map(({ name, subjects }) => {
    const [own, owner] = [textWidth(name, 12, 'ui'), textWidth(ownerOf(subjects), 11, 'ui')];
    return owners === 'beside' ? own + owner + 8 : Math.max(own, owner);
  });
  return within(Math.ceil(Math.max(0, ...widths)) + 20, 76, max);
}

function domainCard({ name, subjects }: Domain, width: number): Card {
  const owner = ownerOf(subjects);
  const critical = subjects.filter((subject) => subject.planned.durability === 'loss-critical').length;
  const facts = [
    formatCountOf(subjects.length, 'subject'),
    critical > 0 && `${critical} loss-critical`,
    owner && `owned by ${owner}`,
  ];
  return {
    ...BLANK,
    key: `domain ${name}`,
    kind: 'domain',
    label: name,
    detail: owner === name ? '' : owner,
    parts: [],
    width,
    height: 0,
    head: { width, height: 0 },
    figure: rateText(rateOf(subjects)),
    title: `Domain ${name}, ${facts.filter(Boolean).join(', ')}`,
    holds: [...new Set(subjects.map((subject): ElementId => `domain ${subject.domain}`))],
    isUnplanned: subjects.every((subject) => subject.isUnplanned),
  };
}

function ownerOf(subjects: readonly Subject[]): string {
  const owners = subjects.flatMap((subject) => subject.planned.owner ?? []);
  const others = new Set(owners).size - 1;
  return `${mostFrequent(owners) ?? ''}${others > 0 ? ` +${others}` : ''}`;
}

/** Creates the part of a card for one subject, without position and size. */
export function subjectPart({ name, planned, rate, isUnplanned }: Subject, form: Part['form']): Part {
  const facts = [planned.durability, rateText(rate), isUnplanned && 'not in the design'].filter(Boolean);
  return {
    ...BLANK,
    key: `subject ${name}`,
    label: name,
    form,
    isUnplanned,
    width: 0,
    height: 0,
    kind: planned.durability ?? 'subject',
    title: [`Subject ${name}`, ...facts].join(', '),
    holds: [`subject ${name}`],
  };
}

/** Returns a short label for each subject: its name without placeholders and without the prefix that all share. */
export function shortNames(subjects: readonly Subject[]): string[] {
  const words = subjects.map(({ name }) => name.split('.').filter((token) => !token.startsWith('{')));
  const [first = []] = words;
  let shared = 0;
  while (words.every((own) => own.length > shared + 1 && own[shared] === first[shared])) shared += 1;
  const names = words.map((own) => own.slice(shared).join('.'));
  const alike = Map.groupBy(names, (name) => name);
  return names.map((name, at) => (name !== '' && alike.get(name)?.length === 1 ? name : (subjects[at]?.name ?? '')));
}

/** The card of a stream. With `rows` it lists the consumers. */
export function storeCard(store: Store, width: number, height: number, rows = false): Card {
  const { name, label, kind, consumers } = store;
  const parts = (rows ? consumers : []).map((consumer, at): Part => {
    const key = consumerElement(store, consumer);
    const title = `Consumer ${consumer.name} of ${label}, reads ${consumerFilters(consumer.config).join(', ') || 'all subjects'}`;
    const box = { y: height + at * ROW, width, height: ROW };
    return {
      ...BLANK,
      ...box,
      key,
      label: consumer.name || 'ephemeral',
      figure: patternsText(consumerFilters(consumer.config), width),
      title,
      holds: [key],
      form: 'row',
      kind: 'consumer',
    };
  });
  const facts = storeFacts(store);
  const count = consumers.length === 0 ? [] : [formatCountOf(consumers.length, 'consumer')];
  const hasSpace = !rows && textWidth([...facts, ...count].join(' · '), 11, 'ui') <= width - 30;
  const detail = hasSpace ? [...facts, ...count] : facts;
  return {
    ...BLANK,
    key: `stream ${name}`,
    kind,
    label,
    parts,
    width,
    height: height + parts.length * ROW + (parts.length > 0 ? 2 : 0),
    head: { width, height },
    ...(height >= TWO_LINES
      ? {
          detail: detail.join(' · '),
          figure: kind === 'stream' ? patternsText(streamSubjects(store.config), width, '') : '',
        }
      : { figure: `R${replicasOf(store.config)}` }),
    title: [`${kind.charAt(0).toUpperCase()}${kind.slice(1)} ${label}`, ...facts, ...count].join(', '),
    holds: [`stream ${name}`],
  };
}

/**
 * Formats a stream's subjects or a consumer's filters for the right end of its box, such as `orders.> +2`. Empty if the
 * box is narrow.
 */
function patternsText(patterns: readonly string[], width: number, none = 'all subjects'): string {
  if (width < 200) return '';
  const [first = none, ...others] = patterns;
  const more = others.length > 0 ? ` +${others.length}` : '';
  return `${shortened(first, width / 2 - textWidth(more, 11, 'data'), 11, 'data')}${more}`;
}

/** Adds height to a card's header and to each of its rows, to reserve space for the figures that Play measures. */
export function withReserve(card: Card, inHead: number, inRow = 0): Card {
  const parts = card.parts.map((part, at) => ({
    ...part,
    y: part.y + inHead + at * inRow,
    height: part.height + inRow,
    reserved: inRow,
  }));
  const head = { ...card.head, height: card.head.height + inHead };
  return { ...card, head, parts, height: card.height + inHead + parts.length * inRow, reserved: inHead };
}

/** Creates one card for several streams, labelled with the name of the first. */
export function storesCard(stores: readonly Store[], width: number, height: number): Card {
  const card = storeCard(stores[0] as Store, width, height);
  if (stores.length === 1) return card;
  return {
    ...card,
    key: `streams ${card.label}`,
    figure: `+${stores.length - 1}`,
    title: `${formatCountOf(stores.length, 'stream')}: ${listed(stores.map((store) => store.label))}`,
    holds: stores.map((store): ElementId => `stream ${store.name}`),
  };
}

/** Returns short facts about a stream for its card, such as `R3`, `30d` or `work queue`. */
export function storeFacts({ config, kind }: Store): string[] {
  const { retention, max_age: age, max_msgs_per_subject: each } = config;
  const foreign = originsOf(config).filter((origin) => origin.isExternal);
  return [
    ...(kind === 'stream' ? [] : [kind === 'KV bucket' ? 'KV' : 'objects']),
    `R${replicasOf(config)}`,
    ...(retention === 'workqueue' ? ['work queue'] : retention === 'interest' ? ['interest'] : []),
    ...(kind === 'stream' && each === 1 ? ['last value'] : []),
    ...(typeof age === 'number' && Number.isInteger(age) && age > 0
      ? [formatAge(nanosFromWire(age)).toLowerCase()]
      : []),
    ...foreign.map((origin) => `from external ${origin.name}`),
  ];
}

/** Formats a list of names, such as "a, b, c and 4 more". */
export function listed(names: readonly string[], max = 6): string {
  if (names.length > max) return `${names.slice(0, max).join(', ')} and ${names.length - max} more`;
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}
