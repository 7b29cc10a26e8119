import type { z } from 'zod';
import { parseBytes } from '#basics/text/bytes.ts';
import { parseDuration } from '#basics/text/duration.ts';
import { hintAt } from '#basics/text/nearest-name.ts';
import { PlannedMapping, PlannedRole } from '#broker/cluster/access/model/roles.ts';
import {
  Design,
  DESIGN_LISTS,
  DESIGN_VERSION,
  emptyDesign,
  isKeep,
  KEEP_LABELS,
  Note,
  Placeholder,
  PlannedConsumer,
  PlannedSchema,
  PlannedService,
  PlannedStream,
  PlannedSubject,
  type DesignList,
} from '../document.ts';
import { tokenTreeOf } from '../tree/token-tree.ts';
import { COMMENT_KEY } from './comments.ts';
import { choicesOf } from './letter-case.ts';
import { misspeltFields } from './misspelt-fields.ts';
import { unknownPaths } from './unknown-paths.ts';
import { textPathsOf, type Path } from './written-texts.ts';
import '#basics/errors/problem-texts.ts';

/** The key that holds the invalid values of an item, so that they are written back. */
export const UNREAD_KEY = '#unread';

export type UnreadFields = readonly (readonly [field: string, value: unknown])[];
export type UnreadItems = readonly { list: DesignList; at: number; value: unknown }[];

export interface ReadIssue {
  path: (string | number)[];
  kind: 'value' | 'newer' | 'twice';
  text: string;
  /** Where a string would be valid in place of a number. */
  textPaths?: Path[];
  /** The values that the field can have, if it has another one. */
  choices?: readonly unknown[] | undefined;
}

const ITEMS: Record<DesignList, z.ZodType> = {
  placeholders: Placeholder,
  subjects: PlannedSubject,
  schemas: PlannedSchema,
  streams: PlannedStream,
  consumers: PlannedConsumer,
  mappings: PlannedMapping,
  roles: PlannedRole,
  notes: Note,
};
/** The fields that an item of each list must have. */
const NEEDED: Record<DesignList, readonly string[]> = {
  placeholders: ['name', 'type'],
  subjects: ['subject'],
  schemas: ['name'],
  streams: ['name'],
  consumers: ['stream'],
  mappings: ['subject', 'to'],
  roles: ['name'],
  notes: ['on', 'text'],
};

/**
 * Fields that were added to the format later, so older files may use these names for their own data. An invalid value
 * in one of them is therefore only a warning, and blocks nothing.
 */
const LATER_FIELDS: ReadonlySet<string> = new Set(['services', 'map', 'environments']);

/** The same for the fields of a subject and of a service. */
const LATER_OF_SUBJECT: ReadonlySet<string> = new Set(['timeout', 'within']);
const LATER_OF_SERVICE: ReadonlySet<string> = new Set(['instances', 'concurrency', 'per_instance', 'handles']);
/** Fields in bytes, which a file may write as `60MB`. */
const BYTES_FIELDS = ['max_bytes', 'max_msg_size'];

/** Fields in nanoseconds, which a file may write as `7d`. */
export const NANOS_FIELDS: ReadonlySet<string> = new Set([
  'max_age',
  'duplicate_window',
  'subject_delete_marker_ttl',
  'ack_wait',
  'backoff',
  'idle_heartbeat',
  'inactive_threshold',
  'max_expires',
  'priority_timeout',
]);

/**
 * Whether the design's text has invalid values. They are kept under `UNREAD_KEY` to be written back, but are missing
 * from the design's regular fields.
 */
export function leavesOut(design: Design): boolean {
  const lists = [design.services ?? [], ...DESIGN_LISTS.map((list) => design[list])];
  return UNREAD_KEY in design || lists.some((items) => items.some((item) => UNREAD_KEY in item));
}

/**
 * Converts the parsed content of a file to a design, field by field, so that an invalid value does not affect the
 * others.
 */
export function readDesign(value: Record<string, unknown>): { design: Design; issues: ReadIssue[] } {
  const issues: ReadIssue[] = [];
  const unread: [string, unknown][] = [];
  const unreadItems: { list: DesignList; at: number; value: unknown }[] = [];
  const design: Record<string, unknown> = { ...emptyDesign('') };
  for (const [key, given] of Object.entries(value)) {
    if (isList(key)) {
      if (given === null) continue;
      if (!Array.isArray(given)) {
        issues.push({ path: [key], kind: 'value', text: `${key} must be a list` });
        unread.push([key, given]);
        continue;
      }
      design[key] = readList(key, given, issues, unreadItems);
    } else if (Object.hasOwn(Design.shape, key)) {
      const schema = Design.shape[key as 'name'];
      const valid =
        key === 'services' && Array.isArray(given) ? given.map((raw, at) => readService(raw, at, issues)) : given;
      const read = schema.safeParse(valid);
      if (read.success) {
        design[key] = read.data;
        issues.push(...unknownFields(schema, valid, [key]));
      } else {
        const kind = LATER_FIELDS.has(key) ? 'newer' : 'value';
        issues.push(...read.error.issues.map((issue): ReadIssue => ({ ...describe([key], issue), kind })));
        unread.push([key, given]);
      }
    } else {
      define(design, key, given);
      if (key !== COMMENT_KEY && key !== '$schema') issues.push(unknownField([key]));
    }
  }
  if (!Object.hasOwn(value, 'version')) design['version'] = DESIGN_VERSION;
  if (unread.length > 0 || unreadItems.length > 0) design[UNREAD_KEY] = { fields: unread, items: unreadItems };
  return { design: design as Design, issues: [...issues, ...twice(design as Design)] };
}

