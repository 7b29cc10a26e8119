import { parseDuration, writeDuration, type Nanos } from '#domain/text/duration.ts';

/*
 * Earlier versions took the comma in `0,100m` for a thousands separator: 100 minutes. It is a decimal separator now:
 * 6 seconds. The format has the same version for both, so a design keeps such a text until its author replaces it.
 */

/** The key that holds the ambiguous durations of a stream or consumer. */
export const AMBIGUOUS_KEY = '#ambiguous';

/** A duration whose text had another value in an earlier version of Jetlab. */
export interface AmbiguousDuration {
  /** The path in its stream or consumer, such as `['environments', 'prod', 'max_age']`. */
  path: (string | number)[];
  written: string;
  value: Nanos;
  former: Nanos;
}

const ZERO_BEFORE_COMMA = /(?<![\d.,_])(0\d{0,2}),(\d{3})(?!\d)/g;

/** Returns both values of a text; `null` if it has only one, or is no duration. */
export function readAmbiguous(written: string): Omit<AmbiguousDuration, 'path'> | null {
  if (!written.includes(',')) return null;
  try {
    const [value, former] = [parseDuration(written), parseDuration(written.replaceAll(ZERO_BEFORE_COMMA, '$1$2'))];
    return value === former ? null : { written, value, former };
  } catch {
    return null;
  }
}

/** The ambiguous durations that a stream or consumer had in its file. */
export function ambiguousIn(item: object): readonly AmbiguousDuration[] {
  return Reflect.get(item, AMBIGUOUS_KEY) ?? [];
}

/** Names both values, and how to write each. */
export function describeAmbiguous({ written, value, former }: AmbiguousDuration): string {
  const [now, before] = [writeDuration(value), writeDuration(former)];
  return `${written} is ${now}, but an earlier Jetlab read it as ${before}. Write ${now} or ${before}`;
}

/** Finds the ambiguous duration by whose new value alone a planned field differs from the live one. */
export function findReinterpreted(
  item: object,
  { field, plan, live }: { field: string; plan: unknown; live: unknown },
): AmbiguousDuration | undefined {
  return ambiguousIn(item).find(({ path, value, former }) => {
    const [own, ...inner] = path[0] === 'environments' ? path.slice(2) : path;
    return own === field && valueAt(plan, inner) === value && valueAt(live, inner) === former;
  });
}

/** Puts the ambiguous texts back into the printed fields of an item, unless their values were edited since. */
export function withAmbiguousTexts(item: object, printed: Record<string, unknown>): Record<string, unknown> {
  const unedited = ambiguousIn(item).filter(({ path, value }) => valueAt(item, path) === value);
  if (unedited.length === 0) return printed;
  const copy = structuredClone(printed);
  for (const { path, written } of unedited)
    Reflect.set(Object(valueAt(copy, path.slice(0, -1))), String(path.at(-1)), written);
  return copy;
}

function valueAt(value: unknown, path: readonly PropertyKey[]): unknown {
  return path.reduce((holder, key) => Object(holder)[key], value);
}
