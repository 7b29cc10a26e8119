import { passes, type Judgement } from './check.ts';

/**
 * Reads monitoring thresholds from the metadata of a stream or a consumer. Their names and meaning are those of the
 * `nats` tools (`jsm.go`, monitor). Values are strings, and zero turns a threshold off.
 */
const PREFIX = 'io.nats.monitor.';

type Kind = 'bool' | 'uint' | 'int' | 'duration';

const KEYS = {
  stream: {
    enabled: 'bool',
    'lag-critical': 'uint',
    'seen-critical': 'duration',
    'min-sources': 'int',
    'max-sources': 'int',
    'peer-expect': 'int',
    'peer-lag-critical': 'uint',
    'peer-seen-critical': 'duration',
    'msgs-warn': 'uint',
    'msgs-critical': 'uint',
    'subjects-warn': 'int',
    'subjects-critical': 'int',
  },
  consumer: {
    enabled: 'bool',
    'outstanding-ack-critical': 'int',
    'waiting-critical': 'int',
    'unprocessed-critical': 'int',
    'last-delivery-critical': 'duration',
    'last-ack-critical': 'duration',
    'redelivery-critical': 'int',
    pinned: 'bool',
  },
} as const satisfies Record<string, Record<string, Kind>>;

export type Owner = keyof typeof KEYS;
type Key<O extends Owner> = keyof (typeof KEYS)[O] & string;
interface Config {
  metadata?: Record<string, string> | null | undefined;
}

/**
 * Reads a threshold from the asset's metadata: a duration in milliseconds, or 1 for `true`. Returns 0 if it is missing,
 * invalid or turned off.
 */
export function ownLimit<O extends Owner>(owner: O, { metadata }: Config, key: Key<O>): number {
  if (metadata?.[`${PREFIX}enabled`] === undefined || !read('bool', metadata[`${PREFIX}enabled`] ?? '')) return 0;
  return read((KEYS[owner] as Record<string, Kind>)[key] ?? 'int', metadata[PREFIX + key] ?? '0') ?? 0;
}

/** Reports monitoring keys whose value the `nats` tools cannot parse, and keys that have no effect. */
export function keyTrouble(owner: Owner, name: string, { metadata }: Config): Judgement {
  const kinds: Record<string, Kind> = KEYS[owner];
  const own = Object.entries(metadata ?? {}).filter(([key]) => key.startsWith(PREFIX));
  const wrong = own.filter(([key, value]) => {
    const kind = kinds[key.slice(PREFIX.length)];
    return kind !== undefined && read(kind, value) === null;
  });
  if (wrong.length > 0) {
    return {
      cause: `${name} has a threshold that no tool can read: ${wrong.map(([key]) => key).join(', ')}.`,
      evidence: Object.fromEntries(wrong.map(([key, value]) => [key, JSON.stringify(value)])),
      effect: 'The nats tools fail on it, and compare none of its thresholds.',
      ways: ['Write a number such as 100, a duration such as 5m, or true'],
    };
  }
  const isOff = own.length > 0 && !metadata?.[`${PREFIX}enabled`];
  return isOff
    ? {
        severity: 'info',
        cause: `${name} has own thresholds, but ${PREFIX}enabled is not set.`,
        evidence: Object.fromEntries(own),
        effect: 'An audit does not compare them.',
        ways: [`Set ${PREFIX}enabled to true`],
      }
    : passes({ [`${PREFIX}* keys`]: own.length });
}

/** The values that Go's `strconv.ParseBool` accepts. */
const BOOLS = new Map([
  ...['1', 't', 'T', 'TRUE', 'true', 'True'].map((text) => [text, 1] as const),
  ...['0', 'f', 'F', 'FALSE', 'false', 'False'].map((text) => [text, 0] as const),
]);
const HOUR_MS = 3_600_000;
const UNITS: Record<string, number> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: HOUR_MS,
  d: 24 * HOUR_MS,
  D: 24 * HOUR_MS,
  w: 168 * HOUR_MS,
  W: 168 * HOUR_MS,
  M: 720 * HOUR_MS,
  y: 8_760 * HOUR_MS,
  Y: 8_760 * HOUR_MS,
};

/** Parses a threshold; `null` if the `nats` tools would refuse the text. */
function read(kind: Kind, text: string): number | null {
  if (kind === 'bool') return BOOLS.get(text) ?? null;
  if (kind !== 'duration') return (kind === 'int' ? /^[+-]?\d+$/ : /^\d+$/).test(text) ? Number(text) : null;
  if (text === '0') return 0;
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)([a-zµA-Z]+)/g)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== text) return null;
  const sum = parts.reduce((all, [, amount, unit = '']) => all + Number(amount) * (UNITS[unit] ?? NaN), 0);
  return Number.isNaN(sum) ? null : sum;
}

interface Comparison {
  key: string;
  value: string | number;
  limit: string | number;
  /** Whether the metadata has this threshold. */
  isSet: boolean;
  isHit: boolean;
  severity?: 'warning' | 'critical';
}

/**
 * Compares an asset with the thresholds in its own metadata. Returns one problem that lists all exceeded thresholds, or
 * a pass if none is exceeded.
 */
export function ownTrouble(name: string, all: readonly Comparison[]): Judgement {
  const hit = all.filter(({ isSet, isHit }) => isSet && isHit);
  const [first] = hit.toSorted((a, b) => (a.severity ?? '').localeCompare(b.severity ?? ''));
  const compared = all
    .filter(({ isSet }) => isSet)
    .map(({ key, value, limit }) => [key, `${limit}, now ${value}`] as const);
  if (first === undefined) return passes({ Thresholds: compared.length, ...Object.fromEntries(compared) });
  const words = hit.map(({ key, value, limit }) => `${key} is ${limit}, now ${value}`).join('; ');
  return {
    severity: hit.every(({ severity }) => severity === 'warning') ? 'warning' : 'critical',
    cause: `${name} is over its own threshold: ${words}.`,
    evidence: Object.fromEntries(hit.map(({ key, value, limit }) => [PREFIX + key, `${limit}, now ${value}`])),
    effect: 'Its owner has set this threshold in its metadata.',
    ways: ['Find out what has changed', 'Change the threshold if it no longer fits'],
  };
}
