import { nanosFromWire, parseDuration, writeDuration } from '#basics/text/duration.ts';
import { DESIGN_LISTS, PlannedService, type Design, type DesignList } from '../document.ts';
import { COMMENT_KEY } from './comments.ts';
import { NANOS_FIELDS, UNREAD_KEY, type UnreadFields, type UnreadItems } from './read-design.ts';
import { writeScalar } from './write-scalar.ts';

const HEAD = ['version', 'name', 'description', 'lint', 'limits', 'accounts', 'environments', 'services', 'map'];

/** The print order of the fields of an item. Other fields follow, sorted by name, and `environments` comes last. */
const ORDER: Record<DesignList, readonly string[]> = {
  placeholders: ['name', 'type', 'values', 'pattern', 'min', 'max', 'examples', 'distinct', 'description'],
  subjects: [
    'subject',
    'purpose',
    'kind',
    'durability',
    'rate',
    'size',
    'keep',
    'schedule',
    'order',
    'timeout',
    'within',
    'owner',
    'publishers',
    'subscribers',
    'schema',
    'example',
  ],
  schemas: ['name', 'schema'],
  streams: ['name', 'description', 'subjects', 'retention', 'storage', 'num_replicas', 'max_age', 'max_bytes'],
  consumers: ['stream', 'durable_name', 'name', 'description', 'filter_subject', 'filter_subjects', 'ack_policy'],
  mappings: ['subject', 'to', 'account'],
  roles: ['name', 'description', 'account', 'members', 'publish', 'subscribe', 'allow_responses'],
  notes: ['on', 'text'],
};
const FLOW_WIDTH = 100;

/**
 * Prints a design as YAML, with one field per line. The same design always gives the same text. Values that Jetlab
 * could not read from the file are written back in their place.
 */
export function printDesign(design: Design): string {
  const out: string[] = [];
  const comments = (design[COMMENT_KEY] ?? {}) as Record<string, string>;
  const unread = design[UNREAD_KEY] as { fields: UnreadFields; items: UnreadItems } | undefined;
  const lost = new Map(unread?.fields ?? []);
  const field = (key: string, value: unknown): void => {
    printComment(out, Object.hasOwn(comments, key) ? comments[key] : undefined, '');
    printField(out, keyInFile(key), settingInFile(key, value), '');
  };
  for (const key of HEAD) {
    const value = design[key] ?? lost.get(key);
    if (value !== undefined) field(key, value);
  }
  const others = Object.keys(design).filter((key) => !HEAD.includes(key) && !isList(key) && !isOwn(key));
  for (const key of others.toSorted()) field(key, design[key]);
  for (const list of DESIGN_LISTS) {
    const items = withUnread(list, design[list], unread?.items ?? []);
    const raw = lost.get(list);
    if (items.length === 0 && raw === undefined) {
      printComment(out, comments[list], '');
      continue;
    }
    out.push('');
    printComment(out, comments[list], '');
    if (items.length === 0) printField(out, list, raw, '');
    else {
      out.push(`${list}:`);
      for (const item of items) printItem(out, list, item);
    }
  }
  if (comments[''] !== undefined) out.push('');
  printComment(out, comments[''], '');
  return `${out.join('\n')}\n`;
}

/** The lines of one top-level field, or of a list with its items. */
export function fieldLines(key: string, value: unknown): string[] {
  const out: string[] = [];
  if (!isList(key) || !Array.isArray(value)) printField(out, keyInFile(key), settingInFile(key, value), '');
  else {
    out.push(`${key}:`);
    for (const item of value) printItem(out, key, item);
  }
  return out;
}

/**
 * Converts a top-level field that is no list to its form in the file. Services get their invalid values back, and their
 * fields in the order in which they are read.
 */
export function settingInFile(key: string, value: unknown): unknown {
  if (key !== 'services' || !Array.isArray(value)) return value;
  return value.map((service: unknown) => {
    if (!isMap(service)) return service;
    const { [UNREAD_KEY]: unread = [], ...fields } = PlannedService.safeParse(service).data ?? service;
    return { ...fields, ...Object.fromEntries((unread as UnreadFields).filter(([field]) => !(field in fields))) };
  });
}

