import type { ConfigField } from '#basics/nats/config-field.ts';

/**
 * A stream or consumer configuration, with the field names of the JetStream API. An absent field has the server's
 * default.
 */
export type Config = Readonly<Record<string, unknown>>;
export type AnyField = ConfigField<string, string>;

/** Returns a copy of the configuration with one field set. A value of `undefined` removes the field. */
export function withField(config: Config, name: string, value: unknown): Config {
  const { [name]: _old, ...rest } = config;
  return value === undefined ? rest : { ...config, [name]: value };
}

/**
 * Returns a field's effective value. An absent field has the server's default. In a field where both 0 and -1 mean "no
 * limit", 0 becomes -1.
 */
export function effective(field: AnyField, config: Config): unknown {
  const value = own(config, field.name);
  if (value === undefined || value === null || value === '') return field.default ?? null;
  // The server returns `{}` for an object field that is not set, so treat an empty object as absent.
  if (typeof value === 'object' && Object.keys(value).length === 0) return field.default ?? null;
  if (field.unlimited === -1 && value === 0) return -1;
  return value;
}

/** Whether a field has different values in two configurations. */
export function differs(field: AnyField, config: Config, from: Config): boolean {
  return !sameValue(effective(field, config), effective(field, from));
}

/** Whether a field differs from the server's default. */
export function isChanged(field: AnyField, config: Config): boolean {
  return differs(field, config, {});
}

/**
 * Returns the names of the fields that differ between two configurations, including fields that Jetlab does not know.
 */
export function changedNames(fields: readonly AnyField[], before: Config, after: Config): Set<string> {
  const known = new Map(fields.map((field) => [field.name, field]));
  const names = new Set([...Object.keys(before), ...Object.keys(after)]);
  return new Set(
    [...names].filter((name) => {
      const field = known.get(name);
      return field ? differs(field, after, before) : !sameValue(own(before, name), own(after, name));
    }),
  );
}

/** Puts the edits of a draft on top of a newer configuration, and names the fields that both have changed differently. */
export function rebased({ base, config }: { base: Config; config: Config }, now: Config) {
  const edited = [...changedNames([], base, config)];
  return {
    config: edited.reduce((all, name) => withField(all, name, own(config, name)), now),
    clashes: edited.filter((name) => ![base, config].some((one) => sameValue(own(one, name), own(now, name)))),
  };
}

/**
 * Returns the names of fields that Jetlab does not know, such as those of newer servers. The form keeps them unchanged.
 */
export function unknownNames(fields: readonly AnyField[], config: Config): string[] {
  const known = new Set(fields.map((field) => field.name));
  return Object.keys(config).filter((name) => !known.has(name) && config[name] !== undefined);
}

/** Reads an own property of the configuration, never one of its prototype, because field names are untrusted. */
export function own(config: Config, name: string): unknown {
  return Object.hasOwn(config, name) ? config[name] : undefined;
}

/** Compares two JSON values deeply, ignoring the order of object keys. */
export function sameValue(a: unknown, b: unknown): boolean {
  return Object.is(a, b) || canonical(a) === canonical(b);
}

function canonical(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) =>
    typeof part === 'object' && part !== null && !Array.isArray(part)
      ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1)))
      : part,
  );
}
