import { formatCount, formatCountOf } from '#domain/text/count.ts';
import type { ImportedDesign, ReadLine } from '../imported-design.ts';
import { rankOf } from './gravity.ts';
import type { Remark } from './remark.ts';
import { sharedNames } from './shared-names.ts';
import { withFieldsJoined } from './unused-fields.ts';

/** The kinds of entries in an import's report, in the order in which they are counted. */
const KINDS = ['assumed', 'left out', 'changed', 'taken'] as const;

/**
 * One entry of the report on what an import did with its input. "Account" means this report here, not a NATS account.
 */
export type AccountEntry = Omit<Remark, 'kind' | 'isRepeat'> & { kind: (typeof KINDS)[number] };

/** The report of an import: what was assumed, left out, changed and taken, the most serious first. */
export function accountOf({ lines, remarks }: Pick<ImportedDesign, 'lines' | 'remarks'>): AccountEntry[] {
  // List the remarks on imported items before the items that were left out entirely. A setting that is missing from an
  // imported stream matters more to the user.
  const [dropped, kept] = [lines.filter(({ is }) => is === 'left out'), lines.filter(({ is }) => is !== 'left out')];
  const others = remarks.filter((remark) => !remark.isRepeat);
  const all = [...kept.flatMap(entriesOf), ...others, ...sharedNames(kept), ...counted(dropped).flatMap(entriesOf)];
  const unique = new Map(all.map((entry) => [JSON.stringify(entry), entry]));
  return [...unique.values()].toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Joins equal lines and counts them. A loop gives such lines if the names of its items cannot be worked out. */
function counted(dropped: readonly ReadLine[]): ReadLine[] {
  return [...Map.groupBy(dropped, (line) => JSON.stringify(line)).values()].flatMap(([first, ...more]) =>
    first && more.length > 0 ? { ...first, count: (first.count ?? 1) * (more.length + 1) } : (first ?? []),
  );
}

function entriesOf({ part, line, found, is, became, why, count, whyIs = 'left out' }: ReadLine): AccountEntry[] {
  const place = { part: part === found ? '' : part, line };
  if (is === 'left out') return [{ kind: is, ...place, text: `${found}. ${why}`, ...(count && { count }) }];
  const taken = { kind: 'taken', ...place, text: `${is} ${became}` } as const;
  if (why === '') return [taken];
  // "Left out: stream A" would say that the stream is missing.
  const about = whyIs === 'left out' ? `a detail of ${taken.text}` : taken.text;
  return [taken, { kind: whyIs, ...place, text: `${about}: ${why.replace(/^Left out: /, '')}` }];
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

/** Returns the texts of an import's remarks without duplicates, for the `notes` field of the `--json` output. */
export function notesOf({ remarks }: Pick<ImportedDesign, 'remarks'>): string[] {
  return [...new Set(withFieldsJoined(remarks).map(({ text }) => text))];
}

/** The first entries of an account, in their order. Many assumptions do not hide what is left out, nor the reverse. */
export function firstOfEachKind(entries: readonly AccountEntry[], max: number): AccountEntry[] {
  const firsts = ['assumed', 'left out'].flatMap((gap) => entries.filter(({ kind }) => kind === gap).slice(0, max / 4));
  const shown = new Set([...new Set([...firsts, ...entries])].slice(0, max));
  return entries.filter((entry) => shown.has(entry));
}
