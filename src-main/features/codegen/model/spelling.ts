/* Helpers that the code generators use to write names, strings and numbers. */

/** Converts a wire name to PascalCase: `max_age` becomes `MaxAge`. */
export function pascal(name: string): string {
  return name.replaceAll(/(?:^|_)([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/** Converts a wire name to camelCase: `max_age` becomes `maxAge`. */
export function camel(name: string): string {
  return name.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}

/**
 * Returns the name that client libraries usually give to the enum type of a field, and the enum value with its words
 * separated (`workqueue` becomes `work_queue`).
 */
export function choiceOf(field: string, value: string): [type: string, word: string] {
  const types: Record<string, string> = {
    retention: 'RetentionPolicy',
    discard: 'DiscardPolicy',
    storage: 'StorageType',
  };
  return [types[field] ?? pascal(field), value === 'workqueue' ? 'work_queue' : value];
}

/**
 * Returns a function that turns any name into an identifier that is unique within one file. A duplicate gets a number.
 *
 * @param plain replaces characters that are not allowed
 */
export function uniqueNames(plain: (text: string) => string, dash: string): (text: string) => string {
  const taken = new Set<string>();
  const ends = new RegExp(`^${dash}+|${dash}+$`, 'g');
  return (text) => {
    const base = plain(text).replaceAll(ends, '').slice(0, 200) || 'x';
    let name = base;
    for (let n = 2; taken.has(name); n += 1) name = `${base}${dash}${n}`;
    taken.add(name);
    return name;
  };
}

/**
 * Formats a value as JSON. Also escapes the Unicode characters that end a line or change the direction of text, because
 * names and descriptions can be untrusted.
 */
export function jsonText(value: unknown, indent = 0): string {
  return JSON.stringify(value, null, indent).replaceAll(
    /[\u007f-\u009f\u200e\u200f\u2028-\u202e\u2066-\u2069\ufeff]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

/** Like `jsonText`, but in single quotes, for TypeScript. */
export function singleQuoted(text: string): string {
  return `'${jsonText(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
}

/** Formats nanoseconds as seconds, such as `7.5`: exact, and without an exponent. */
export function seconds(nanos: number): string {
  const whole = BigInt(Math.trunc(nanos));
  const rest = (whole % 1_000_000_000n).toString().padStart(9, '0').replace(/0+$/, '');
  return `${whole / 1_000_000_000n}${rest === '' ? '' : `.${rest}`}`;
}

/**
 * Extracts the number from a `sample_freq` such as "50%" or "50". Returns `null` above 100, which the server accepts
 * but other tools do not.
 */
export function percent(value: string): string | null {
  const digits = value.replace('%', '');
  return /^\d+$/.test(digits) && Number(digits) <= 100 ? digits : null;
}

/**
 * Formats a size for the `nats` CLI, with a unit that makes the number fit into 32 bits. Returns `null` if no unit
 * does.
 */
export function natsBytes(value: number): string | null {
  const unit = [30, 20, 10, 0].find((power) => value % 2 ** power === 0) ?? 0;
  const amount = value / 2 ** unit;
  return amount > 0 && amount < 2 ** 31 ? `${amount}${{ 30: 'GiB', 20: 'MiB', 10: 'KiB' }[unit] ?? ''}` : null;
}
