import { formatFew } from '#basics/text/count.ts';
import type { Placeholder, PlannedSubject } from '#features/design/model/document.ts';
import { Found } from '../../found.ts';
import { fields, items, text, type Fields, type PartialImport } from '../../imported-design.ts';
import { refusedIn } from '../../remarks/check-import.ts';
import { reason, remark, type Remark } from '../../remarks/remark.ts';
import { fieldRemarks, unusedFieldLines, type LineOf } from '../../remarks/unused-fields.ts';
import { ImportSource } from '../../source/source.ts';
import { conform } from '../../values/conform.ts';
import { assumedPlaceholders, doubtOfSubject } from '../../values/plain-names.ts';
import { subjectOf } from '../../values/read-name.ts';
import { includesVersion, listsWithoutId, versionLinks } from './catalog-versions.ts';

/** A Markdown page of an EventCatalog site, with its parsed front matter. */
export interface CatalogPage {
  path: string;
  is: 'channels' | 'events' | 'commands' | 'queries' | 'services';
  fields: Fields;
  /** The values that are not in `fields`, because they have a wrong type. */
  misfits: Remark[];
  lineOf: LineOf;
  /** Whether the page has more than components such as `<NodeGraph />` below its front matter. */
  hasText: boolean;
}

const PATH = /(?:^|\/)(channels|events|commands|queries|services)\/[^/]+\/(?:index|changelog)?[^/]*\.mdx?$/;
const KINDS: Readonly<Record<string, PlannedSubject['kind']>> = {
  events: 'event',
  commands: 'command',
  queries: 'request',
};

/**
 * Parses a page of an EventCatalog site. Returns `null` for any other file, and for an old version of a page (a file in
 * a `versioned` folder).
 */
export function catalogPage(path: string, page: string): CatalogPage | null {
  const read = pageIn(path, page);
  return read === null || read.fields['version'] === undefined || text(read.fields['id']) === undefined ? null : read;
}

/**
 * Explains why a file that looks like an EventCatalog page is not a valid one; `null` if it does not look like a page.
 */
export function faultOfPage(path: string, page: string): string | null {
  const { fields: own = {}, problem } = pageIn(path, page) ?? {};
  if (problem !== undefined) return `It looks like a page of an EventCatalog, but has an error. ${problem}`;
  if (!['id', 'version', 'sends', 'receives', 'address'].some((field) => field in own)) return null;
  const missing = [text(own['id']) === undefined ? ['id'] : [], own['version'] === undefined ? ['version'] : []].flat();
  return `It looks like a page of an EventCatalog, but Jetlab found no ${missing.join(' and no ')} in it.`;
}

