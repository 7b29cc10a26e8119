/**
 * The type of a configuration field's value, which decides how the value is parsed, shown and edited. In the JetStream
 * API, durations are whole nanoseconds.
 */
export type FieldUnit =
  | 'text'
  | 'subject'
  | 'subjects'
  | 'texts'
  | 'choice'
  | 'switch'
  | 'count'
  | 'bytes'
  | 'nanos'
  | 'nanos-list'
  | 'sequence'
  | 'time'
  | 'bits-per-second'
  | 'metadata'
  | 'object'
  | 'objects';

/** Describes one field of a stream or consumer configuration. `name` is its name in the JetStream API. */
export interface ConfigField<Name extends string, Group extends string> {
  name: Name;
  /** The label of the field in the form. */
  label: string;
  /** The section of the form in which the field appears. */
  group: Group;
  unit: FieldUnit;
  /** The server's default value; `null` if there is none. */
  default: unknown;
  /** The first release with this field: `2.10.0`. Older servers ignore it or refuse the request (10025). */
  since: string;
  /** Whether an update can change the field. `only` describes which changes the server allows. */
  editable: 'yes' | 'no' | { only: string };
  /** What the field does, in a sentence or two. */
  doc: string;
  /** For a `choice`: the values and their meaning. */
  choices?: readonly { value: string; doc: string; since?: string }[];
  /** The value that means no limit in this field: -1 or 0. */
  unlimited?: number;
}

/**
 * The properties in the definition of a config field, apart from its name, label, unit and group. `default`, `since`,
 * `editable` and the keys in `Common` are optional, because most fields have the same values for them.
 */
export type FieldFacts<F extends ConfigField<string, string>, Common extends keyof F = never> = Omit<
  F,
  'name' | 'label' | 'unit' | 'group' | 'default' | 'since' | 'editable' | Common
> &
  Partial<Pick<F, 'default' | 'since' | 'editable' | Common>>;

/**
 * Returns the properties that a config field has unless its definition says otherwise: it has existed since the first
 * release of JetStream, an update can change it, and its default is `false` for a boolean and `null` otherwise.
 */
export function commonFacts(unit: FieldUnit) {
  return { default: unit === 'switch' ? false : null, since: '2.2.0', editable: 'yes' as const };
}

/**
 * Compares two releases, `2.10.27` or `2.15.1-beta`. Returns -1, 0 or 1 if `a` is older than, equal to or newer than
 * `b`.
 */
export function compareVersions(a: string, b: string): number {
  const [left, right] = [a, b].map((text) => (/^v?(\d+)\.(\d+)(?:\.(\d+))?/.exec(text) ?? []).slice(1).map(Number));
  for (let i = 0; i < 3; i += 1) {
    const step = (left?.[i] || 0) - (right?.[i] || 0);
    if (step !== 0) return Math.sign(step);
  }
  return 0;
}

/**
 * Whether a server of this version supports a field or a choice. An unknown version (`null`) is assumed to support
 * everything.
 */
export function isKnownTo(version: string | null, { since }: { since?: string }): boolean {
  return version === null || since === undefined || compareVersions(version, since) >= 0;
}
