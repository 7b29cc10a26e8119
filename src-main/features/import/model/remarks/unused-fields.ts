import { shapeOf, type Shape } from '../values/shape.ts';
import { listRemark, remark, type NamedLine, type Remark } from './remark.ts';

/** Maps the path of each field that an import ignores to the first line that has it; `null` if that is not known. */
export type FieldLines = Map<string, number | null>;

/** Returns the line of a key in a map of the parsed file. */
export type LineOf = (holder: unknown, key: string) => number | null;

const MAX_NAMED = 25;
/** The number of different fields that get a remark with their line. Further ones are only counted. */
const MAX_PLACED = 1_000;

/**
 * Returns remarks about the fields of a file that its importer ignores.
 *
 * @param used paths of the fields that it reads, as `shapeOf` takes them
 * @param found further unused fields that the importer has found itself
 */
export function unusedFields(
  documents: readonly unknown[],
  used: readonly string[],
  lineOf: LineOf,
  found: FieldLines = new Map(),
): Remark[] {
  return fieldRemarks(unusedFieldLines(documents, used, lineOf, found));
}

/** Like `unusedFields`, but returns each place of the fields. */
export function unusedFieldLines(
  documents: readonly unknown[],
  used: readonly string[],
  lineOf: LineOf,
  found: FieldLines = new Map(),
): NamedLine[] {
  const known = shapeOf(used);
  const others = [...found];
  for (const document of documents)
    collect(document, known, '', (path, holder, key) => others.push([path, lineOf(holder, key)]));
  return others;
}

/**
 * Returns remarks that name the ignored fields, up to a limit. Fields on adjacent lines share one remark, which has the
 * first of these lines. A field that occurs again is named once, with all its lines.
 */
export function fieldRemarks(fields: Iterable<NamedLine>): Remark[] {
  const all = [...Map.groupBy(fields, ([path]) => path).values()];
  const firstLineOf = (places: readonly NamedLine[] = []) => places.find(([, line]) => line !== null)?.[1] ?? null;
  const runs: NamedLine[][][] = [];
  for (const [at, places] of all.slice(0, MAX_PLACED).entries()) {
    const [line, before] = [firstLineOf(places), firstLineOf(all[at - 1])];
    const isNext = at > 0 && (line === before || (line ?? 0) - 1 === before);
    if (!isNext || runs.at(-1)?.length === MAX_NAMED) runs.push([]);
    runs.at(-1)?.push(places);
  }
  const more = all.length - MAX_PLACED;
  return [
    ...runs.flatMap((run) => listRemark('unused-fields', run.flat())),
    ...(more > 0 ? [remark('more-unused-fields', null, { count: more })] : []),
  ];
}

function collect(
  value: unknown,
  known: Shape,
  path: string,
  onUnused: (path: string, holder: object, key: string) => void,
): void {
  if (known.isWhole || value === null || typeof value !== 'object') return;
  if (Array.isArray(value)) {
    for (const item of value) collect(item, known, path, onUnused);
    return;
  }
  for (const [key, inner] of Object.entries(value)) {
    const own = known.inner.get(key);
    const next = own ?? known.inner.get('*');
    // If the key is a user-chosen name, such as a channel's id, write `*` for it in the path. One remark then covers
    // the same field under all such names.
    const fieldPath = `${path}${own === undefined && next !== undefined ? '*' : key}`;
    if (next === undefined) onUnused(fieldPath, value, key);
    else collect(inner, next, `${fieldPath}.`, onUnused);
  }
}
