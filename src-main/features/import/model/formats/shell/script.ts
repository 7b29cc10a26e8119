import type { ImportFormat, PartialImport } from '../../imported-design.ts';
import { fields } from '../../imported-design.ts';
import { remark, type Remark } from '../../remarks/remark.ts';
import { wordingOf } from '../../remarks/sentence.ts';
import { plainDocuments } from '../../source/further-documents.ts';
import { isTemplate } from '../../source/kubernetes.ts';
import { isMakefile } from '../../source/other-kinds.ts';
import type { ImportSource } from '../../source/source.ts';
import { importEmbedded, joinParts } from '../embedded.ts';
import { namesBesideCommands } from '../named-values/named-values.ts';
import { importCommands } from './commands.ts';
import { configPathIn } from './config-file.ts';
import { DEFINITION, definitionIn } from './definition.ts';
import { hasProvisioners, walkTerraform } from './scripts-in-terraform.ts';
import { walkYaml } from './scripts-in-yaml.ts';
import { addsSomething, fileNameOf, TOOLS } from './tools.ts';
import { CONFIG_FIELD, unreadTexts, unusedConfigs } from './unread-texts.ts';
import { known, textOf } from './walk/value.ts';
import { walkScripts, type Walked } from './walk/walk.ts';

/** Matches the first line of a script, or a command with a here-document. */
const SURELY_SCRIPT = /^(?<![^])#!.*sh\b|^[ \t]*(?:sudo )?(?:cat|tee|kubectl|oc)\b.*<<-? *['"]?\w+/m;
/** Matches a recipe of a justfile whose first command is indented by blanks. */
const RECIPE = /^([\w-]+):[\w -]*\n(?: *#.*\n)* +[\w./]+ /gm;

/** Imports a script, or the scripts in a YAML file such as a Compose file. */
export const importScript: ImportFormat = (source) => {
  const read = readScript(source);
  // The variables of a Makefile are not those of a shell.
  const hasMakeVariables = isMakefile(source) && read?.remarks?.some(({ code }) => code === 'variable-as-tool');
  return read?.lines?.length && !hasMakeVariables ? read : null;
};

/** Like `importScript`, for a text that is certainly a script. Its here-documents can look like any other format. */
export const importSureScript: ImportFormat = (source) => (isSurelyScript(source) ? importScript(source) : null);

/** Like `importScript`, unless the text has a Markdown table, which its own importer should see first. */
export const importScriptWithoutTables: ImportFormat = (source) =>
  /^\|?\s*:?-+:?\s*\|/m.test(source.text) ? null : importScript(source);

/** Like `importScript`, only for YAML and JSON. */
export const importScriptsInYaml: ImportFormat = (source) => (isYaml(source) ? importScript(source) : null);

/** Whether a text begins like a script, or has a here-document. */
export function isSurelyScript(source: ImportSource): boolean {
  return (
    SURELY_SCRIPT.test(source.text) && !isYaml(source) && !/^resource "/m.test(source.text.split('<<', 1)[0] ?? '')
  );
}

/** What is missing of a text from which no command was taken, such as a function that it never calls. */
export function missingCommands(source: ImportSource): Remark[] {
  const remarks = readScript(source)?.remarks ?? unusedConfigs(source, []);
  return remarks.filter(
    (one) =>
      (wordingOf(one).gravity === 'missing' && (one.code !== 'unknown-command' || isSurelyScript(source))) ||
      one.code === 'unread-change',
  );
}

/** Makes the importer of resources name what the file's commands add, as those of a job or a provisioner do. */
export function namingCommands(format: ImportFormat): ImportFormat {
  return (source) => {
    const read = format(source);
    if (read === null || 'offset' in read || !(isYaml(source) || hasProvisioners(source))) return read;
    const missing = walkedIn(source).commands.flatMap(({ words, line }) => {
      const texts = words.map(textOf);
      const command = definitionIn(texts.join(' ')) ?? 'the command';
      return addsSomething(texts) ? remark('unread-definition', line, { command }) : [];
    });
    return { ...read, remarks: [...(read.remarks ?? []), ...missing] };
  };
}

/** The parts of a design that walked scripts give: their commands, and what their here-documents hold. */
export function partsOfScripts(
  walked: Walked,
  source: ImportSource,
): [commands: PartialImport, ...documents: PartialImport[]] {
  const commands = importCommands(walked, source);
  const configs = walked.commands.flatMap(({ words }) => configPathIn(words.map(textOf)) ?? []).map(fileNameOf);
  const documents = walked.documents.flatMap(({ value, line, path = '' }) => {
    const [text, firstLine] = [textOf(value), value[0]?.line ?? line];
    if (configs.includes(fileNameOf(path)) || (path === '/dev/stdin' && configs.includes('-'))) return [];
    // JSON becomes a stream only by a command.
    const isJson = /^\s*[{[]/.test(text) && CONFIG_FIELD.test(text);
    const part = isJson ? null : importEmbedded(text, firstLine, source.name);
    const command = part === null ? definitionIn(text) : null;
    if (isJson)
      commands.remarks.push(remark('unused-config', firstLine, { name: path === '/dev/stdin' ? 'The input' : path }));
    else if (command !== null)
      commands.remarks.push(
        remark('unread-definition', firstLine + text.slice(0, text.search(DEFINITION)).split('\n').length - 1, {
          command,
        }),
      );
    return part ?? [];
  });
  return [commands, ...documents];
}

function readScript(source: ImportSource): PartialImport | null {
  if (!TOOLS.test(source.text) && !DEFINITION.test(source.text) && !isSurelyScript(source)) return null;
  const walked = walkedIn(source);
  if (isTemplate(source)) walked.remarks.push(remark('template', null));
  if (isMakefile(source) || isJustfile(source)) walked.remarks.push(remark('tasks', null));
  const [commands, ...documents] = partsOfScripts(walked, source);
  const read =
    documents.length === 0 ? commands : joinParts([commands, ...documents], source.name, 'Another part of the script');
  if (!isYaml(source)) return read;
  const words = walked.commands.flatMap((command) => command.words.map(textOf));
  const remarks = [
    ...(read.remarks ?? []),
    ...unusedConfigs(source, words),
    ...namesBesideCommands(source, read.design),
    ...plainDocuments(source),
  ];
  const named = new Set([...(read.lines ?? []), ...remarks].map(({ line }) => line));
  return { ...read, remarks: [...remarks, ...unreadTexts(source, named, words)] };
}

function walkedIn(source: ImportSource): Walked {
  if (isYaml(source)) return walkYaml(source);
  return hasProvisioners(source) && !source.text.startsWith('#!')
    ? walkTerraform(source)
    : walkScripts([{ text: known(source.text), firstLine: 1 }]);
}

function isYaml(source: ImportSource): boolean {
  return typeof source.documents[0] === 'object' && !/^#!.*sh\b/.test(source.text) && !isJustfile(source);
}

/** Whether a text is a justfile that also parses as YAML. YAML would fold the commands of a recipe into one line. */
function isJustfile({ text, documents }: ImportSource): boolean {
  const root = fields(documents[0]);
  const recipes = Array.from(text.matchAll(RECIPE), ([, name = '']) => name);
  return (
    recipes.some((name) => typeof root[name] === 'string' && !/^(?:command|entrypoint|run|script)$/.test(name)) &&
    Object.values(root).every((value) => value === null || typeof value === 'string')
  );
}
