import { PatternIndex } from '#basics/subject/pattern-index.ts';
import { nanos, type Nanos } from '#basics/text/duration.ts';
import { withoutOverlap } from '../match/without-overlap.ts';
import { domainsOf } from './domains.ts';
import { USUAL_AGE, type Need, type RetentionKind } from './needs.ts';

/** A set of subjects that are stored in the same stream. */
export interface Group {
  needs: readonly Need[];
  /** The domains of the group, ordered by their number of subjects, largest first. */
  domains: readonly string[];
  retention: RetentionKind;
  maxAge: Nanos;
  replicas: 1 | 3;
  /** Planned messages per second. */
  rate: number;
  /** Planned bytes per second, for comparing groups. A subject without a rate or a size counts as an average one. */
  bytes: number;
  owners: ReadonlySet<string>;
}

/**
 * How a proposal distributes subjects to streams.
 *
 * - `balanced`: domains with the same owner and the same needs share a stream. If that leaves too many streams, other
 *   domains share streams too.
 * - `fewest`: one stream for each retention.
 * - `separate`: each domain has its own streams.
 */
export type Approach = 'balanced' | 'fewest' | 'separate';

/**
 * Groups are merged into one stream only if their combined rate, in planned messages per second, does not exceed this
 * limit. The reason is that a single leader writes all messages of a stream.
 */
export const MAX_PER_SECOND = 20_000;
/**
 * The age limit that disk estimates assume for a `log` stream that has none. If another group has a longer age limit,
 * the estimates assume that limit instead.
 */
const LONG = nanos({ days: 365 });
/** Subjects of one domain share a stream if that increases disk usage by at most this fraction. */
const LITTLE_DISK = 0.1;
/** The approach `fewest` merges two groups if that increases disk usage by at most this fraction. */
const SOME_DISK = 0.25;
/** The maximum number of groups to compare in pairs. Comparing more groups would take too long. */
const MAX_COMPARED = 150;

/**
 * Returns how many streams an operator expects for this many subjects. `max` is the upper target: 5 for 25 subjects, 11
 * for 70, and 43 for 1,000. `few` is a lower target, about the square root of the number of subjects. Domains with the
 * same owner are merged until only `few` streams are left.
 */
function usualCount(subjects: number): { max: number; few: number } {
  const few = Math.max(5, Math.round(Math.sqrt(subjects)));
  return { few, max: Math.max(few, Math.round(Math.min(5 + (subjects - 25) / 7, 1.35 * Math.sqrt(subjects)))) };
}

/**
 * Distributes subjects to streams. The result is deterministic for the same needs.
 *
 * @param beside the number of subjects and streams that stay unchanged, which count towards the totals
 */
export function groupsOf(
  needs: readonly Need[],
  beside = { subjects: 0, streams: 0 },
): (approach: Approach) => Group[] {
  const usual = usualCount(needs.length + beside.subjects);
  const [most, few] = [usual.max, usual.few].map((count) => Math.max(2, count - beside.streams)) as [number, number];
  const units = unitsOf(needs, most);
  const endless = Math.max(LONG, ...units.map((unit) => unit.maxAge));
  /** Estimates the disk usage of a group whose retention is `log`, in order to compare groups. */
  const diskOf = ({ retention, bytes, maxAge, replicas }: Group): number =>
    retention === 'log' ? bytes * (maxAge || endless) * replicas : 0;
  const total = Math.max(
    1,
    units.reduce((sum, unit) => sum + diskOf(unit), 0),
  );
  const extra = (a: Group, b: Group): number => {
    const both = { ...a, bytes: a.bytes + b.bytes, maxAge: longest([a.maxAge, b.maxAge]) };
    return (diskOf(both) - diskOf(a) - diskOf(b)) / total;
  };
  return (approach) =>
    approach === 'separate' ? units : joined(units, approach, extra, { max: most, few, all: needs.length });
}

function joined(
  units: readonly Group[],
  approach: 'balanced' | 'fewest',
  extra: (a: Group, b: Group) => number,
  { max, few, all }: { max: number; few: number; all: number },
): Group[] {
  if (approach === 'fewest') {
    return mergedWhile(
      units,
      () => true,
      (a, b) => (extra(a, b) <= SOME_DISK ? extra(a, b) : Infinity),
    );
  }
  const byDomain = mergedWhile(
    units,
    () => true,
    (a, b) => {
      const more = extra(a, b);
      // Groups of different domains can be merged too, in two cases: they have one replica, or they keep only the last
      // message per subject and are in the same branch. Such subjects need no limits of their own.
      const isOne = a.domains[0] === b.domains[0] || a.replicas === 1 || (a.retention === 'last' && isBeside(a, b));
      return isOne && more <= LITTLE_DISK ? more : Infinity;
    },
  );
  const cost = (a: Group, b: Group): number =>
    3 * extra(a, b) + distance(a, b) + (2 * (a.needs.length + b.needs.length)) / all;
  const byOwner = mergedWhile(
    byDomain,
    (count) => count > few,
    (a, b) => (a.maxAge === b.maxAge && distance(a, b) <= SAME_OWNER ? cost(a, b) : Infinity),
  );
  return mergedWhile(byOwner, (count) => count > max, cost);
}

