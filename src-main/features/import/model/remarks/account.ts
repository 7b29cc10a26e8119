import { formatCount, formatCountOf } from '#basics/text/count.ts';
import type { ImportedDesign, ReadLine } from '../imported-design.ts';
import { type Place, type Reason, type Remark, type RemarkCode } from './remark.ts';
import { formatWhy, sentenceOf, wordingOf } from './sentence.ts';
import { sharedNames } from './shared-names.ts';
import { GRAVITIES, type Gravity } from './wording.ts';

/** The kinds of entries, in the order in which they are counted. */
const KINDS = ['assumed', 'left out', 'changed', 'taken'] as const;
const ORDER = Object.keys(GRAVITIES) as Gravity[];

/** One entry of the report on what an import did with its input. "Account" means this report here, not a NATS account. */
export interface AccountEntry extends Place {
  kind: (typeof KINDS)[number];
  /** That of its gravest reason. An item that is taken has none. */
  code?: RemarkCode;
  text: string;
  /** How many streams or consumers it stands for, if it is about several. */
  count?: number;
}

/** An entry before it is worded: a remark, or an item with its reasons. */
export type Finding = { gravity: Gravity; code: RemarkCode } & ({ remark: Remark } | { item: ReadLine });

type Read = Pick<ImportedDesign, 'lines' | 'remarks'>;

/** What an import has assumed, left out and changed, the gravest first. */
export function findingsOf({ lines, remarks }: Read): Finding[] {
  const [dropped, kept] = [lines.filter(({ is }) => is === 'left out'), lines.filter(({ is }) => is !== 'left out')];
  const others = joined([...remarks.filter(({ isRepeat }) => !isRepeat), ...sharedNames(kept)]);
  const all = [
    ...kept.flatMap(findingOf),
    ...others.map((remark): Finding => ({ gravity: wordingOf(remark).gravity, code: remark.code, remark })),
    ...counted(dropped).flatMap(findingOf),
  ];
  const unique = new Map(all.map((finding) => [JSON.stringify(finding), finding]));
  return [...unique.values()].toSorted((a, b) => ORDER.indexOf(a.gravity) - ORDER.indexOf(b.gravity));
}

/** The whole report of an import: its findings, and then what it has taken. */
export function accountOf(read: Read): AccountEntry[] {
  const taken = read.lines
    .filter(({ is }) => is !== 'left out')
    .map((item): AccountEntry => ({ kind: 'taken', ...placeOf(item), text: `${item.is} ${item.became}` }));
  const all = [...findingsOf(read).map((finding) => entryOf(finding)), ...taken];
  return [...new Map(all.map((entry) => [JSON.stringify(entry), entry])).values()];
}

/** Words a finding, with at most `maxNamed` names of a list. */
export function entryOf(finding: Finding, maxNamed?: number): AccountEntry {
  const { code, gravity } = finding;
  const kind = GRAVITIES[gravity];
  if ('remark' in finding) {
    const { part, line, count } = finding.remark;
    return { kind, code, part, line, text: sentenceOf(finding.remark, { maxNamed }), ...(count && { count }) };
  }
  const { found, is, became, why, count } = finding.item;
  // "Left out: stream A" would say that the stream is missing.
  const about = `${kind === 'left out' ? 'a detail of ' : ''}${is} ${became}`;
  const text = is === 'left out' ? `${found}. ${formatWhy(why)}` : `${about}: ${formatWhy(why, '')}`;
  return { kind, code, ...placeOf(finding.item), text, ...(count && { count }) };
}

/** The entries of a file with their reasons worded, as `--explain --json` has them. */
export function wordedLines(lines: readonly ReadLine[]) {
  return lines.map((item) => {
    const kind = GRAVITIES[findingOf(item)[0]?.gravity ?? 'left out'];
    return { ...item, why: formatWhy(item.why), ...(kind !== 'left out' && { whyIs: kind }) };
  });
}

