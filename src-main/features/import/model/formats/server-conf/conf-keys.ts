import { confNumber } from '#basics/nats/server-config/conf-number.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import type { LineOf } from '../../remarks/unused-fields.ts';

/** The options that have several names. If a map has more than one of the names, the first listed here is used. */
const SYNONYMS = [
  ['user', 'username'],
  ['permissions', 'permission', 'default_permissions'],
  ['publish', 'pub', 'import'],
  ['subscribe', 'sub', 'export'],
  ['allow_responses', 'publish_allow_responses'],
  ['mappings', 'maps'],
  ['destination', 'dest'],
  ['system_account', 'system'],
];
/** The options that exclude each other, each with the one that goes first. */
const EXCLUDED_BY = { user: 'users', username: 'users', service: 'stream' };
const OTHERS =
  'accounts account authorization users nkey allow deny max expires weight cluster exports imports stream service subject to prefix';
const OPTIONS = new Set([...SYNONYMS.flat(), ...OTHERS.split(' ')]);
/** Matches the options whose keys are names that the user has chosen. */
const OF_NAMES = /^(?:accounts|mappings|maps)$/;
const OF_PERMISSIONS = /^(?:publish|pub|import|subscribe|sub|export)$/;

/**
 * Converts the option names of a parsed nats-server.conf to lower case, in place, because the server ignores their
 * case. Returns a remark for each option that occurs under two names in one map, or that has a value that the server
 * refuses.
 *
 * @param variables the keys that define variables, and so are not options
 */
export function normalizeOptions(root: unknown, variables: ReadonlySet<string>, lineOf: LineOf): Remark[] {
  const remarks: Remark[] = [];
  const seen = new Set<unknown>();
  const walk = (value: unknown, hasNames: boolean): void => {
    if (typeof value !== 'object' || value === null || seen.has(value)) return;
    seen.add(value);
    const map = value as Record<string, unknown>;
    const options = hasNames
      ? []
      : Object.keys(map).filter((key) => OPTIONS.has(key.toLowerCase()) && !variables.has(key));
    for (const key of options.filter((one) => !(one.toLowerCase() in map))) {
      map[key.toLowerCase()] ??= map[key];
      delete map[key];
    }
    if (!hasNames && map !== root) renameAliases(map, variables);
    for (const names of SYNONYMS) {
      const [first, second] = hasNames ? [] : names.filter((name) => name in map && !variables.has(name));
      if (first && second) remarks.push(remark('conf-synonyms', lineOf(map, second), { first, second }));
    }
    if (!hasNames) remarks.push(...oddValues(map, lineOf));
    for (const [key, inner] of Object.entries(map))
      if (!variables.has(key) || OPTIONS.has(key)) walk(inner, !hasNames && OF_NAMES.test(key));
  };
  walk(root, false);
  return remarks;
}

/** Gives the rarer names of permissions their usual ones, so that their users stay restricted. */
function renameAliases(map: Record<string, unknown>, variables: ReadonlySet<string>): void {
  const isUser = ['user', 'username', 'nkey'].some((key) => key in map);
  const [alias, usual] = isUser ? ['authorization', 'permissions'] : ['default_permission', 'default_permissions'];
  if (!(alias in map) || usual in map || variables.has(alias)) return;
  map[usual] = map[alias];
  delete map[alias];
}

function oddValues(map: Record<string, unknown>, lineOf: LineOf): Remark[] {
  const { weight, max, password, users } = map;
  const remarks: Remark[] = [];
  for (const [key, value] of Object.entries({ weight, max })) {
    const written = typeof value === 'string' ? value : JSON.stringify(value);
    if (value !== undefined && confNumber(value) === undefined)
      remarks.push(remark('conf-no-number', lineOf(map, key), { key, written }));
  }
  if ((confNumber(weight) ?? 0) > 100)
    remarks.push(remark('conf-weight', lineOf(map, 'weight'), { weight: String(weight) }));
  for (const [key, list] of Object.entries(map))
    if (OF_PERMISSIONS.test(key) && Array.isArray(list) && list.some((item) => typeof item === 'object'))
      remarks.push(remark('conf-odd-item', lineOf(map, key), { key }));
  for (const [key, first] of Object.entries(EXCLUDED_BY))
    if (key in map && first in map) remarks.push(remark('conf-excluded', lineOf(map, key), { first, key }));
  if (Array.isArray(users) && users.some((user) => !LOGINS.some((key) => hasKey(user, key))))
    remarks.push(remark('conf-no-login', lineOf(map, 'users')));
  if (password !== undefined && !['user', 'username', 'nkey'].some((key) => key in map))
    remarks.push(remark('conf-no-user', lineOf(map, 'password')));
  return remarks;
}

const LOGINS = ['user', 'username', 'nkey', 'password'];

/** Whether a map has a key in any letter case. Any other value has a remark of its own, and passes. */
function hasKey(map: unknown, key: string): boolean {
  return typeof map !== 'object' || Object.keys(map ?? {}).some((own) => own.toLowerCase() === key);
}