/**
 * Forms the initial groups. Subjects that must share a stream are in one group, and so are subjects with the same
 * domain and the same needs.
 */
function unitsOf(needs: readonly Need[], max: number): Group[] {
  const domains = domainsOf(
    needs.map((need) => need.planned),
    max,
  );
  const bytesOf = ({ planned: { rate, size } }: Need): number | null =>
    rate === undefined || size === undefined ? null : rate * size;
  const known = needs.flatMap((need) => bytesOf(need) ?? []);
  const usual = known.length === 0 ? 1 : known.reduce((sum, item) => sum + item, 0) / known.length;
  const units = new Map<
    string,
    { needs: Need[]; domains: string[]; of: Pick<Group, 'retention' | 'maxAge' | 'replicas'> }
  >();
  for (const members of together(needs)) {
    const own = members.flatMap((at) => needs[at] ?? []);
    const domain = byFrequency(members.map((at) => domains[at] ?? ''))[0] ?? '';
    const group = sharedNeeds(own);
    const key = [domain, group.retention, group.maxAge, group.replicas].join(' ');
    const unit = units.get(key) ?? { needs: [], domains: [], of: group };
    units.set(key, unit);
    unit.needs.push(...own);
    unit.domains.push(...members.map((at) => domains[at] ?? ''));
  }
  return [...units.values()].map(({ needs: own, domains: all, of }) => ({
    ...of,
    needs: own,
    domains: byFrequency(all),
    rate: own.reduce((sum, need) => sum + (need.planned.rate ?? 0), 0),
    bytes: own.reduce((sum, need) => sum + (bytesOf(need) ?? usual), 0),
    owners: new Set(own.flatMap((need) => need.planned.owner ?? [])),
  }));
}

/**
 * Finds the sets of subjects that must share a stream: subjects with the same `order` field, and subjects that overlap,
 * because only one stream can capture a message.
 */
function together(needs: readonly Need[]): number[][] {
  const leader = needs.map((_, at) => at);
  const find = (at: number): number => {
    let root = at;
    while (leader[root] !== root) root = leader[root] ?? root;
    leader[at] = root;
    return root;
  };
  const join = (a: number, b: number): void => {
    const [first, second] = [find(a), find(b)].toSorted((left, two) => left - two) as [number, number];
    leader[second] = first;
  };
  const orders = new Map<string, number>();
  const index = new PatternIndex<number>();
  for (const [at, { planned, patterns }] of needs.entries()) {
    const first = planned.order === undefined ? undefined : orders.get(formatOrder(planned.order));
    if (first !== undefined) join(first, at);
    else if (planned.order !== undefined) orders.set(formatOrder(planned.order), at);
    for (const pattern of patterns) {
      for (const other of index.colliding(pattern)) join(other, at);
      index.add(pattern, at);
    }
  }
  const sets = (): number[][] => {
    const found = new Map<number, number[]>();
    for (const at of needs.keys()) {
      const members = found.get(find(at));
      if (members === undefined) found.set(find(at), [at]);
      else members.push(at);
    }
    return [...found.values()];
  };
  for (;;) {
    const now = sets();
    // Overlapping patterns in one stream are replaced with a wider pattern. The subjects that the wider pattern matches
    // must therefore join the set too.
    for (const members of now) {
      const own = members.flatMap((at) => needs[at]?.patterns ?? []);
      if (own.length < 2) continue;
      const before = new Set(own);
      for (const pattern of withoutOverlap(own)) {
        if (!before.has(pattern)) for (const other of index.colliding(pattern)) join(members[0] ?? other, other);
      }
    }
    if (sets().length === now.length) return now;
  }
}

/** Strips the braces from the value of a subject's `order` field, because `{orderId}` and `orderId` mean the same. */
export function formatOrder(order: string): string {
  return order.replace(/^\{(.+)\}$/, '$1');
}

/**
 * Returns the retention, age limit and replicas for subjects that share a stream. A mix of `queue` and `interest`
 * becomes `interest`; any other mix becomes a `log` with the longest of their age limits.
 */
function sharedNeeds(needs: readonly Need[]): Pick<Group, 'retention' | 'maxAge' | 'replicas'> {
  const retentionKinds = new Set(needs.map((need) => need.retention));
  const [first = 'log'] = retentionKinds;
  const retentionKind =
    retentionKinds.size === 1
      ? first
      : [...retentionKinds].every((item) => item === 'queue' || item === 'interest')
        ? 'interest'
        : 'log';
  const replicas = needs.some((need) => need.replicas === 3) ? 3 : 1;
  return { retention: retentionKind, maxAge: ageOf(needs, (need) => need.maxAge), replicas };
}