/** Moves the invalid values of a service's later fields under `UNREAD_KEY`, so that its other fields still count. */
function readService(raw: unknown, at: number, issues: ReadIssue[]): unknown {
  const found = (PlannedService.safeParse(raw).error?.issues ?? []).filter(({ path }) =>
    LATER_OF_SERVICE.has(String(path[0])),
  );
  if (found.length === 0 || !isMap(raw)) return raw;
  // A list of handlers is meant for Jetlab. Without it, the design would play as another system.
  const hasHandlers = Array.isArray(raw['handles']) && raw['handles'].some((item) => isMap(item) && 'input' in item);
  for (const issue of found)
    issues.push({ ...describe(['services', at], issue), kind: hasHandlers ? 'value' : 'newer' });
  const isBad = ([key]: [string, unknown]): boolean => found.some(({ path }) => path[0] === key);
  const entries = Object.entries(raw);
  return { ...Object.fromEntries(entries.filter((entry) => !isBad(entry))), [UNREAD_KEY]: entries.filter(isBad) };
}

function readList(
  list: DesignList,
  given: readonly unknown[],
  issues: ReadIssue[],
  unreadItems: { list: DesignList; at: number; value: unknown }[],
): unknown[] {
  const items: unknown[] = [];
  for (const [at, raw] of given.entries()) {
    const item = readItem(list, raw, [list, at], issues);
    if (item === null) unreadItems.push({ list, at, value: raw });
    else items.push(item);
  }
  return items;
}

function readItem(list: DesignList, raw: unknown, path: (string | number)[], issues: ReadIssue[]): unknown {
  if (list === 'subjects' && isPlainSubject(raw)) return raw;
  if (raw === null || typeof raw !== 'object' || Array.isArray(raw)) {
    issues.push({ path, kind: 'value', text: `An entry of ${list} must be a map with ${NEEDED[list].join(' and ')}` });
    return null;
  }
  const item = list === 'streams' || list === 'consumers' ? withoutUnits(raw as Fields) : (raw as Fields);
  const schema = ITEMS[list];
  const read = schema.safeParse(item);
  if (read.success) {
    issues.push(...unknownFields(schema, item, path), ...splitNumbers(item, path));
    return item;
  }
  const bad = new Set(read.error.issues.map((issue) => String(issue.path[0])));
  for (const issue of read.error.issues) {
    const isLater = list === 'subjects' && LATER_OF_SUBJECT.has(String(issue.path[0]));
    issues.push({ ...describe(path, issue), ...(isLater && { kind: 'newer' }) });
  }
  if (NEEDED[list].some((field) => bad.has(field))) return null;
  const kept: Fields = {};
  const unread: [string, unknown][] = [];
  for (const [key, value] of Object.entries(item)) {
    if (bad.has(key)) unread.push([key, value]);
    else define(kept, key, value);
  }
  kept[UNREAD_KEY] = unread;
  issues.push(...unknownFields(schema, kept, path));
  return kept;
}

type Fields = Record<string, unknown>;

const KINDS = new Set<unknown>(PlannedSubject.shape.kind.unwrap().options);
const DURABILITIES = new Set<unknown>(PlannedSubject.shape.durability.unwrap().options);

/**
 * A fast check for the many subjects of a large file. It accepts only clearly valid ones; the schema checks the others.
 */
function isPlainSubject(raw: unknown): boolean {
  if (raw === null || typeof raw !== 'object' || Array.isArray(raw)) return false;
  const { subject } = raw as Fields;
  if (typeof subject !== 'string' || subject === '') return false;
  for (const key in raw) {
    if (!isPlainField(key, (raw as Fields)[key])) return false;
  }
  return true;
}

function isPlainField(key: string, value: unknown): boolean {
  switch (key) {
    case 'subject':
    case 'purpose':
    case 'owner':
      return typeof value === 'string';
    case 'order':
      return typeof value === 'string' && value !== '';
    case 'keep':
      return typeof value === 'string' && isKeep(value);
    case 'kind':
      return KINDS.has(value);
    case 'durability':
      return DURABILITIES.has(value);
    case 'rate':
    case 'size':
      return typeof value === 'number' && value >= 0;
    case 'publishers':
    case 'subscribers':
      return Array.isArray(value) && value.every((name) => typeof name === 'string');
    default:
      return key === 'example' || key === COMMENT_KEY;
  }
}

/**
 * Converts durations such as `7d` to nanoseconds, and sizes such as `60MB` to bytes. Leaves an invalid text unchanged,
 * so that it can be reported as a problem.
 */
