import { streamSubjects, type Design } from '#features/design/model/document.ts';
import { lintDesign } from '#features/design/model/lint/lint-session.ts';
import { readDesign } from '#features/design/model/text/read-design.ts';
import { roundedNumbers, unpaddedNumbers } from '#features/design/model/text/rounded-numbers.ts';
import { isPlainlyDesign } from '../formats/design/design-text.ts';
import { fields, items, placesIn, type ImportedDesign, type ReadLine } from '../imported-design.ts';
import type { PartialImport } from '../imported-design.ts';
import { changedCharacters } from '../source/plain-characters.ts';
import { repeatedJsonKeys } from '../source/repeated-keys.ts';
import type { ImportSource } from '../source/source.ts';
import { withoutWrongValues } from '../values/wrong-values.ts';
import { allLines } from './all-lines.ts';
import {
  impossibleOrigins,
  listsAsSubjects,
  monthsInComments,
  numbersWithCommas,
  octalNumbers,
  unitsInComments,
} from './likely-slips.ts';
import { literalPlaceholders, openVariables, takenTags } from './open-variables.ts';
import { remark, type Remark } from './remark.ts';
import { withoutTwins } from './twins.ts';
import { yamlSlips } from './yaml-slips.ts';

interface Origin {
  /** The text before it was cleaned. */
  given: string;
  /** Whether the text has another format than a Jetlab design. */
  isForeign: boolean;
  /** The remarks about text that is commented out or struck through. */
  retracted: readonly Remark[];
}

/** Runs the checks that every importer of a text shares, and completes the account of its result. */
export function checkImport(
  read: PartialImport,
  source: ImportSource,
  { given, isForeign, retracted }: Origin,
): Pick<ImportedDesign, 'design' | 'remarks' | 'lines'> {
  const { remarks = [], lines = [] } = read;
  // An importer need not list its streams and consumers.
  const placed = lines.some(({ is }) => is === 'stream' || is === 'consumer')
    ? lines
    : allLines({ ...read.design, subjects: [] }, [], source);
  const { design: checked, wrong } = isForeign ? withoutWrongValues(read.design, placed) : { ...read, wrong: [] };
  const { design, twins } = withoutTwins(checked, lines, isForeign);
  const unpadded = unpaddedNumbers(source.uncommented, design).filter(() => typeof source.documents[0] === 'object');
  const entries = allLines(design, lines, source);
  const reported = [
    ...wrong,
    ...remarks,
    ...retracted,
    ...repeatedJsonKeys(source),
    ...twins,
    ...[...roundedNumbers(source.uncommented, design), ...unpadded].map(({ offset, text }) =>
      remark('inexact-number', source.lineAt(offset), { problem: text }),
    ),
    ...(isForeign || !isPlainlyDesign(given)
      ? [...openVariables(design, source), ...takenTags(design, source), ...namesAsSubjects(design, source, lines)]
      : []),
    ...literalPlaceholders(design, source),
    ...listsAsSubjects(design, source),
    ...impossibleOrigins(design, source),
    ...unitsInComments(source),
    ...monthsInComments(source),
    ...octalNumbers(source),
    ...numbersWithCommas(source),
    ...(/^(?:List|Tree) of/.test(read.kind) ? [] : yamlSlips(design, source)),
    ...changedCharacters(given),
    ...refusedIn(design, entries),
  ];
  const mistakes = isForeign ? mistakesIn(design, reported, source) : [];
  return { design, remarks: [...reported, ...mistakes], lines: entries };
}

/** Reports the mistakes that the saved design would have when it is opened, unless a remark names them already. */
export function mistakesIn(design: Design, reported: readonly Remark[], source: ImportSource): Remark[] {
  return readDesign(design)
    .issues.filter(({ kind, text }) => kind !== 'newer' && !reported.some(({ about }) => about['mistake'] === text))
    .map(({ path: [list = '', at], text }) => {
      const { name, subject } = fields(items(fields(design)[list])[Number(at)]);
      const line = source.lineWithPart(String(name ?? subject ?? list));
      return remark('design-mistake', line, { list, mistake: text });
    });
}

/**
 * Reports the streams that have no subjects, mirror or sources. The server uses the name of such a stream as its
 * subject.
 */
function namesAsSubjects({ streams }: Design, source: ImportSource, lines: readonly ReadLine[]): Remark[] {
  const entries = new Map(lines.filter(({ is }) => is === 'stream').map((entry) => [entry.became, entry]));
  return streams
    .filter((stream) => !stream.subjects?.length && streamSubjects(stream).includes(stream.name))
    .map(({ name }) => {
      const { line = source.lineWith(name), why = [], isPartial = false } = entries.get(name) ?? {};
      // The subjects can be in the part that the import could not read.
      return remark(
        isPartial || why.some(({ about }) => /subject|mirror|source/i.test(JSON.stringify(about)))
          ? 'subjects-unread'
          : 'name-as-subject',
        line,
        { stream: name },
      );
    });
}

/** Reports the subjects that the server would refuse, or whose placeholders would not work as wildcards. */
export function refusedIn(design: Design, lines: readonly ReadLine[]): Remark[] {
  const rules = new Set(['name-refused', 'partial-wildcard', 'reserved']);
  const placeOf = placesIn(lines);
  return lintDesign({ ...design, streams: [], consumers: [], roles: [], mappings: [] })
    .filter((violation) => rules.has(violation.rule))
    .map(({ text, target }) => ({
      ...remark('refused-subject', null, { violation: text }),
      ...(target.is === 'subject' && placeOf('subject', target.subject)),
    }));
}