/**
 * Returns the age limit for a `log` stream that stores all these subjects; 0 means no limit. The result is always 0 if
 * one of the subjects must keep its last message.
 */
export function ageOf(needs: readonly Need[], of: (need: Need) => Nanos): Nanos {
  const ages = needs.flatMap((need) =>
    need.retention === 'log' ? [of(need)] : need.planned.keep === 'last' ? [nanos({})] : [],
  );
  return ages.length === 0 ? USUAL_AGE : longest(ages);
}

function longest(ages: readonly Nanos[]): Nanos {
  return ages.includes(nanos({}))
    ? nanos({})
    : ages.reduce((longest, age) => (age > longest ? age : longest), nanos({}));
}

function merged(a: Group, b: Group): Group {
  return {
    ...a,
    needs: [...a.needs, ...b.needs],
    domains: domainsByCount(a, b),
    maxAge: longest([a.maxAge, b.maxAge]),
    rate: a.rate + b.rate,
    bytes: a.bytes + b.bytes,
    owners: new Set([...a.owners, ...b.owners]),
  };
}

function domainsByCount(a: Group, b: Group): string[] {
  const [more, less] = a.needs.length >= b.needs.length ? [a, b] : [b, a];
  return [...new Set([...more.domains, ...less.domains])];
}

/** Repeatedly merges the pair of groups with the lowest cost. A cost of `Infinity` forbids merging a pair. */
function mergedWhile(
  groups: readonly Group[],
  goesOn: (count: number) => boolean,
  cost: (a: Group, b: Group) => number,
): Group[] {
  let now = fewer(groups);
  const known = new Map<Group, Map<Group, number>>();
  const costOf = (a: Group, b: Group): number => {
    const row = known.get(a) ?? new Map<Group, number>();
    known.set(a, row);
    const value = row.get(b) ?? (fit(a, b) ? cost(a, b) : Infinity);
    row.set(b, value);
    return value;
  };
  while (goesOn(now.length)) {
    let best: [number, number] | null = null;
    let min = Infinity;
    for (const [i, a] of now.entries()) {
      for (let j = i + 1; j < now.length; j += 1) {
        const value = costOf(a, now[j] as Group);
        if (value < min) [best, min] = [[i, j], value];
      }
    }
    if (best === null) break;
    const [i, j] = best;
    const both = merged(now[i] as Group, now[j] as Group);
    now = now.flatMap((group, at) => (at === i ? [both] : at === j ? [] : [group]));
  }
  return now;
}

function fit(a: Group, b: Group): boolean {
  const keepsTime = (group: Group): boolean =>
    group.maxAge === longest([a.maxAge, b.maxAge]) || group.needs.every((need) => need.planned.keep === undefined);
  const isAlike = a.retention === b.retention && a.replicas === b.replicas && a.rate + b.rate <= MAX_PER_SECOND;
  // Do not merge `log` groups if that changes a declared age limit, even if the merge costs little: the limit can be a
  // promise to delete the data.
  return isAlike && (a.retention !== 'log' || (keepsTime(a) && keepsTime(b)));
}

/**
 * Merges neighbouring groups with the same needs, to reduce the number of groups in designs with hundreds of domains.
 */
function fewer(groups: readonly Group[]): Group[] {
  let now = [...groups];
  while (now.length > MAX_COMPARED) {
    const before = now.length;
    const open = new Map<string, Group>();
    const done: Group[] = [];
    for (const group of now.toSorted((a, b) => ((a.domains[0] ?? '') < (b.domains[0] ?? '') ? -1 : 1))) {
      const key = [group.retention, group.maxAge, group.replicas].join(' ');
      const beside = open.get(key);
      if (beside === undefined) open.set(key, group);
      else {
        done.push(...(fit(beside, group) ? [merged(beside, group)] : [beside, group]));
        open.delete(key);
      }
    }
    now = [...done, ...open.values()];
    if (now.length === before) break;
  }
  return now;
}

const SAME_OWNER = 0.3;

/**
 * Scores how unrelated two groups are. From lowest to highest score: same domain (0), same owners, same branch, nothing
 * in common.
 */
function distance(a: Group, b: Group): number {
  if (a.domains[0] === b.domains[0]) return 0;
  const hasOwner =
    a.owners.size > 0 && a.owners.size === b.owners.size && [...b.owners].every((owner) => a.owners.has(owner));
  return hasOwner ? SAME_OWNER : isBeside(a, b) ? 0.4 : 0.6;
}

/** Whether both groups belong to the same branch, such as `fleet.engine` and `fleet.brakes`. */
function isBeside(a: Group, b: Group): boolean {
  const parentOf = (group: Group): string => (group.domains[0] ?? '').split('.').slice(0, -1).join('.');
  return parentOf(a) !== '' && parentOf(a) === parentOf(b);
}

function byFrequency(words: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const word of words) counts.set(word, (counts.get(word) ?? 0) + 1);
  return [...counts].toSorted((a, b) => b[1] - a[1]).map(([word]) => word);
}
