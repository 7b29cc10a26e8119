import { consumerName, streamSubjects, type Design } from '../document.ts';
import { lintDesign } from '../lint/lint-session.ts';
import { roundedNumbers, unpaddedNumbers } from '../text/rounded-numbers.ts';
import { importAsyncApiText } from './asyncapi.ts';
import type { ChosenColumns, ReadColumn } from './column-uses.ts';
import { importCommands, importCommandsInYaml, importScript, onlyUncalled } from './commands.ts';
import { importConfigs } from './configs.ts';
import { importDesignText, isLabFile, isPlainlyDesign } from './design-text.ts';
import { missingPart, placesIn, type ImportedDesign, type ImportFormat, type ReadLine } from './imported-design.ts';
import { IMPORTS } from './imports.ts';
import { importKafka } from './kafka.ts';
import { isTemplate, KUSTOMIZE, RENDER } from './kubernetes.ts';
import { listsAsSubjects, monthsInComments, octalNumbers, unitsInComments } from './likely-slips.ts';
import { importMosquitto } from './mosquitto.ts';
import { importNack } from './nack.ts';
import { importNamedValues } from './named-values.ts';
import { literalPlaceholders, openVariables, takenTags } from './open-variables.ts';
import { isMakefile, otherKind, printedReport, terraformAsJson } from './other-kinds.ts';
import { importPage } from './page.ts';
import { changedCharacters } from './plain-characters.ts';
import { importPrintedInfo } from './printed-info.ts';
import { importProjectStreams } from './project-streams.ts';
import { importProse } from './prose.ts';
import { importRabbitMq } from './rabbitmq.ts';
import { assumed, changed, type Remark } from './remark.ts';
import { repeatedJsonKeys } from './repeated-keys.ts';
import { withoutRetracted } from './retracted.ts';
import { importServerConf } from './server-conf.ts';
import { onceForEachUnit } from './size-units.ts';
import { importSourceCode } from './source-code.ts';
import { ImportSource, type Surroundings } from './source.ts';
import { importBullets, importSubjectList } from './subject-list.ts';
import { importSubjectTree } from './subject-tree.ts';
import { importTables, importTitledColumn, plainColumns } from './tables.ts';
import { importTerraform } from './terraform.ts';
import { withoutTwins } from './twins.ts';
import { unaccounted, unreadDefinitions } from './unaccounted.ts';
import { withoutWrongValues } from './wrong-values.ts';

/**
 * The importers. The first that recognizes the text reads it. To add one, create a file in this folder and list it
 * here.
 */
const FORMATS: readonly ImportFormat[] = [
  importPage,
  importAsyncApiText,
  importNack,
  importKafka,
  importRabbitMq,
  importConfigs,
  importProjectStreams,
  importDesignText,
  importTerraform,
  importServerConf,
  importMosquitto,
  importPrintedInfo,
  importCommandsInYaml,
  importBullets,
  importNamedValues,
  importSourceCode,
  importScript,
  importTables,
  importProse,
  importCommands,
  importSubjectTree,
  importSubjectList,
  importTitledColumn,
];

/** The maximum length of a text to import. The YAML parser needs several seconds for a text of this length. */
const MAX_IMPORTED = 5_000_000;

const MAKEFILE = 'It is a Makefile, which Jetlab does not read. Import the commands that make -n TARGET prints.';
const AS_SCRIPT = 'This looks like a Makefile. Jetlab reads it as a script, and so takes every target as run.';

export type ImportResult =
  | { imported: ImportedDesign; fault: null }
  | {
      imported: null;
      fault: string;
      /** Whether the import failed because Jetlab did not recognize the format of the text. */
      isUnknown?: boolean;
      /** The columns of a table, so that the user can choose their meanings. */
      columns?: ReadColumn[];
    };

/**
 * Imports a design from the text of a file in any supported format. The format is recognized by the content. On
 * failure, `fault` is a sentence with the reason.
 *
 * @param name the name of the design if the text has none
 * @param only the one account or sheet to import, if the text has several
 * @param columns the meanings that the user chose for the columns of tables
 */