function withoutUnits(item: Fields): Fields {
  const next: Fields = { ...item };
  for (const key of NANOS_FIELDS) {
    if (!Object.hasOwn(item, key)) continue;
    const value = item[key];
    next[key] = Array.isArray(value) ? value.map(nanosOf) : nanosOf(value);
  }
  for (const key of BYTES_FIELDS) if (Object.hasOwn(item, key)) next[key] = parsedOr(parseBytes, item[key]);
  const { consumer_limits: limits, environments } = item;
  if (isMap(limits)) next['consumer_limits'] = withoutUnits(limits);
  if (isMap(environments)) {
    next['environments'] = Object.fromEntries(
      Object.entries(environments).map(([name, own]) => [name, isMap(own) ? withoutUnits(own) : own]),
    );
  }
  return next;
}

function isMap(value: unknown): value is Fields {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

const nanosOf = (value: unknown): unknown => parsedOr(parseDuration, value);

function parsedOr(parse: (text: string) => number, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  try {
    return parse(value);
  } catch {
    return value;
  }
}

/** Reports the fields of a value that the format does not define. */
function unknownFields(schema: z.ZodType, value: unknown, path: (string | number)[]): ReadIssue[] {
  if (schema === PlannedStream || schema === PlannedConsumer)
    return misspeltFields(schema === PlannedStream ? 'stream' : 'consumer', value as PlannedStream).map((field) => {
      const issue = unknownField([...path, ...field.path]);
      return { ...issue, text: issue.text + hintAt(field.nearest) };
    });
  return unknownPaths(schema, value, path)
    .filter((own) => own.at(-1) !== COMMENT_KEY && own.at(-1) !== UNREAD_KEY)
    .map(unknownField);
}

/** Between braces, YAML reads `max_msgs: 1,000` as a limit of 1 and a field `000`. */
function splitNumbers(item: Fields, path: (string | number)[]): ReadIssue[] {
  return Object.keys(item)
    .filter((key) => item[key] === null && /^\d/.test(key))
    .map((key) => ({
      path: [...path, key],
      kind: 'newer',
      text: `YAML ends a value at the comma before ${key}. Write the number without a comma`,
    }));
}

function unknownField(path: (string | number)[]): ReadIssue {
  return { path, kind: 'newer', text: `Jetlab does not know the field ${String(path.at(-1))}, and keeps it as it is` };
}

function describe(above: readonly (string | number)[], issue: z.core.$ZodIssue): ReadIssue {
  const path = [...above, ...issue.path.map((step) => (typeof step === 'number' ? step : String(step)))];
  const field = issue.path.length === 0 ? String(above.at(-1)) : issue.path.map(String).join('.');
  return {
    path,
    kind: 'value',
    text: `${field}: ${issue.message}`,
    textPaths: textPathsOf(issue, above),
    choices: field === 'keep' ? KEEP_LABELS : choicesOf(issue),
  };
}

/** Reports names that must be unique but occur twice. The first occurrence is the one that counts. */
function twice(design: Design): ReadIssue[] {
  const issues: ReadIssue[] = [];
  const check = (list: DesignList, what: string, nameOf: (item: Fields) => string): void => {
    const seen = new Set<string>();
    for (const [at, item] of (design[list] as readonly Fields[]).entries()) {
      const name = nameOf(item);
      if (seen.has(name)) issues.push({ path: [list, at], kind: 'twice', text: `${what} ${name} is listed twice` });
      seen.add(name);
    }
  };
  check('placeholders', 'The placeholder', (item) => String(item['name']));
  for (const at of tokenTreeOf(design.subjects).repeated) {
    const subject = design.subjects[at]?.subject ?? '';
    issues.push({ path: ['subjects', at], kind: 'twice', text: `The subject ${subject} is listed twice` });
  }
  check('schemas', 'The schema', (item) => String(item['name']));
  check('streams', 'The stream', (item) => String(item['name']));
  check(
    'consumers',
    'The consumer',
    (item) => `${String(item['stream'])}/${String(item['durable_name'] ?? item['name'])}`,
  );
  const inAccount = ({ account }: Fields): string => (account === undefined ? '' : ` in ${String(account)}`);
  check('mappings', 'The mapping of', (item) => `${String(item['subject'])}${inAccount(item)}`);
  check('roles', 'The role', (item) => String(item['name']));
  const readers = new Map<string, string>();
  for (const [at, { name, reads = [] }] of (design.services ?? []).entries()) {
    for (const path of reads) {
      const first = readers.get(path) ?? name;
      readers.set(path, first);
      if (first === name) continue;
      const text = `${first} and ${name} both read the consumer ${path}, and a design has one service for each consumer. Give ${name} a consumer of its own, or let instances of ${first} share it`;
      issues.push({ path: ['services', at, 'reads'], kind: 'twice', text });
    }
  }
  return issues;
}

const LISTS: ReadonlySet<string> = new Set(DESIGN_LISTS);

function isList(key: string): key is DesignList {
  return LISTS.has(key);
}

function define(into: Fields, key: string, value: unknown): void {
  Object.defineProperty(into, key, { value, enumerable: true, configurable: true, writable: true });
}
