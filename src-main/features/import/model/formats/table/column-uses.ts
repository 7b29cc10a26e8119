import { natsError } from '#basics/errors/nats-errors.ts';
import { SUBJECT_KINDS } from '#features/design/model/document.ts';
import { columnNamed, TABLE_COLUMNS } from '#features/design/model/table/columns.ts';
import { fieldNamed } from '../../values/field-names.ts';
import { isFileOrHost, subjectOf } from '../../values/read-name.ts';
import { columnTitle, saysSubjects } from './column-titles.ts';
import { hasSettingsOf } from './setting-titles.ts';
import { plainCell, TOTAL, type TextTable } from './table-text.ts';
import { isTransposed } from './transposed-table.ts';

/** The possible meanings of a table column, with their labels. */
export const COLUMN_USES = {
  subject: 'Subject',
  publishers: 'Publisher',
  subscribers: 'Subscriber',
  service: 'Service',
  publishes: 'Subjects that the service publishes',
  subscribes: 'Subjects that the service subscribes to',
  rate: 'Rate',
  size: 'Message size',
  keep: 'Retention',
  durability: 'Loss-critical or not',
  kind: 'Kind of message',
  purpose: 'Purpose',
  owner: 'Owner',
  order: 'Order',
  stream: 'Stream',
  consumer: 'Consumer',
  setting: 'Setting of the stream or consumer',
  ignore: 'Nothing for the design',
} as const;
export type ColumnUse = keyof typeof COLUMN_USES;
export const COLUMN_USE_IDS = Object.keys(COLUMN_USES) as ColumnUse[];

/** The meanings that the user chose for columns, by `columnKey` of their titles. */
export type ChosenColumns = Readonly<Record<string, ColumnUse>>;

/**
 * Parses the value of `--columns`, such as `Event=subject, Team=ignore`.
 *
 * @throws JetlabError `invalid-config`
 */
export function readColumnUses(text: string): ChosenColumns {
  const chosen: Record<string, ColumnUse> = {};
  for (const item of text.split(',').filter((part) => part.trim() !== '')) {
    const [, title = '', use = ''] = /^(.*)=([^=]*)$/.exec(item) ?? [];
    const known = COLUMN_USE_IDS.find((id) => id === use.trim().toLowerCase());
    if (title.trim() === '' || known === undefined) {
      const reason = `"${item.trim()}" does not say what a column has. Write Title=use, with one of these uses: ${COLUMN_USE_IDS.join(', ')}`;
      throw natsError('invalid-config', { field: 'columns', reason });
    }
    chosen[columnKey(title)] = known;
  }
  return chosen;
}

/** A table column and the meaning that the import gave it. */
export interface ReadColumn {
  title: string;
  use: ColumnUse;
  /** An example cell from the column; empty if the column has none. */
  sample: string;
}

/** The kind of item that a row describes, and the meaning of each column. */
export interface TableForm {
  is: 'subjects' | 'services' | 'streams' | 'consumers';
  uses: ColumnUse[];
}

/**
 * Normalizes a column title, such as `Subject(s):` to `subject`. The user's choice for a column is saved under this
 * key.
 */