/** The sentences of an import's remarks without duplicates, for the `notes` of `--json`. */
export function notesOf({ remarks }: Pick<ImportedDesign, 'remarks'>): string[] {
  // Notes have no places, so one of them can name all unused fields.
  const fields = remarks.filter(({ code }) => code === 'unused-fields');
  const names = [...new Set(fields.flatMap(({ places = [] }) => places.map(({ name = '' }) => name)))];
  const notes = joined(remarks).map((remark) => {
    if (remark.code === 'unused-fields')
      return sentenceOf({ code: 'all-unused-fields', about: { names: names.join(', ') } });
    return remark.isRepeat ? `Line ${remark.line}: ${formatWhy([remark])}` : sentenceOf(remark);
  });
  return [...new Set(notes)];
}

/** Whether the import had to assume something or leave something out. */
export function hasGaps(account: readonly AccountEntry[]): boolean {
  return account.some(({ kind }) => kind === 'assumed' || kind === 'left out');
}

/** Counts the items by kind: "3 items taken, 1 assumed, 2 left out". */
export function countAccount(account: readonly AccountEntry[]): string {
  const count = (kind: AccountEntry['kind']): number =>
    account.filter((entry) => entry.kind === kind).reduce((sum, entry) => sum + (entry.count ?? 1), 0);
  const others = KINDS.filter((kind) => kind !== 'taken' && count(kind) > 0);
  const parts = others.map((kind) => `${formatCount(count(kind))} ${kind}`);
  // An item that several lines name has an entry for each, and counts once.
  const taken = new Set(account.flatMap(({ kind, text }) => (kind === 'taken' ? text : [])));
  return [`${formatCountOf(taken.size, 'item')} taken`, ...parts].join(', ');
}

/** Formats one entry: "Left out, line 2: a detail of stream PARCELS: replicas …". */
export function describeEntry({ kind, part, line, text }: AccountEntry): string {
  const label = kind.charAt(0).toUpperCase() + kind.slice(1);
  return `${[label, part, line === null ? '' : `line ${line}`].filter(Boolean).join(', ')}: ${text}`;
}

/** Words a remark with its kind and place. */
export function describeRemark(remark: Remark): string {
  return describeEntry(entryOf({ gravity: wordingOf(remark).gravity, code: remark.code, remark }));
}

function findingOf(item: ReadLine): Finding[] {
  const rankOf = (one: Reason): number => ORDER.indexOf(wordingOf(one).gravity);
  // `--strict` and the label depend on what is lost, even if a graver reason is an assumption.
  const lost = item.why.filter((one) => GRAVITIES[wordingOf(one).gravity] === 'left out');
  const [first] = (lost.length > 0 ? lost : item.why).toSorted((a, b) => rankOf(a) - rankOf(b));
  if (first === undefined) return [];
  const isDropped = item.is === 'left out' && lost.length === 0;
  return [{ gravity: isDropped ? 'left out' : wordingOf(first).gravity, code: first.code, item }];
}

function placeOf({ part, line, found }: ReadLine): Place {
  return { part: part === found ? '' : part, line };
}

/** Joins the remarks that their catalogue says only once. The first gets the places of all. */
function joined(remarks: readonly Remark[]): Remark[] {
  const groups = Map.groupBy(remarks, (remark) => {
    const { once } = wordingOf(remark);
    return once === undefined
      ? remark
      : JSON.stringify([remark.code, once === true ? remark.about : remark.about[once]]);
  });
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined || wordingOf(first).once !== true) return first ?? [];
    const later = others.filter(({ part, line }) => line !== first.line || part !== first.part);
    return later.length === 0
      ? first
      : { ...first, places: [first, ...later].map(({ part, line }) => ({ part, line })) };
  });
}

/** Joins equal lines and counts them. A loop gives such lines if the names of its items cannot be worked out. */
function counted(dropped: readonly ReadLine[]): ReadLine[] {
  return [...Map.groupBy(dropped, (line) => JSON.stringify(line)).values()].flatMap(([first, ...more]) =>
    first && more.length > 0 ? { ...first, count: (first.count ?? 1) * (more.length + 1) } : (first ?? []),
  );
}
