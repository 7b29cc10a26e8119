/** An object of a schema file. */
export type Part = Record<string, unknown>;

/** A subschema, and the URI of the file that contains it. */
export interface Placed {
  part: Part;
  uri: string;
}

/** Returns the subschema that a `$ref` in the file `from` names; none if it leads nowhere. */
export function referred(ref: string, from: string, files: Record<string, unknown>): Placed[] {
  const url = URL.parse(ref, from);
  if (url === null) return [];
  const [uri = ''] = url.href.split('#');
  const steps = new URLSearchParams(`at=${url.hash.replaceAll('+', '%2B').replaceAll('&', '%26')}`).get('at') ?? '';
  const part = steps
    .split('/')
    .slice(1)
    .reduce((above, step) => partOf(above)[step.replaceAll('~1', '/').replaceAll('~0', '~')], files[uri]);
  return part === undefined ? [] : [{ part: partOf(part), uri }];
}

/** Returns a value as an object with keywords; an empty one if it is no object. */
export function partOf(value: unknown): Part {
  return typeof value === 'object' && value !== null ? (value as Part) : {};
}

/** Escapes a name for a JSON pointer. */
export function pointerStep(name: string): string {
  return name.replaceAll('~', '~0').replaceAll('/', '~1');
}
