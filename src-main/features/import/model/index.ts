import { importAsyncApiText } from './formats/asyncapi/asyncapi.ts';
import { importDesignText, isLabFile, isPlainlyDesign } from './formats/design/design-text.ts';
import { importProjectStreams } from './formats/design/project-streams.ts';
import { importConfigs } from './formats/json-config/configs.ts';
import { importKafka } from './formats/kafka/kafka.ts';
import { importLooseList } from './formats/list/loose-list.ts';
import { importBullets, importSubjectList } from './formats/list/subject-list.ts';
import { importSubjectTree } from './formats/list/subject-tree.ts';
import { importMosquitto } from './formats/mosquitto/mosquitto.ts';
import { importNack } from './formats/nack/nack.ts';
import { importNamedValues, onlyLeftOut } from './formats/named-values/named-values.ts';
import { importPage, importProse, isPage, missedOnPage } from './formats/page/page.ts';
import { importPrintedInfo } from './formats/printed-info/printed-info.ts';
import { importRabbitMq } from './formats/rabbitmq/rabbitmq.ts';
import { importServerConf } from './formats/server-conf/server-conf.ts';
import {
  importScript,
  importScriptsInYaml,
  importScriptWithoutTables,
  importSureScript,
  isSurelyScript,
  missingCommands,
  namingCommands,
} from './formats/shell/script.ts';
import { CLIENT_CALL } from './formats/source-code/client-calls.ts';
import { importSourceCode, isProgram, whyNothingInCode } from './formats/source-code/source-code.ts';
import type { ChosenColumns, ReadColumn } from './formats/table/column-uses.ts';
import { importTables, importTitledColumn, plainColumns } from './formats/table/tables.ts';
import { importTerraform } from './formats/terraform/terraform.ts';
import { missingPart, type ImportedDesign, type ImportFormat } from './imported-design.ts';
import { IMPORTS } from './imports.ts';
import { describeRemark } from './remarks/account.ts';
import { checkImport } from './remarks/check-import.ts';
import { assetsNamedIn, missingAssets } from './remarks/named-assets.ts';
import { isTemplate, RENDER } from './source/kubernetes.ts';
import { isMakefile, isMarkdown, otherKind, printedReport, terraformAsJson } from './source/other-kinds.ts';
import { withoutRetracted } from './source/retracted.ts';
import { ImportSource, type Surroundings } from './source/source.ts';

/** The importers that can make something of almost any text. They are not tried on a program that calls a client. */
const OF_PLAIN_TEXT = [
  importScriptWithoutTables,
  importTables,
  importProse,
  importScript,
  importSubjectTree,
  importSubjectList,
  importTitledColumn,
  importLooseList,
].map(
  (format): ImportFormat =>
    (source) =>
      CLIENT_CALL.test(source.text) && isProgram(source) ? null : format(source),
);

/**
 * The importers. The first that recognizes the text reads it. Each has its folder in `formats`.
 */
const FORMATS: readonly ImportFormat[] = [
  importPage,
  importSureScript,
  importAsyncApiText,
  namingCommands(importNack),
  namingCommands(importKafka),
  importRabbitMq,
  importConfigs,
  importProjectStreams,
  importDesignText,
  importScriptsInYaml,
  namingCommands(importTerraform),
  importServerConf,
  importMosquitto,
  importPrintedInfo,
  importBullets,
  importNamedValues,
  importSourceCode,
  ...OF_PLAIN_TEXT,
];

/** The maximum length of a text to import. The YAML parser needs several seconds for a text of this length. */
const MAX_IMPORTED = 5_000_000;

const MAX_MISSING = 10;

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
    if (read === null || ('offset' in read && (isPage(source) || isSurelyScript(source)))) continue;
    if ('offset' in read) return fault(isMakefile(source) ? MAKEFILE : source.problemAt(read));
    const { hasPart = false, ...result } = read;
    const { parts = [] } = read;
    if (only !== null && !hasPart) return fault(missingPart(only, parts));
    // These two read files of any shape.
    const named = format === importProjectStreams || format === importNamedValues ? assetsNamedIn(source) : [];
    const checked = checkImport(
      { ...read, remarks: [...(read.remarks ?? []), ...missingAssets(named, read)] },
      source,
      {
        given: text,
        isForeign: format !== importDesignText,
        retracted: retracted.remarks,
      },
    );
    return { imported: { ...result, ...checked, parts }, fault: null };
  }
  if (isMakefile(source)) return fault(MAKEFILE);
  if (isTemplate(source) && /^apiVersion:/m.test(source.text)) return fault(RENDER);
  const missing = isPage(source) ? missedOnPage(source) : isProgram(source) ? [] : missingCommands(source);
  if (missing.length > 0) return fault(missing.slice(0, MAX_MISSING).map(describeRemark).join('\n'));
  const other = otherKind(source) ?? whyNothingInCode(source);
  if (other !== null) return fault(other);
  const [problem] = source.problems;
  if (problem && !isMarkdown(source) && !isSurelyScript(source))
    return fault([source.problemAt(problem), isTemplate(source) ? RENDER : []].flat().join(' '));
  const reason = onlyLeftOut(source);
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
