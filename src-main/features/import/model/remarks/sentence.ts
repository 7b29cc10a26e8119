import { formatFew } from '#basics/text/count.ts';
import { CATALOGUE } from './catalogue.ts';
import type { Fact, Place, Reason, Remark } from './remark.ts';
import type { Wording } from './wording.ts';

const MAX_NAMED = 25;

/** Matches the name of a field that sets a limit, or lists streams, consumers or buckets. */
const GRAVE_FIELD = /(?:\b|_)(?:max[_.A-Z-]|ttl\b)|[lL]imit|[qQ]uota|(?:[sS]tream|[cC]onsumer|[bB]ucket)s\b/;

/** The entry of a reason in the catalogue. An unknown field is no minor matter if its name says that it is grave. */
export function wordingOf({ code, about, places = [] }: Reason & Partial<Remark>): Wording {
  const wording: Wording = CATALOGUE[code];
  const names = [...places.map(({ name }) => name), about['key'], about['keys'], about['names'], about['field']];
  return wording.gravity === 'ignored' && GRAVE_FIELD.test(names.join()) ? { ...wording, gravity: 'limit' } : wording;
}

/**
 * Words a reason or a remark. Its own place is not a part of the sentence, but its further places are.
 *
 * @param options.maxNamed how many names of a list it shows
 */
export function sentenceOf(given: Reason | Remark, { maxNamed: max = MAX_NAMED } = {}): string {
  const { text } = wordingOf(given);
  const { places = [], part = '' } = given as Partial<Remark>;
  const sentence = text.replaceAll(/\{(\w+)\}/g, (_, field: string) =>
    field === 'places' ? formatNamed(places, part, max) : formatFact(given.about[field] ?? '', max),
  );
  const others = text.includes('{places}') ? '' : formatPlaces(places.slice(1), part);
  return others === '' ? sentence : `${sentence.slice(0, -1)} (also ${others}).`;
}

/**
 * Words the reasons of an entry.
 *
 * @param introduction what stands before the settings that the entry lacks
 */
export function formatWhy(why: readonly Reason[], introduction = 'Left out: '): string {
  const phrases = why.filter((one) => wordingOf(one).isPhrase).map((one) => sentenceOf(one));
  const sentences = why.filter((one) => !wordingOf(one).isPhrase).map((one) => sentenceOf(one));
  const lost = phrases.length === 0 ? [] : [`${introduction}${phrases.join(', ')}.`];
  // Without its introduction, a list of phrases can only begin the text.
  return (
    introduction === '' || (why[0] && wordingOf(why[0]).isPhrase) ? [...lost, ...sentences] : [...sentences, ...lost]
  ).join(' ');
}

/** Formats places: "line 3", or "lines 3, 7-9, line 2 of b.tf". Those of `own` lack the name of their part. */
export function formatPlaces(places: readonly Place[], own = ''): string {
  return Array.from(
    Map.groupBy(
      places.filter(({ line }) => line !== null),
      ({ part }) => part || own,
    ),
    ([part, all]) => formatLines(new Set(all.map(({ line }) => line ?? 0))) + (part === own ? '' : ` of ${part}`),
  ).join(', ');
}

function formatFact(fact: Fact, max: number): string {
  return typeof fact === 'object' ? formatFew(fact, max) : String(fact);
}

/** Lists names. If they stand on several lines, each is followed by its own. */
function formatNamed(places: NonNullable<Remark['places']>, own: string, max: number): string {
  const isOneLine = new Set(places.map(({ part, line }) => `${part || own} ${line ?? places[0]?.line}`)).size === 1;
  const names = Array.from(
    Map.groupBy(places, ({ name = '' }) => name),
    ([name, all]) => {
      const lines = formatPlaces(all, own);
      return name === '' ? lines : isOneLine || lines === '' ? name : `${name} (${lines})`;
    },
  );
  return formatFew(names, max);
}

function formatLines(lines: ReadonlySet<number>): string {
  const sorted = [...lines].toSorted((a, b) => a - b);
  const ends = sorted.filter((line) => !lines.has(line + 1));
  const runs = sorted
    .filter((line) => !lines.has(line - 1))
    .map((line, at) => (line === ends[at] ? line : `${line}-${ends[at]}`));
  return `${lines.size === 1 ? 'line' : 'lines'} ${runs.slice(0, MAX_NAMED).join(', ')}${runs.length > MAX_NAMED ? ', …' : ''}`;
}