export function columnKey(title: string): string {
  return title
    .replaceAll(/[`*:]|\(s\)/g, '')
    .trim()
    .toLowerCase();
}

const STREAM = /^(?:jetstream |nats )?streams?(?: name)?$/;
const CONSUMER = /^(?:durable )?(?:consumers?|durables?)(?: name)?$/;
/** Matches the title of a column with one consumer or queue in each row. */
export const READER = /^(?:consumer|queue|subscription)(?: name| group)?$/;
const SERVICE = /^(?:micro)?(?:services?|applications?|apps?|components?|systems?|modules?)(?: name)?$/;
const PUBLISHES = /^(?:publish|produce|emit|send|write)(?:s|es)?(?: to)?(?: (?:subject|topic|event|message)s?)?$/;
const SUBSCRIBES =
  /^(?:subscribe|consume|receive|read|listen|handle)s?(?: to| from)?(?: (?:subject|topic|event|message)s?)?$/;

/** The meaning of a column is guessed from at most this many cells. */
const MAX_EXAMINED = 300;

/** Guesses how to read the rows of a table. Returns `null` if no column has subjects. */
export function formOf(table: TextTable, chosen: ChosenColumns): TableForm | null {
  const form = isTransposed(table.heads, table.rows) ? null : guessForm(table, chosen);
  if (form === null) return null;
  // The user can choose a use that this kind of table lacks, or choose one twice. Such a column is left out.
  const { once, often } = READ_USES[form.is];
  const isRead = (use: ColumnUse, at: number): boolean =>
    often.includes(use) || (once.includes(use) && form.uses.indexOf(use) === at);
  return { ...form, uses: form.uses.map((use, at) => (isRead(use, at) ? use : 'ignore')) };
}

/** The uses that each kind of table reads, from one column or from several. */
const READ_USES: Record<TableForm['is'], Record<'once' | 'often', readonly ColumnUse[]>> = {
  subjects: { once: ['stream', ...TABLE_COLUMNS.map(({ id }) => id)], often: ['subject', 'purpose'] },
  services: { once: ['service'], often: ['publishes', 'subscribes'] },
  streams: { once: ['stream', 'subject'], often: ['setting'] },
  consumers: { once: ['stream', 'consumer'], often: ['setting'] },
};

function guessForm(table: TextTable, chosen: ChosenColumns): TableForm | null {
  const { heads } = table;
  const rows = table.rows.slice(0, MAX_EXAMINED);
  const titles = heads.map(columnKey);
  const uses = titles.map((title): ColumnUse | null => (Object.hasOwn(chosen, title) ? (chosen[title] ?? null) : null));
  const find = (use: ColumnUse, pattern: RegExp): number => {
    const column = uses.indexOf(use);
    return column >= 0 ? column : titles.findIndex((title, at) => uses[at] === null && pattern.test(title));
  };
  // Beside the settings of a stream or a consumer, the column Name has its name.
  const isOf = (kind: 'stream' | 'consumer'): boolean =>
    hasSettingsOf(kind, titles) && !titles.some((title) => BESIDE.test(title));
  const findName = (kind: 'stream' | 'consumer', pattern: RegExp): number =>
    find(kind, isOf(kind) && find(kind, pattern) < 0 ? /^name$/ : pattern);
  const [stream, consumer, service] = [
    findName('stream', STREAM),
    findName('consumer', CONSUMER),
    find('service', SERVICE),
  ];
  const named = (at: number): string[] =>
    rows.map((row) => plainCell(row.cells[at] ?? '')).filter((name) => !isNothing(name));
  const sides = [find('publishes', PUBLISHES), find('subscribes', SUBSCRIBES)] as const;
  const subject = uses.includes('subject') ? uses.indexOf('subject') : subjectColumn({ ...table, rows }, uses);
  const isExact = subject >= 0 && (uses[subject] === 'subject' || columnNamed(titles[subject] ?? '') === 'subject');
  const put = (at: number, use: ColumnUse): unknown => at >= 0 && (uses[at] ??= use);
  const filled = (other: (title: string, at: number) => ColumnUse): ColumnUse[] =>
    uses.map((use, at) => use ?? other(titles[at] ?? '', at));
  if (service >= 0 && Math.max(...sides) >= 0 && !isExact) {
    put(service, 'service');
    put(sides[0], 'publishes');
    put(sides[1], 'subscribes');
    return { is: 'services', uses: filled(() => 'ignore') };
  }
  // Subjects that stand before the consumer are more likely those of the stream than a filter.
  const isOfConsumers =
    !isExact || (isOf('consumer') && !isOf('stream') && uses[subject] === null && subject > consumer);
  // Require names in both columns, because a column titled "Consumers" may hold only a count.
  if (
    consumer >= 0 &&
    stream >= 0 &&
    isOfConsumers &&
    [consumer, stream].every((at) =>
      areNames(named(at).flatMap((cell) => (isOf('consumer') ? cell.split(/, ?/) : cell))),
    )
  ) {
    put(stream, 'stream');
    put(consumer, 'consumer');
    return {
      is: 'consumers',
      uses: filled((title) => (fieldNamed('consumer', title) === null ? 'ignore' : 'setting')),
    };
  }
  if (subject < 0) return null;
  put(subject, 'subject');
  const names = named(stream);
  const areStreams = areNames(names) || (stream === 0 && /^[XYN]+$/.test(names.join('')));
  if (areStreams && (stream < subject || isOf('stream')) && new Set(names).size === names.length) {
    put(stream, 'stream');
    return { is: 'streams', uses: filled((title) => (fieldNamed('stream', title) === null ? 'ignore' : 'setting')) };
  }
  if (areStreams) put(stream, 'stream');
  const known = new Set<ColumnUse>(uses.filter((use) => use !== null));
  const isOnDisk = sizesOnDisk({ ...table, rows }, titles);
  const others = filled((title, at) => {
    // Columns with the same title as the subject column hold subjects too, as in the output of `nats stream subjects`.
    if (title === titles[subject]) return 'subject';
    // Beside consumers or queues, such a column is about them, and not about the messages.
    if (title.startsWith('durable') && titles.some((other) => READER.test(other))) return 'ignore';
    const cells = rows.map((row) => plainCell(row.cells[at] ?? ''));
    const use = factIn(heads[at] ?? '', cells);
    if (use === null || (use !== 'purpose' && known.has(use)) || (use === 'size' && isOnDisk)) return 'ignore';
    known.add(use);
    return use;
  });
  return { is: 'subjects', uses: others };
}

/** Whether all texts can be names of streams or consumers. Numbers and yes/no values such as `x` or `true` cannot. */
function areNames(names: readonly string[]): boolean {
  return (
    // `x`, `y` and `n` are usually marks, but can be names if the column has other names too.
    names.some((name) => !/^[xyn]$/i.test(name)) &&
    names.every((name) => /^[\w-]*[a-z][\w-]*$/i.test(name) && !/^(?:yes|no|true|false)$/i.test(name))
  );
}

/** Guesses which property of the row's subject a column holds; `null` if it holds none. */
function factIn(title: string, cells: readonly string[]): ColumnUse | null {
  const given = cells.filter((cell) => !isNothing(cell));
  const kinds: readonly string[] = SUBJECT_KINDS;
  if (/^(?:message |event )?type$/.test(columnKey(title)))
    return given.length > 0 && given.every((cell) => kinds.includes(cell.toLowerCase())) ? 'kind' : null;
  const id = columnTitle(title)?.id ?? null;
  const isCount = given.length > 0 && given.every((cell) => /^[\d.,\s]+$/.test(cell));
  const areFiles = given.some((cell) => /:\/\//.test(cell) || isFileOrHost(cell));
  // Despite its title, a column of numbers, file paths or URLs does not name publishers, subscribers or an ordering
  // key. For example, "Consumers" can hold a count, and "Order" a row number.
  return (isCount || areFiles) && (id === 'publishers' || id === 'subscribers' || id === 'order') ? null : id;
}

/** Matches sizes that are larger than any message that a server can accept. */
const NO_MESSAGE = /^[\d.,]+\s*[GTP]i?B?$|^(?:[1-9]\d{2,}|6[5-9]|[7-9]\d)(?:[.,]\d+)?\s*Mi?B?$/i;

/**
 * Whether the column "Size" holds the size of a whole topic, as in the tables of Kafka's tools, and not of one message.
 */
function sizesOnDisk({ rows }: TextTable, titles: readonly string[]): boolean {
  const at = titles.indexOf('size');
  const isCounted = titles.some((title) => /^(?:number of )?(?:messages|records)(?: count)?$/.test(title));
  return at >= 0 && (isCounted || rows.some((row) => NO_MESSAGE.test(plainCell(row.cells[at] ?? ''))));
}

const NAMES = /\b(?:subjects?|topics?|channels?|routing[ _-]?keys?)\b/i;
/** Matches the titles of columns whose names are not, or no longer, the subjects in use. */
const NOT_USED = /\b(?:not?|non|old|former|previous|deprecated|removed|excluded|ignored|denied|e-?mail)\b/i;
/** Matches the titles of columns that hold a property of a topic, and not its name. */
const FACTS = /\b(?:id|count|number|type|description|partitions?|replicas?)\b/i;
/**
 * Matches column titles that are typical of a table of topics. In such a table, the column "Name" holds topic names.
 */
const BESIDE = /\b(?:partitions?|replication|qos|retain(?:ed)?|routing|publishers?|producers?)\b/i;

/** The index of the column with subjects, found by its title or else by its cells; -1 if there is none. */
function subjectColumn({ heads, rows, isOnPage = false }: TextTable, uses: readonly (ColumnUse | null)[]): number {
  const titles = heads.map((head) => head.replaceAll(/[`*]|\(s\)/g, '').trim());
  // Whether a column holds only numbers. Such a column has no subjects, even with a title like `Messages per topic`.
  const areFigures = (at: number): boolean => {
    const cells = rows.map((row) => plainCell(row.cells[at] ?? '')).filter((cell) => !isNothing(cell));
    return cells.length > 0 && cells.every((cell) => /^[~<>≈]?\s*\d[\d.,]*\s*%?$/.test(cell));
  };
  const index = (is: (title: string, at: number) => boolean): number =>
    titles.findIndex((title, at) => uses[at] === null && !NOT_USED.test(title) && is(title, at) && !areFigures(at));
  for (const isExact of [saysSubjects, (title: string) => columnNamed(title) === 'subject']) {
    const at = index(isExact);
    if (at >= 0) return at;
  }
  for (const words of [/\bnats\b.*\bsubject/i, NAMES]) {
    const at = index((title) => words.test(title) && !FACTS.test(title) && title.length < 60);
    if (at >= 0) return at;
  }
  const named = titles.some((title) => BESIDE.test(title)) ? index((title) => /^(?:topic.?)?name$/i.test(title)) : -1;
  if (named >= 0) return named;
  // Skip heading rows, which have only one filled cell, and rows with totals.
  const full = rows.filter(
    ({ cells }) => cells.filter((cell) => cell !== '').length > 1 && !cells.some((cell) => TOTAL.test(plainCell(cell))),
  );
  const shares = titles.map((title, at) => {
    if (isOnPage ? !OF_MESSAGES.test(title) : OF_OTHERS.test(title)) return 0;
    if (uses[at] !== null || PUBLISHES.test(columnKey(title)) || SUBSCRIBES.test(columnKey(title))) return 0;
    const cells = (full.length > 0 ? full : rows)
      .map((row) => plainCell(row.cells[at] ?? ''))
      .filter((cell) => !isNothing(cell));
    return looksLikeSubject(title) || cells.length === 0 ? 0 : cells.filter(looksLikeSubject).length / cells.length;
  });
  const best = Math.max(...shares);
  return best >= MIN_SHARE ? shares.indexOf(best) : -1;
}

