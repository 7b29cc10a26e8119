import { nanos, writeDuration, type Nanos } from '#basics/text/duration.ts';
import type { Group } from './groups.ts';
import type { RetentionKind } from './needs.ts';

const YEAR = nanos({ days: 365 });

/** The generic name, for each retention kind, of a stream that stores the subjects of many domains. */
const ALL: Record<RetentionKind, string> = { log: 'EVENTS', last: 'STATES', queue: 'JOBS', interest: 'TASKS' };

/** A name for each group, from its domains or its owner: `ORDERS`, `ORDERS_JOBS`, `BILLING`, `EVENTS`. */
export function namesOf(groups: readonly Group[], taken: ReadonlySet<string>): string[] {
  const short = shortNames(groups.flatMap((group) => group.domains));
  const bases = groups.map((group) => baseOf(group, short));
  const used = new Set(taken);
  return groups.map((group, at) => {
    const base = bases[at] ?? ALL[group.retention];
    const isAlone = (other: Group, i: number): boolean =>
      other === group || bases[i] !== base || other.retention !== group.retention;
    const ending =
      group.retention !== 'log'
        ? base === ALL[group.retention]
          ? ''
          : `_${ALL[group.retention]}`
        : groups.every(isAlone)
          ? ''
          : `_${group.maxAge === 0 ? 'FOREVER' : formatAge(group.maxAge)}`;
    let name = base + ending;
    for (let n = 2; used.has(name); n += 1) name = `${base}${ending}_${n}`;
    used.add(name);
    return name;
  });
}

/** Formats an age limit for use in a stream name, such as `7Y` or `30D`. */
export function formatAge(age: Nanos): string {
  const years = age / YEAR;
  return Number.isInteger(years) ? `${years}Y` : writeDuration(age).toUpperCase();
}

function baseOf({ domains, needs, retention }: Group, short: ReadonlyMap<string, string>): string {
  const names = domains.map((domain) => short.get(domain) ?? domain);
  if (names.length <= 2) return names.map(upper).join('_') || ALL[retention];
  const parent = commonParent(domains);
  if (parent !== '') return upper(short.get(parent) ?? parent);
  const owners = new Set(needs.map((need) => need.planned.owner));
  const [owner] = owners;
  return owners.size === 1 && owner !== undefined ? upper(owner) : ALL[retention];
}

/** Maps each domain to a short name: its last token, unless another domain ends with the same token. */
function shortNames(domains: readonly string[]): Map<string, string> {
  const all = [...new Set(domains)];
  const lastOf = (domain: string): string => domain.slice(domain.lastIndexOf('.') + 1);
  return new Map(
    all.map((domain) => {
      const last = lastOf(domain);
      return [domain, all.some((other) => other !== domain && lastOf(other) === last) ? domain : last];
    }),
  );
}

function commonParent(domains: readonly string[]): string {
  const [first = '', ...others] = domains.map((domain) => domain.split('.').slice(0, -1).join('.'));
  return others.every((other) => other === first) ? first : '';
}

function upper(text: string): string {
  return text.replaceAll(/[^A-Za-z0-9]+/g, '_').toUpperCase();
}