export function importDesign(
  text: string,
  name: string,
  only: string | null = null,
  columns: ChosenColumns = {},
  around?: Surroundings,
): ImportResult {
  const fault = (sentence: string): ImportResult => ({ imported: null, fault: sentence });
  if (text.trim() === '') return fault('It is empty.');
  if (isLabFile(text)) return fault('It is an experiment or a lesson. Open it on the Learn screen.');
  if (text.length > MAX_IMPORTED && !isPlainlyDesign(text))
    return fault(`It is longer than ${MAX_IMPORTED / 1e6} million characters.`);
  const whole = new ImportSource(text, name, only, columns, around);
  const retracted = withoutRetracted(whole);
  const source = retracted.remarks.length === 0 ? whole : new ImportSource(retracted.text, name, only, columns, around);
  const report = printedReport(source) ?? terraformAsJson(source);
  if (report !== null) return fault(report);
  for (const format of FORMATS) {
    const read = format(source);
    if (read === null) continue;
    if ('offset' in read) return fault(isMakefile(source) ? MAKEFILE : source.problemAt(read));
    const { followed: _, hasPart = false, ...result } = read;
    const { remarks = [], lines = [], parts = [] } = read;
    if (only !== null && !hasPart) return fault(missingPart(only, parts));
    const isForeign = format !== importDesignText;
    const { design: checked, wrong } = isForeign ? withoutWrongValues(read.design, lines) : { ...read, wrong: [] };
    const { design, twins } = withoutTwins(checked, lines, isForeign);
    const unpadded = unpaddedNumbers(source.text, design).filter(() => typeof source.documents[0] === 'object');
    const entries = allLines(design, lines, source);
    const reported = [
      ...(read.kind === 'Commands' && isMakefile(source) ? [assumed(AS_SCRIPT)] : []),
      ...(isForeign ? unaccounted(source.text, read) : []),
      ...wrong,
      ...onceForEachUnit(remarks),
      ...retracted.remarks,
      ...repeatedJsonKeys(source),
      ...twins,
      ...roundedNumbers(source.text, design).map(({ offset, text }) => assumed(`${text}.`, source.lineAt(offset))),
      ...unpadded.map(({ offset, text }) => assumed(`${text}.`, source.lineAt(offset))),
      ...(isForeign
        ? [...openVariables(design, source), ...takenTags(design, source), ...namesAsSubjects(design, source, lines)]
        : []),
      ...literalPlaceholders(design, source),
      ...listsAsSubjects(design, source),
      ...unitsInComments(source),
      ...monthsInComments(source),
      ...octalNumbers(source),
      ...changedCharacters(text),
      ...(isForeign || isPlainlyDesign(text) ? [] : openVariables(design, source)),
      ...refusedIn(design, entries),
    ];
    return {
      imported: { ...result, design, remarks: reported, lines: entries, parts },
      fault: null,
    };
  }
  if (isMakefile(source)) return fault(MAKEFILE);
  const uncalled = onlyUncalled(source);
  if (uncalled !== null) return fault(uncalled);
  const [other, unread] = [otherKind(source), unreadDefinitions(source.text)];
  if (other !== null) return fault(other === KUSTOMIZE ? other : (unread ?? other));
  const [problem] = source.problems;
  if (problem) return fault([source.problemAt(problem), isTemplate(source) ? RENDER : (unread ?? [])].flat().join(' '));
  if (unread !== null) return fault(unread);
  const unclear = plainColumns(source);
  if (unclear.length > 0) return askForColumns(unclear);
  return { imported: null, fault: `Jetlab finds nothing to import in it. It reads ${IMPORTS}.`, isUnknown: true };
}

/**
 * Returns the failure for a table in which no column of subjects was recognized. It asks the user to name that column.
 */