/** The text of a design as JSON, for tools without YAML. Leaves out comments. */
export function printDesignJson(design: Design): string {
  const plain: Record<string, unknown> = {};
  const unread = design[UNREAD_KEY] as { fields: UnreadFields; items: UnreadItems } | undefined;
  for (const [key, value] of [...Object.entries(design), ...(unread?.fields ?? [])]) {
    if (isOwn(key) || (plain[key] !== undefined && isList(key) && (value as unknown[]).length === 0)) continue;
    plain[keyInFile(key)] =
      isList(key) && Array.isArray(value) ? jsonItems(key, value, unread?.items ?? []) : settingInFile(key, value);
  }
  return `${JSON.stringify(plain, null, 2)}\n`;
}

function jsonItems(list: DesignList, items: readonly unknown[], unread: UnreadItems): unknown[] {
  return withUnread(list, items, unread).map((item) => (isMap(item) ? Object.fromEntries(fieldsOf(list, item)) : item));
}

function withUnread(list: DesignList, items: readonly unknown[], unread: UnreadItems): unknown[] {
  const all = [...items];
  for (const lost of unread) if (lost.list === list) all.splice(Math.min(lost.at, all.length), 0, lost.value);
  return all;
}

function printItem(out: string[], list: DesignList, item: unknown): void {
  if (!isMap(item)) {
    printValue(out, '  - ', item, '    ');
    return;
  }
  printComment(out, typeof item[COMMENT_KEY] === 'string' ? item[COMMENT_KEY] : undefined, '  ');
  const fields = Object.entries(itemInFile(list, item));
  if (fields.length === 0) out.push('  - {}');
  let start = '  - ';
  for (const [key, value] of fields) {
    printField(out, key, value, start, '    ');
    start = '    ';
  }
}

/** Converts an item to its form in the file, with the file's field order and values, and without comments. */
export function itemInFile(list: DesignList, item: Record<string, unknown>): Record<string, unknown> {
  const isConfig = list === 'streams' || list === 'consumers';
  const fields = fieldsOf(list, item).map(([key, value]) => [key, isConfig ? valueInFile(key, value) : value]);
  return Object.fromEntries(fields);
}

/** Converts a field of a stream or consumer to its form in the file, where durations are texts such as `30d`. */
export function valueInFile(key: string, value: unknown): unknown {
  if (key === 'environments' && isMap(value)) {
    const inFile = (own: unknown): unknown =>
      isMap(own)
        ? Object.fromEntries(Object.entries(own).map(([field, one]) => [field, valueInFile(field, one)]))
        : own;
    return Object.fromEntries(Object.entries(value).map(([name, own]) => [name, inFile(own)]));
  }
  return NANOS_FIELDS.has(key) || key === 'consumer_limits' ? durations(value) : value;
}

/** The lines of a field of a map, without their indentation. */
export function mapLines(key: string, value: unknown): string[] {
  const out: string[] = [];
  printField(out, key, value, '');
  return out;
}

/** Returns the fields of an item in the order of the file, including those that could not be read. */
function fieldsOf(list: DesignList, item: Record<string, unknown>): [string, unknown][] {
  const unread = (item[UNREAD_KEY] ?? []) as UnreadFields;
  const fields = new Map<string, unknown>(unread);
  for (const key of Object.keys(item)) if (!isOwn(key)) fields.set(keyInFile(key), item[key]);
  const order = ORDER[list];
  const rank = (key: string): number =>
    order.includes(key) ? order.indexOf(key) : order.length + Number(key === 'environments');
  return [...fields]
    .filter(([, value]) => value !== undefined)
    .toSorted(([a], [b]) => rank(a) - rank(b) || (a < b ? -1 : a > b ? 1 : 0));
}

