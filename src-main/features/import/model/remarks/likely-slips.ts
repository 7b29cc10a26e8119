import { consumerFilters, streamSubjects, type Design } from '#features/design/model/document.ts';
import { fields, text, withoutQueue } from '../imported-design.ts';
import type { ImportSource } from '../source/source.ts';
import { remark, type Remark } from './remark.ts';

/* The functions in this file name what is taken as it is written, although its author probably meant something else. */

/** Matches a field with a bare number, and captures the number and the comment after it. */
const BARE_NUMBER = /[:=][ \t]*["']?([1-9]\d*)["']?[ }\],]{0,6}[ \t]*(?:(?<=[ \t])(?:#|\/\/)(.*))?$/gm;
/** The same for a size anywhere in its line, as in a map between braces or among the options of a command. */
const BARE_SIZE =
  /(?:bytes|size)["']?[ :=]{1,9}["']?([1-9]\d*)(?![\w.]| [KMGT]?i?B\b)(?=.{0,300}?[ \t](?:#|\/\/)(.*)|)/gi;
/** Matches a unit, and captures the number before it too. */
const UNIT =
  /(?:(\d[\d.]{0,20})[ -]?|\b)([KMGT]i?B|(?:kilo|mega|giga)bytes?|ms|milliseconds?|minutes?|hours?|days?|weeks?|thousands|millions)\b/i;

/** Reports each subject of a configuration that is empty, or looks like a list. */
export function listsAsSubjects({ streams, consumers, roles }: Design, source: ImportSource): Remark[] {
  const subjects = [
    ...streams.flatMap(streamSubjects),
    ...consumers.flatMap(consumerFilters).filter(Boolean),
    ...roles.flatMap(({ publish, subscribe }) => [
      ...[publish?.allow ?? [], publish?.deny ?? []].flat(),
      ...[subscribe?.allow ?? [], subscribe?.deny ?? []].flat().map(String).map(withoutQueue),
    ]),
  ];
  return [...new Set(subjects.map(String))]
    .filter((subject) => subject === '' || /[\s,]/.test(subject.replaceAll(/\{[^{}]*\}/g, '')))
    .map((subject) => {
      const line = source.lineWithPart(subject || '""') ?? source.lineWithPart(subject.trim().split(/\s/)[0] ?? '');
      return remark('one-subject', line, { subject });
    });
}

/** Reports each mirror or source whose name no stream can have, such as that of a file or a subject. */
export function impossibleOrigins({ streams }: Design, source: ImportSource): Remark[] {
  const origins = streams.flatMap((stream) => [stream['mirror'], stream['sources']].flat());
  return origins
    .flatMap((origin) => text(fields(origin)['name']) ?? [])
    .filter((name) => /^[^${]*[./*>]/.test(name))
    .map((name) => remark('impossible-origin', source.lineWithPart(name), { name }));
}

/** Reports each number whose unit stands in the comment after or above it, or in one about all sizes. */
export function unitsInComments(source: ImportSource): Remark[] {
  const ofSizes = /^[ \t]*#.{0,200}?\bsizes\b.*/im.exec(source.text)?.[0] ?? '';
  if (!/#|\/\//.test(source.text)) return [];
  const matches = [BARE_SIZE, BARE_NUMBER].flatMap((pattern) => [...source.uncommented.matchAll(pattern)]);
  const numbers = new Map(matches.map((match) => [`${source.lineAt(match.index)} ${match[1]}`, match]));
  return [...numbers.values()].flatMap(({ 1: number = '', 2: after = '', index }) => {
    const line = source.lineAt(index);
    const field = source.textOf(line).split(/#|\/\//)[0] ?? '';
    const above = /^\s*(?:#|\/\/)(.*)/.exec(source.textOf(line - 1))?.[1] ?? '';
    const [, amount = number, unit] =
      UNIT.exec(after) ?? UNIT.exec(above) ?? UNIT.exec(/bytes|size/i.test(field) ? ofSizes : '') ?? [];
    // With another number, as in `1048576 # 1 MiB`, the comment only converts the value.
    if (unit === undefined || amount !== number || (/^m(?:s|illis)/i.test(unit) && /ms\b|millis/i.test(field)))
      return [];
    return remark('unit-in-comment', line, { unit, number });
  });
}

/** Reports each duration such as `6m` whose comment speaks of months. */
export function monthsInComments(source: ImportSource): Remark[] {
  return Array.from(
    source.uncommented.matchAll(/\b(\d+m)\b.{0,300}? (?:#|\/\/).{0,80}?month/g),
    ({ 1: duration = '', index }) => remark('months-in-comment', source.lineAt(index), { duration }),
  );
}

/** Matches a numeric field of YAML, or an option, whose value has another meaning as an octal number. */
const OCTAL =
  /(?:max|first|opt|history|replica|rate|size|ttl|limit|retention|weight)[\w.-]{0,30}(?:: +|(?<=--[\w-]+)[ =])(0+[1-7][0-7]+)(?=[\s,}]|$)/gi;

/** Reports each value such as `0100`, which readers of YAML 1.1, as in Kubernetes, and flags in Go take as octal. */
export function octalNumbers(source: ImportSource): Remark[] {
  return Array.from(source.uncommented.matchAll(OCTAL), ({ 1: written = '', index }) =>
    remark('octal-number', source.lineAt(index), { written }),
  );
}

/** Reports each number such as `1,000` in a map between braces, where YAML ends the value at the comma. */
export function numbersWithCommas(source: ImportSource): Remark[] {
  const has = (value: unknown, key: string): boolean =>
    typeof value === 'object' &&
    value !== null &&
    (fields(value)[key] === null || Object.values(value).some((inner) => has(inner, key)));
  return [...source.uncommented.matchAll(/: (\d+),(\d\w*)(?=[, }])/g)]
    .filter(([, , rest = '']) => has(source.documents, rest))
    .map(({ 1: first = '', 2: rest = '', index }) => remark('yaml-comma', source.lineAt(index), { first, rest }));
}
