/** The headers of a message, each with its value, or with the list of its values if it is repeated. */
export type HeaderValues = Record<string, string | string[]>;

/** Groups the headers of a message by their names. */
export function headerValues(pairs: readonly (readonly [name: string, value: string])[]): HeaderValues {
  return Object.fromEntries(
    Array.from(
      Map.groupBy(pairs, ([name]) => name),
      ([name, all]) => [name, oneOrAll(all.map(([, value]) => value))],
    ),
  );
}

/** The only value of a header, or else the list of its values. */
export function oneOrAll(values: string[]): string | string[] {
  return values.length === 1 ? (values[0] ?? '') : values;
}
