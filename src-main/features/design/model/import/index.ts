import { importAsyncApiText } from './asyncapi.ts';
import { checkImport } from './check-import.ts';
import type { ChosenColumns, ReadColumn } from './column-uses.ts';
import { importCommands, importCommandsInYaml, importScript, onlyUncalled } from './commands.ts';
import { importConfigs } from './configs.ts';
import { importDesignText, isLabFile, isPlainlyDesign } from './design-text.ts';
import { missingPart, type ImportedDesign, type ImportFormat } from './imported-design.ts';
import { IMPORTS } from './imports.ts';
import { importKafka } from './kafka.ts';
import { isTemplate, KUSTOMIZE, RENDER } from './kubernetes.ts';
import { importLooseList } from './loose-list.ts';
import { importMosquitto } from './mosquitto.ts';
import { importNack } from './nack.ts';
import { importNamedValues, onlyLeftOut } from './named-values.ts';
import { isMakefile, isMarkdown, otherKind, printedReport, terraformAsJson } from './other-kinds.ts';
import { importPage } from './page.ts';
import { importPrintedInfo } from './printed-info.ts';
import { importProjectStreams } from './project-streams.ts';
import { importProse } from './prose.ts';
import { importRabbitMq } from './rabbitmq.ts';
import { withoutRetracted } from './retracted.ts';
import { importServerConf } from './server-conf.ts';
import { importSourceCode, onlyLeftOutInCode } from './source-code.ts';
import { ImportSource, type Surroundings } from './source.ts';
import { importBullets, importSubjectList } from './subject-list.ts';
import { importSubjectTree } from './subject-tree.ts';
import { importTables, importTitledColumn, plainColumns } from './tables.ts';
import { importTerraform } from './terraform.ts';
import { unreadDefinitions } from './unaccounted.ts';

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
  importLooseList,
];

/** The maximum length of a text to import. The YAML parser needs several seconds for a text of this length. */
const MAX_IMPORTED = 5_000_000;

const MAKEFILE = 'It is a Makefile, which Jetlab does not read. Import the commands that make -n TARGET prints.';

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
    // A sentence of a page can begin like a configuration, as with the word `accounts`.
    if (read === null || ('offset' in read && format === importServerConf && isMarkdown(source))) continue;
    if ('offset' in read) return fault(isMakefile(source) ? MAKEFILE : source.problemAt(read));
    const { followed: _, hasPart = false, ...result } = read;
    const { parts = [] } = read;
    if (only !== null && !hasPart) return fault(missingPart(only, parts));
    const checked = checkImport(read, source, {
      given: text,
      isForeign: format !== importDesignText,
      retracted: retracted.remarks,
    });
    return { imported: { ...result, ...checked, parts }, fault: null };
  }
  if (isMakefile(source)) return fault(MAKEFILE);
  const uncalled = onlyUncalled(source);
  if (uncalled !== null) return fault(uncalled);
  const [other, unread] = [otherKind(source), unreadDefinitions(source.text)];
  if (other !== null) return fault(other === KUSTOMIZE ? other : (unread ?? other));
  const [problem] = source.problems;
  if (problem && !isMarkdown(source))
    return fault([source.problemAt(problem), isTemplate(source) ? RENDER : (unread ?? [])].flat().join(' '));
  const reason = unread ?? onlyLeftOut(source) ?? onlyLeftOutInCode(source);
  if (reason !== null) return fault(reason);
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