function durations(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(durations);
  if (isMap(value)) {
    return Object.fromEntries(Object.entries(value).map(([key, v]) => [key, NANOS_FIELDS.has(key) ? durations(v) : v]));
  }
  if (typeof value !== 'number' || !Number.isInteger(value) || value <= 0 || value >= 2 ** 63) return value;
  const text = writeDuration(nanosFromWire(value));
  // Keep the nanoseconds as a number if the duration text would parse to a different value. Above 104 days, a
  // JavaScript number holds whole seconds exactly, but not every count of nanoseconds.
  return parseDuration(text) === value ? text : value;
}

/**
 * Appends the YAML lines of a field to `out`. `start` is the text before the key: spaces, or the dash of a list item.
 */
function printField(out: string[], key: string, value: unknown, start: string, indent = start): void {
  printValue(out, `${start}${writeScalar(key)}:`, value, indent);
}

function printValue(out: string[], head: string, value: unknown, indent: string): void {
  const gap = head.endsWith(' ') ? '' : ' ';
  if (typeof value === 'string' && isLongText(value)) {
    out.push(`${head}${gap}${value.endsWith('\n') ? '|' : '|-'}`);
    for (const line of value.replace(/\n$/, '').split('\n')) out.push(line === '' ? '' : `${indent}  ${line}`);
    return;
  }
  const flow = inFlow(value, 0);
  if (flow !== null && (!isContainer(value) || head.length + flow.length <= FLOW_WIDTH)) {
    out.push(`${head}${gap}${flow}`);
    return;
  }
  out.push(head.trimEnd());
  if (Array.isArray(value)) {
    for (const item of value) {
      if (!isMap(item) || Object.keys(item).length === 0) printValue(out, `${indent}  - `, item, `${indent}    `);
      else {
        let start = `${indent}  - `;
        for (const [key, inner] of Object.entries(item)) {
          if (inner === undefined) continue;
          printField(out, key, inner, start, `${indent}    `);
          start = `${indent}    `;
        }
      }
    }
  } else {
    for (const [key, inner] of Object.entries(value as object)) {
      if (inner !== undefined) printField(out, key, inner, `${indent}  `);
    }
  }
}

/**
 * Formats a value in YAML's flow style, on one line. Returns `null` if a map is too deep or a list too complex for
 * that.
 */
function inFlow(value: unknown, depth: number): string | null {
  if (Array.isArray(value)) {
    if (depth > 0 && value.length > 0) return null;
    const parts = value.map((item) => inFlow(item, depth + 1));
    return parts.includes(null) ? null : `[${parts.join(', ')}]`;
  }
  if (isMap(value)) {
    const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
    if (entries.length === 0) return '{}';
    if (depth > 1 || entries.length > 4) return null;
    const parts = entries.map(([key, inner]) => {
      const text = inFlow(inner, depth + 1);
      return text === null ? null : `${writeScalar(key, true)}: ${text}`;
    });
    return parts.includes(null) ? null : `{ ${parts.join(', ')} }`;
  }
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' || value === null) {
    return writeScalar(value, depth > 0);
  }
  return value === undefined ? 'null' : writeScalar(String(value), depth > 0);
}

/** Whether a multi-line text can be written unchanged as a YAML block. Other texts are quoted on one line. */
function isLongText(text: string): boolean {
  if (!text.includes('\n') || !/^[^\s]/.test(text) || text.endsWith('\n\n')) return false;
  return !/[^\n\x20-\x7e\u00a1-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]|\n[ ]*[ ](?:\n|$)/.test(text);
}

function printComment(out: string[], comment: string | undefined, indent: string): void {
  if (comment === undefined) return;
  for (const line of comment.split('\n')) out.push(`${indent}#${line === '' ? '' : ` ${line}`}`);
}

function isOwn(key: string): boolean {
  return key === COMMENT_KEY || key === UNREAD_KEY;
}

function keyInFile(key: string): string {
  return key.startsWith('##') ? key.slice(1) : key;
}

function isContainer(value: unknown): boolean {
  return value !== null && typeof value === 'object';
}

function isMap(value: unknown): value is Record<string, unknown> {
  return isContainer(value) && !Array.isArray(value);
}

const LISTS: ReadonlySet<string> = new Set(DESIGN_LISTS);

function isList(key: string): key is DesignList {
  return LISTS.has(key);
}