function pageIn(path: string, page: string): (CatalogPage & { problem: string | undefined }) | null {
  const [whole = '', head] = /^(---\r?\n[^]*?)\r?\n---\s*(?:\r?\n|$)/.exec(page) ?? [];
  if (head === undefined || /\/versioned\//.test(path)) return null;
  const source = new ImportSource(`${head}\n`, path);
  const own = fields(source.documents[0]);
  const is = (PATH.exec(path)?.[1] as CatalogPage['is'] | undefined) ?? kindOf(own);
  if (is === null) return null;
  const wrong = conform(source, USED[is]);
  const unlinked = listsWithoutId(own).map(([holder, list]) =>
    remark('catalog-link-without-id', source.lineOf(holder, list), { list }),
  );
  const misfits = [...wrong, ...unlinked].map((one) => inPage(path, one));
  const hasText = /\S/.test(page.slice(whole.length).replaceAll(/<\w+ ?\/>/g, ''));
  const [problem] = source.problems.map((one) => source.problemAt(one));
  return { path, is, fields: own, misfits, lineOf: source.lineOf, hasText, problem };
}

/** Guesses the kind of a page from its fields, if its folder is unknown. */
function kindOf(own: Fields): CatalogPage['is'] | null {
  if ('address' in own || 'protocols' in own) return 'channels';
  return 'sends' in own || 'receives' in own ? 'services' : null;
}

/** The paths of a list of links. A link can be only its id. */
const links = (list: string): string[] => [list, `${list}/id`, `${list}/version`];
const OF_PAGES = ['id', 'name', 'version'];
const OF_FACTS = [...OF_PAGES, 'summary', 'owners[]?', 'owners[]?/id'];
const OF_MESSAGES = [...OF_FACTS, ...links('channels[]?')];
/**
 * For each kind of page, the fields that are not reported as left out: those that the import reads, plus names, which
 * EventCatalog only displays.
 */
const USED = {
  channels: [...OF_FACTS, 'address', ...['enum[]', 'description', 'examples[]'].map((item) => `parameters/*/${item}`)],
  events: OF_MESSAGES,
  commands: OF_MESSAGES,
  queries: OF_MESSAGES,
  services: [...OF_PAGES, ...['sends[]', 'sends[]/to[]?', 'receives[]', 'receives[]/from[]?'].flatMap(links)],
};

const SIDES = [
  ['sends', 'publishers', 'to'],
  ['receives', 'subscribers', 'from'],
] as const;

/** The ids in a list of links. A link can be only its id. */
function idsIn(links: unknown): string[] {
  return [links].flat().flatMap((link) => text(link) ?? text(fields(link)['id']) ?? []);
}

/**
 * Imports the messages of an EventCatalog as subjects. A subject is the address of the message's channel, or else the
 * message's id. The services that send and receive a message become its publishers and subscribers.
 */
export function importCatalog(pages: readonly CatalogPage[], name: string): PartialImport {
  const found = new Found();
  const channels = new Map(
    pages.flatMap((page) => (page.is === 'channels' ? [[String(page.fields['id']), page]] : [])),
  );
  const used = new Set<string>();
  const addresses = new Set(Array.from(channels.values(), (page) => page.fields['address']));
  const ofIds = new Set<string>();
  const add = (page: CatalogPage, subject: string, facts: Partial<PlannedSubject>): void => {
    found.part = page.path;
    found.subject(subject, null, facts);
    if (!addresses.has(subject)) ofIds.add(subject);
  };
  const addressOf = (id: string): string => {
    used.add(id);
    return text(channels.get(id)?.fields['address']) ?? id;
  };
  const services = pages.filter((page) => page.is === 'services');
  const routes = Map.groupBy(
    services.flatMap((page) =>
      SIDES.flatMap(([list, , way]) =>
        items(page.fields[list]).map((link) => ({ link, via: idsIn(fields(link)[way]) })),
      ),
    ),
    ({ link }) => idsIn(link)[0],
  );
  const messages = new Map(pages.filter((page) => page.is in KINDS).map((page) => [String(page.fields['id']), page]));
  /**
   * Returns the subjects of a message: the addresses of the channels in `named`, or else of the channels that the
   * message's page lists, or else of those that any service names for it. Without any channel, the subject is the
   * message's id.
   */
  const subjectsOf = (message: string, named: readonly string[]): string[] => {
    const own = named.length > 0 ? named : idsIn(messages.get(message)?.fields['channels']);
    const all = own.length > 0 ? own : [...new Set(routes.get(message)?.flatMap(({ via }) => via))];
    return all.length === 0 ? [message] : all.map(addressOf);
  };
  for (const page of messages.values()) {
    const kind = KINDS[page.is];
    for (const subject of subjectsOf(String(page.fields['id']), []))
      add(page, subject, { ...factsOf(page), ...(kind === undefined ? {} : { kind }) });
  }
  for (const page of services) {
    const id = String(page.fields['id']);
    const twins = services.filter((other) => titleOf(other) === titleOf(page) && other.fields['id'] !== id);
    const service = twins.length === 0 ? titleOf(page) : id;
    if (twins.length > 0) {
      const ids = [id, ...twins.map((other) => String(other.fields['id']))].join(' and ');
      found.remarks.push(inPage(page.path, remark('catalog-same-name', null, { ids, name: titleOf(page) })));
    }
    found.part = page.path;
    if (SIDES.every(([list]) => items(page.fields[list]).length === 0))
      found.leftOut(`service ${id}`, null, reason('catalog-idle-service'));
    for (const [list, side, way] of SIDES)
      for (const link of items(page.fields[list])) {
        const [message] = idsIn(link);
        if (message === undefined) {
          found.leftOut(`an item of ${list}`, page.lineOf(page.fields, list), reason('catalog-no-id'));
          continue;
        }
        const named = idsIn(fields(link)[way]);
        const subjects = subjectsOf(message, named);
        for (const subject of subjects) add(page, subject, { [side]: [service] });
        const isByOthers = named.length + idsIn(messages.get(message)?.fields['channels']).length === 0;
        if (isByOthers && subjects[0] !== message)
          found.remarks.push(inPage(page.path, remark('catalog-borrowed-channel', null, { id, message, subjects })));
      }
  }
  for (const [id, page] of channels) {
    const facts = factsOf(page);
    if (!used.has(id)) add(page, addressOf(id), facts);
    else if (Object.keys(facts).length > 0) {
      const lost = ['summary', 'owners'].filter((field) => field in page.fields).join(' and ');
      found.remarks.push(inPage(page.path, remark('catalog-channel-facts', null, { id, lost })));
    }
  }
  const read = found.imported('EventCatalog', name);
  const placeholders = read.design.placeholders.map((placeholder) => withValues(placeholder, [...channels.values()]));
  const remarks = [
    ...read.remarks,
    ...[...channels.values()].flatMap(doubtsOfAddress),
    ...refusedIn(read.design, read.lines),
    ...sharedIds(pages),
    ...pages.flatMap((page) => otherVersions(page, messages, channels)),
    ...borrowedParameters(placeholders, [...channels.values()]),
    ...lostParameters(placeholders, [...channels.values()]),
    ...pages.flatMap(({ misfits }) => misfits),
    ...ignoredFields(pages),
  ];
  const withText = pages.filter(({ hasText }) => hasText).map(({ path }) => path);
  if (withText.length > 0) remarks.push(remark('catalog-page-text', null, { pages: formatFew(withText, 3) }));
  if (ofIds.size > 0) remarks.push(remark('catalog-id-as-subject', null, { ids: [...ofIds] }));
  for (const { path, is, fields: own } of pages)
    if (is !== 'services' && items(own['owners']).length > 1)
      remarks.push(inPage(path, remark('catalog-owners', null)));
  return { ...read, design: { ...read.design, placeholders }, remarks };
}

const inPage = (part: string, given: Remark): Remark => ({ ...given, part });

/** Reports each field that the import ignores, at each page that has it. */
function ignoredFields(pages: readonly CatalogPage[]): Remark[] {
  return pages.flatMap(({ path, is, fields: own, lineOf }) => {
    const all = unusedFieldLines([own], USED[is], lineOf).map(([field, line]) => [`${is}.${field}`, line] as const);
    return fieldRemarks(all).map((one) => inPage(path, one));
  });
}

function doubtsOfAddress({ path, fields: own, lineOf }: CatalogPage): Remark[] {
  const [address, line] = [text(own['address']), lineOf(own, 'address')];
  if (address === undefined) return [];
  const doubts = [...doubtOfSubject(address, subjectOf(address), line), ...assumedPlaceholders(address, line)];
  return doubts.map((one) => inPage(path, one));
}

type PagesById = ReadonlyMap<string, CatalogPage>;

/** Reports the links to another version than that of the imported page, which can have another channel or address. */
function otherVersions(page: CatalogPage, messages: PagesById, channels: PagesById): Remark[] {
  return versionLinks(page.fields).flatMap(({ link, id, version, isChannel }) => {
    const read = text((isChannel ? channels : messages).get(id)?.fields['version']);
    if (read === undefined || includesVersion(version, read)) return [];
    return inPage(page.path, remark('catalog-version', page.lineOf(link, 'version'), { version, id, read }));
  });
}

function titleOf(page: CatalogPage): string {
  return text(page.fields['name']) ?? String(page.fields['id']);
}

/**
 * Reports pages that share an id. Links resolve to only one of the messages or channels with that id, and services with
 * the same id are merged.
 */
function sharedIds(pages: readonly CatalogPage[]): Remark[] {
  const byId = Map.groupBy(pages, ({ is, fields: own }) => `${is in KINDS ? 'messages' : is} ${String(own['id'])}`);
  return [...byId.values()].flatMap((same) => {
    const last = same.at(-1)?.path ?? '';
    return same.slice(0, -1).map(({ path, is, fields: own }) => {
      const code = is === 'services' ? 'catalog-same-service' : 'catalog-same-id';
      return inPage(path, remark(code, null, { last, id: String(own['id']) }));
    });
  });
}

function factsOf({ fields: { summary, owners } }: CatalogPage): Partial<PlannedSubject> {
  const [owner] = [owners].flat();
  const name = text(owner) ?? text(fields(owner)['id']);
  const purpose = text(summary)?.trim();
  return { ...(purpose === undefined ? {} : { purpose }), ...(name === undefined ? {} : { owner: name }) };
}

/** Adds the values of a placeholder such as `{env}` from the parameters of the channels. */
function withValues(placeholder: Placeholder, channels: readonly CatalogPage[]): Placeholder {
  const parameters = channels.map((channel) => fields(fields(channel.fields['parameters'])[placeholder.name]));
  const first = parameters.find((parameter) => Object.keys(parameter).length > 0);
  const { enum: values, description, examples } = first ?? {};
  return {
    ...placeholder,
    ...(Array.isArray(values) ? { type: 'enum' as const, values: values.map(String) } : {}),
    ...(Array.isArray(examples) ? { examples: examples.map(String) } : {}),
    ...(text(description) === undefined ? {} : { description: text(description) }),
  };
}

/**
 * Reports each channel parameter that the design loses: either no placeholder has its name, or another channel defines
 * the parameter differently and the placeholder uses that definition.
 */
function lostParameters(placeholders: readonly Placeholder[], channels: readonly CatalogPage[]): Remark[] {
  return channels.flatMap((channel) =>
    Object.keys(fields(channel.fields['parameters'])).flatMap((name) => {
      const kept = placeholders.find((placeholder) => placeholder.name === name);
      if (kept !== undefined && JSON.stringify(withValues(kept, [channel])) === JSON.stringify(kept)) return [];
      return inPage(channel.path, remark(kept ? 'catalog-other-values' : 'catalog-parameter', null, { name }));
    }),
  );
}

/** Reports a parameter without `enum` that gets the values of another channel's parameter of the same name. */
function borrowedParameters(placeholders: readonly Placeholder[], channels: readonly CatalogPage[]): Remark[] {
  return channels.flatMap(({ path, fields: { address, parameters } }) =>
    placeholders
      .filter(({ name, values }) => values && text(address)?.includes(`{${name}}`))
      .filter(({ name }) => !('enum' in fields(fields(parameters)[name])))
      .map(({ name }) => inPage(path, remark('catalog-borrowed-values', null, { placeholder: `{${name}}` }))),
  );
}
