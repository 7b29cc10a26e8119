import { formatCountOf, formatFew } from '#basics/text/count.ts';
import type { Design } from '#features/design/model/document.ts';
import type { ImportedDesign } from '../imported-design.ts';
import { describeEntry, entryOf, findingsOf, type Finding } from './account.ts';
import { formatPlaces, formatWhy } from './sentence.ts';
import type { Gravity } from './wording.ts';

/** With what came before them and the count of the rest after them, an account has five lines. */
const MAX_LINES = 3;
/** Missing streams, consumers and limits are all named, up to this number of lines. */
const MAX_MISSING = 20;
const MAX_NAMED = 4;
const SHOWN = ['missing', 'limit', 'left out', 'assumed'] as const;

export interface ShortAccount {
  /** "4 streams, 4 consumers, 12 subjects". */
  came: string;
  /** What is missing, and then the guesses that matter. */
  lines: string[];
  /** The other findings that matter, for which the lines have no room. */
  more: string[];
  /** The defaults, changes and guesses of no consequence. */
  minor: string[];
}

/** What a user needs to know of an import. */
export function shortAccount(imported: Pick<ImportedDesign, 'design' | 'lines' | 'remarks'>): ShortAccount {
  const findings = findingsOf(imported);
  const groups = SHOWN.map((shown) => groupsOf(findings.filter(({ gravity }) => gravity === shown)));
  const [missing, others] = [groups.slice(0, 2).flat(), groups.slice(2)];
  // One of each code first, so that many remarks of one kind do not hide another kind.
  const firsts = [...Map.groupBy(others.flat(), ([first]) => first?.code).values()].flatMap((same) => same.slice(0, 1));
  const all = [...new Set([...missing, ...firsts, ...others.flat()])].map(describeGroup);
  const minor = findings.filter(({ gravity }) => !isShown(gravity));
  const room = Math.max(MAX_LINES, Math.min(missing.length, MAX_MISSING));
  return {
    came: countItems(imported.design),
    lines: all.slice(0, room),
    more: all.slice(room),
    minor: minor.map((finding) => describeEntry(entryOf(finding))),
  };
}

/** Whether the short account has the remarks of a gravity. */
export function isShown(gravity: Gravity): boolean {
  return SHOWN.some((shown) => shown === gravity);
}

/** Counts what the lines of a short account leave out: "2 more remarks, 7 minor ones"; empty if nothing. */
export function countRest({ more, minor }: ShortAccount): string {
  if (more.length === 0) return minor.length === 0 ? '' : formatCountOf(minor.length, 'minor remark');
  const ofMore = formatCountOf(more.length, 'more remark');
  return minor.length === 0 ? ofMore : `${ofMore} and ${formatCountOf(minor.length, 'minor one')}`;
}

function countItems(design: Design): string {
  const buckets = design.streams.filter(({ name }) => /^(?:KV|OBJ)_/.test(name)).length;
  const others = (['consumers', 'subjects', 'mappings', 'roles', 'accounts'] as const).map(
    (list) => [design[list]?.length ?? 0, list.slice(0, -1)] as const,
  );
  const all = [[design.streams.length - buckets, 'stream'] as const, [buckets, 'bucket'] as const, ...others];
  const counts = all.flatMap(([count, noun]) => (count > 0 ? formatCountOf(count, noun) : []));
  return counts.join(', ') || 'no subjects or streams';
}

/** Groups the findings that differ only in their item or their line. */
function groupsOf(findings: readonly Finding[]): Finding[][] {
  const keyOf = (finding: Finding): unknown =>
    'item' in finding
      ? [finding.item.is === 'left out', finding.item.why]
      : [finding.code, finding.remark.part, finding.remark.about, finding.remark.places];
  return [...Map.groupBy(findings, (finding) => JSON.stringify(keyOf(finding))).values()];
}

function describeGroup(group: readonly Finding[]): string {
  const entries = group.map((finding) => entryOf(finding, finding.gravity === 'missing' ? undefined : MAX_NAMED));
  const [entry, second] = entries;
  if (entry === undefined || second === undefined) return entry ? describeEntry(entry) : '';
  const items = group.flatMap((finding) => ('item' in finding ? finding.item : []));
  const [item] = items;
  const names = formatFew(
    [...new Set(items.map(({ is, found, became }) => (is === 'left out' ? found : `${is} ${became}`)))],
    12,
  );
  const text =
    item === undefined
      ? entry.text
      : item.is === 'left out'
        ? `${names}. ${formatWhy(item.why)}`
        : `${entry.kind === 'left out' ? 'a detail of ' : ''}${names}: ${formatWhy(item.why, '')}`;
  return describeEntry({ ...entry, part: formatPlaces(entries), line: null, text });
}