const MIN_SHARE = 0.7;
/** Matches the titles of columns that can hold the names of messages, such as "Event" or "Queue". */
const OF_MESSAGES =
  /\b(?:events?|messages?|commands?|names?|queues?|destinations?|address(?:es)?|signals?|streams?|patterns?)\b/i;
/** Matches the titles of columns whose dotted names are not subjects, such as configuration keys, files or hosts. */
const OF_OTHERS =
  /^(?:config(?:uration)? |environment )?(?:keys?|fields?|propert(?:y|ies)|param(?:eter)?s?|options?|settings?|variables?|attributes?|flags?|values?|paths?|files?|packages?|modules?|class(?:es)?|methods?|functions?|versions?|urls?|hosts?|domains?|metrics?|permissions?|roles?|columns?)$/i;

/**
 * Whether every name in a cell looks like a subject: it has several tokens, and is not a number, date, file or host.
 */
function looksLikeSubject(cell: string): boolean {
  const names = cell.split(/[,;\n]\s*|<br\s*\/?>/).map((item) => item.replaceAll('`', '').trim());
  return names.every((name) => {
    const tokens = subjectOf(name).split('.');
    return (
      /^[^\s"'()=`:]+$/.test(name.replaceAll(/[{<[][^{}<>[\]]*[}>\]]/g, 'x')) &&
      tokens.length > 1 &&
      tokens.every((token) => token !== '') &&
      !/^[~<>≈]?v?\d/.test(name) &&
      !isFileOrHost(name)
    );
  });
}

/** Whether a cell is only a placeholder for "no value". */
export function isNothing(cell: string): boolean {
  return /^(?:|[-–—*]+|n\/?a|none|tbd|\?)$/i.test(cell);
}