export function askForColumns(columns: ReadColumn[]): ImportResult {
  const title = columns[0]?.title ?? '';
  const fault = `It is a table, but Jetlab does not see which column has the subjects. Say it, on the command line with --columns '${title}=subject'.`;
  return { imported: null, fault, columns };
}

/** Whether a text is a Jetlab design, and not another importable format. The design can have errors. */
export function isDesignText(text: string): boolean {
  if (isPlainlyDesign(text)) return true;
  if (text.length > MAX_IMPORTED) return false;
  const source = new ImportSource(text, '');
  return FORMATS.find((format) => format(source) !== null) === importDesignText;
}

/**
 * Reports the streams that have no subjects, mirror or sources. The server uses the name of such a stream as its
 * subject.
 */
function namesAsSubjects({ streams }: Design, source: ImportSource, lines: readonly ReadLine[]): Remark[] {
  // The subjects of a stream can be in the part that the import could not read.
  const partlyRead = new Set(
    lines
      .filter(({ is, why }) => is === 'stream' && /subject|mirror|source|its file|argument|the line/i.test(why))
      .map(({ became }) => became),
  );
  const hasPrompts = /^\s*\? Subjects/m.test(source.text);
  const lineOf = (name: string): number | null =>
    lines.find(({ is, became }) => is === 'stream' && became === name)?.line ?? source.lineWith(name);
  return streams
    .filter((stream) => !stream.subjects?.length && streamSubjects(stream).includes(stream.name))
    .map(({ name }) =>
      partlyRead.has(name) || hasPrompts
        ? assumed(
            `Jetlab found no subjects of ${name} here. Without any, a stream has its name as its subject.`,
            lineOf(name),
          )
        : changed(
            `In the design, ${name} has no subjects, mirror or sources. So it has its name as its subject, as on a server.`,
            lineOf(name),
          ),
    );
}

/** Reports the subjects that the server would refuse, or whose placeholders would not work as wildcards. */
export function refusedIn(design: Design, lines: readonly ReadLine[]): Remark[] {
  const rules = new Set(['name-refused', 'partial-wildcard', 'reserved']);
  const placeOf = placesIn(lines);
  return lintDesign({ ...design, streams: [], consumers: [], roles: [], mappings: [] })
    .filter((violation) => rules.has(violation.rule))
    .map(({ text, target }) => ({
      ...assumed(`${text} Jetlab takes it anyway.`),
      ...(target.is === 'subject' && placeOf('subject', target.subject)),
    }));
}

/**
 * Returns the entries of the import's report in the order of the file. Adds an entry for each item of the design that
 * has none yet.
 */
function allLines(design: Design, lines: readonly ReadLine[], source: ImportSource): ReadLine[] {
  const named = new Set(lines.map((line) => `${line.is} ${line.became}`));
  const add = (is: ReadLine['is'], became: string, word = became): ReadLine[] =>
    named.has(`${is} ${became}`) ? [] : [{ part: '', line: source.lineWith(word), found: word, is, became, why: '' }];
  const all = [
    ...lines,
    ...design.streams.flatMap((stream) => add('stream', stream.name)),
    ...design.consumers.flatMap((consumer) =>
      add('consumer', `${consumer.stream}/${consumerName(consumer)}`, consumerName(consumer)),
    ),
    ...design.mappings.flatMap((mapping) => add('mapping', mapping.subject)),
    ...design.roles.flatMap((role) => add('role', role.name)),
  ];
  // A subject that is put together from variables is nowhere in the text, so it gets the line of its stream.
  const placeOf = placesIn(all);
  const streamOf = new Map(design.streams.flatMap((stream) => streamSubjects(stream).map((one) => [one, stream.name])));
  const subjects = design.subjects
    .flatMap(({ subject }) => add('subject', subject))
    .map((entry) =>
      entry.line === null ? { ...entry, ...placeOf('stream', streamOf.get(entry.became) ?? '') } : entry,
    );
  return [...all, ...subjects].toSorted((a, b) => (a.line ?? Infinity) - (b.line ?? Infinity));
}
