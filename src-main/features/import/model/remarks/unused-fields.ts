import { formatCountOf } from '#domain/text/count.ts';
import { shapeOf, type Shape } from '../values/shape.ts';
import { formatLines } from './format-lines.ts';
import { leftOut, type Remark } from './remark.ts';

/** Maps the path of each field that an import ignores to the first line that has it; `null` if that is not known. */
export type FieldLines = Map<string, number | null>;

/** One place of an ignored field. */
export type FieldPlace = readonly [path: string, line: number | null];

/** Returns the line of a key in a map of the parsed file. */
export type LineOf = (holder: unknown, key: string) => number | null;

const MAX_NAMED = 25;
/** The number of different fields that get a remark with their line. Further ones are only counted. */
const MAX_PLACED = 1_000;
const INTRODUCTION = 'Jetlab left out these fields: ';
const OTHER_LINES = / \(also lines? [^)]*\)/g;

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
): FieldPlace[] {
  const known = shapeOf(used);
  const others = [...found];
  for (const document of documents)
    collect(document, known, '', (path, holder, key) => others.push([path, lineOf(holder, key)]));
  return others;
}

/**
 * Returns remarks that name the ignored fields, up to a limit. Fields on adjacent lines share one remark, which has the
 * first of these lines. A field that occurs again is named once, with its other lines.
 */
export function fieldRemarks(fields: Iterable<FieldPlace>): Remark[] {
  const all = Array.from(
    Map.groupBy(fields, ([path]) => path),
    ([path, places]): FieldPlace => {
      const [first = null, ...later] = new Set(places.flatMap(([, line]) => line ?? []));
      return [later.length === 0 ? path : `${path} (also ${formatLines(new Set(later))})`, first];
    },
  );
  const runs: { line: number | null; paths: string[] }[] = [];
  for (const [at, [path, line]] of all.slice(0, MAX_PLACED).entries()) {
    const before = all[at - 1]?.[1];
    const isFull = runs.at(-1)?.paths.length === MAX_NAMED;
    if (isFull || (line !== before && (line ?? 0) - 1 !== before)) runs.push({ line, paths: [] });
    runs.at(-1)?.paths.push(path);
  }
  return [
    ...runs.map(({ line, paths }) => leftOut(`${INTRODUCTION}${paths.join(', ')}.`, line)),
    ...(all.length > MAX_PLACED ? [leftOut(`${INTRODUCTION}${formatCountOf(all.length - MAX_PLACED, 'other')}.`)] : []),
  ];
}

/**
 * Returns one remark that lists names, at the first of its lines; none if there are no places. If there are
 * several lines, each name is followed by its own.
 */
export function listRemark(introduction: string, places: readonly FieldPlace[], remarkOf = leftOut): Remark[] {
  if (places.length === 0) return [];
  const linesOf = (some: readonly FieldPlace[]) => new Set(some.flatMap(([, line]) => line ?? []));
  const [first = null, ...later] = [...linesOf(places)].toSorted((a, b) => a - b);
  const names = [...Map.groupBy(places, ([name]) => name)].map(([name, own]) =>
    later.length === 0 || linesOf(own).size === 0 ? name : `${name} (${formatLines(linesOf(own))})`,
  );
  const more = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : '';
  return [remarkOf(`${introduction} ${names.slice(0, MAX_NAMED).join(', ')}${more}.`, first)];
}

/** Whether a remark was created by `fieldRemarks`. */
export function isAboutFields({ text }: Pick<Remark, 'text'>): boolean {
  return text.startsWith(INTRODUCTION);
}

/** Merges all remarks about ignored fields into one, at the position of the first. For output without line numbers. */
export function withFieldsJoined(remarks: readonly Remark[]): Remark[] {
  const about = remarks.filter(isAboutFields);
  const names = new Set(about.map(({ text }) => text.slice(INTRODUCTION.length, -1).replaceAll(OTHER_LINES, '')));
  const joined = leftOut(`${INTRODUCTION}${[...names].join(', ')}.`);
  return remarks.flatMap((remark) => (remark === about[0] ? joined : isAboutFields(remark) ? [] : remark));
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
