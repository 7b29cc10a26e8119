import type { TextProblem } from '#basics/yaml/read-yaml.ts';
import { consumerFilters, emptyDesign, streamSubjects, type Design } from '#features/design/model/document.ts';
import { leavesOut } from '#features/design/model/text/read-design.ts';
import type { ReadColumn } from './formats/table/column-uses.ts';
import type { KubernetesObject } from './merge/same-objects.ts';
import type { Remark, Reason } from './remarks/remark.ts';
import { formatWhy, wordingOf } from './remarks/sentence.ts';
import { GRAVITIES } from './remarks/wording.ts';
import type { ImportSource } from './source/source.ts';

export interface ImportedDesign {
  /** The name of the file's format as shown to the user, such as "RabbitMQ definitions". */
  kind: string;
  design: Design;
  /**
   * What the import assumed, changed or left out, other than what `lines` records. `accountOf` combines both lists into
   * the import's report.
   */
  remarks: Remark[];
  /** The entries of the file, in order. */
  lines: ReadLine[];
  /** The accounts or sheets in the file that can be imported separately. */
  parts: string[];
  /** The columns of the file's tables. */
  columns?: ReadColumn[];
  /** The input's only account, if the design keeps it only as its own name. */
  account?: string;
  /** Equal for two files with the same servers and logins, or account. It is a hash, because those can be secret. */
  connection?: number;
  /** The Kubernetes resources, to compare them with those of other files. */
  objects?: KubernetesObject[];
}

/** Whether the file has entries, but the import left all of them out and found no subject. */
export function isNothing({ design, lines, remarks, account }: ImportedDesign): boolean {
  const isEmpty =
    account === undefined && !leavesOut(design) && !Object.values(design).some((part) => items(part).length > 0);
  if (isEmpty && remarks.some((one) => GRAVITIES[wordingOf(one).gravity] === 'left out')) return true;
  return lines.length > 0 && lines.every((line) => line.is === 'left out') && design.subjects.length === 0;
}

/** A sentence about something that the import left out. */
export function leftOutText({ part, line, found, why }: ReadLine): string {
  const location = [part === found ? '' : part, line === null ? '' : `line ${line}`].filter(Boolean).join(', ');
  return `Jetlab left out ${found}${location === '' ? '' : ` (${location})`}. ${formatWhy(why)}`;
}

/** An entry of the file, and the item that it became in the design. */
export interface ReadLine {
  /** The sheet or file that the entry is from; empty if there is only one. */
  part: string;
  /** The line number, starting at 1; `null` if the entry has no line of its own. */
  line: number | null;
  /** The entry as it is written in the file. */
  found: string;
  is: 'subject' | 'stream' | 'consumer' | 'mapping' | 'role' | 'left out';
  /** The name of the resulting item in the design; empty if the entry was left out. */
  became: string;
  /** Why the entry was left out, or how it was changed; empty if neither happened. */
  why: readonly Reason[];
  /** Set if the tool of the file asks for the settings that this entry lacks. */
  isPartial?: true;
  /** How many items were left out, if the entry is about several. */
  count?: number;
}

/**
 * The importer of one file format. Returns `null` if the text has another format. Returns a `TextProblem` if the text
 * has this format but contains an error.
 * An importer need not give each item a line number. A missing one is found later, by searching the text for the item's
 * name.
 */
export type ImportFormat = (source: ImportSource) => PartialImport | TextProblem | null;
export interface PartialImport extends Partial<ImportedDesign> {
  kind: string;
  design: Design;
  /** Whether the text has the one account that the user has asked for. */
  hasPart?: boolean;
}

/**
 * Builds a design from imported configuration. The subjects in streams, filters and permissions become planned
 * subjects, except system subjects such as `$JS.…` and `_INBOX.…`. Their durability stays undeclared, because a
 * configuration does not say whether a message may be lost.
 */
export function designOf(parts: Partial<Design> & { name: string }, others: readonly string[] = []): Design {
  const design = { ...emptyDesign(parts.name), ...parts };
  const named = [
    ...design.streams.flatMap(streamSubjects),
    // Use the consumer filters only if there are no streams, because a filter merely selects from its stream's
    // subjects.
    ...(design.streams.length === 0 ? design.consumers.flatMap(consumerFilters) : []),
    ...design.mappings.flatMap(({ subject, to }) => [
      subject,
      ...to.map((target) => target.subject.replaceAll(/\{\{[^{}]*\}\}|\$\d+/g, '*')),
    ]),
    ...design.roles.flatMap((role) => [
      ...(role.publish?.allow ?? []),
      ...(role.subscribe?.allow ?? []).filter((item) => typeof item === 'string').map(withoutQueue),
    ]),
    ...others.filter((item) => typeof item === 'string').map(withoutQueue),
  ];
  // A value of a wrong type is reported and removed only after the import.
  const texts = named.filter((item) => typeof item === 'string');
  const subjects = new Set(texts.filter((item) => !isSystemSubject(item)));
  return { ...design, subjects: [...subjects].map((subject) => ({ subject })) };
}

/** Cuts off the queue group that a subscribe permission can have after its subject. */
export function withoutQueue(permission: string): string {
  return permission.replace(/^(\S*[^\s,])\s+\S+$/, '$1');
}

/**
 * Whether a subject belongs to the server or its clients, or is the full wildcard. Such subjects are not part of a
 * plan.
 */
export function isSystemSubject(subject: string): boolean {
  return /^(?:>?$|\$|_INBOX|_R_)/.test(subject);
}

export type Fields = Record<string, unknown>;

/** Returns the value if it is a map, otherwise an empty object. */
export function fields(value: unknown): Fields {
  return value !== null && typeof value === 'object' && !Array.isArray(value) ? (value as Fields) : {};
}

/** Returns the value if it is a list, otherwise an empty array. */
export function items(value: unknown): unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Returns the value if it is a non-empty string, otherwise `undefined`. */
export function text(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** Says that the account, sheet or file that the user has asked for cannot be imported alone. */
export function missingPart(only: string, parts: readonly string[]): string {
  return `Jetlab finds no account, sheet or file ${only} that it can take alone. ${parts.length > 0 ? `Choose one of these: ${parts.join(', ')}.` : 'Import it as a whole.'}`;
}

/** Whether a value is `part`, or has it in one of its maps at any depth. */
export function hasInside(value: unknown, part: unknown): boolean {
  return value === part || Object.values(fields(value)).some((item) => hasInside(item, part));
}

/** Returns a function that finds where an import first has an item. */
export function placesIn(lines: readonly ReadLine[]): (kind: string, name: string) => Pick<ReadLine, 'part' | 'line'> {
  const places = new Map(lines.toReversed().map(({ is, became, part, line }) => [`${is} ${became}`, { part, line }]));
  return (kind, name) => places.get(`${kind} ${name}`) ?? { part: '', line: null };
}
