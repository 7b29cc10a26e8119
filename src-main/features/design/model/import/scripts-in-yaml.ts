import { fields, items } from './imported-design.ts';
import { natsCommandIn } from './nats-command.ts';
import { assumed, leftOut, type Remark } from './remark.ts';
import { commandsIn, fileNameOf, type Command } from './shell-commands.ts';
import { commandsOf } from './shell-words.ts';
import type { ImportSource } from './source.ts';

/** Matches a text that may have commands that Jetlab imports. */
export const TOOLS = /\b(?:nats|kafka-topics(?:\.sh)?|rpk|PartitionCount)\b/;

/** Matches the keys that say what a container runs. */
const RUNS = /^(?:command|args|entrypoint)$/;

/**
 * Finds the commands in the strings of a YAML or JSON file, such as those of a service, a job, or a ConfigMap with a
 * script. Adds to `remarks` what it had to assume.
 */
export function scriptsIn(source: ImportSource, remarks: Remark[]): Command[] {
  const lines = source.text.split('\n');
  const commands: Command[] = [];
  // Docker Compose hands `$$` to the shell as `$`.
  const isCompose = source.documents.some((document) => 'services' in fields(document));
  const ofContainers = containerVariables(source);
  // A variable that a container sets does not have its default. Without the default, the import names it as unknown.
  const asRun = (script: string): string =>
    (isCompose ? script.replaceAll('$$', '$') : script).replaceAll(/\$\{(\w+):?-[^{}]*\}/g, (whole, name: string) =>
      ofContainers.has(name) ? `\${${name}}` : whole,
    );
  const walk = (value: unknown): void => {
    if (value === null || typeof value !== 'object') return;
    const words = Array.isArray(value) && value.every((item) => typeof item === 'string') ? value : [];
    const isCommand = natsCommandIn(words) !== null;
    if (isCommand) commands.push({ words, line: source.lineOf(value, 0) ?? 1 });
    else
      for (const [key, inner] of Object.entries(value)) {
        if (RUNS.test(key)) {
          const line = source.lineOf(value, key) ?? 1;
          const [own = []] = typeof inner === 'string' ? commandsOf(inner) : [[inner].flat().map(String)];
          // The image's entrypoint, or another field, supplies the word `nats`.
          if (natsCommandIn(own) === null && natsCommandIn(['nats', ...own]) !== null) {
            commands.push({ words: ['nats', ...own], line });
            continue;
          }
          const script = own.find((word) => /^\S+\.sh$/.test(word) && !TOOLS.test(fileNameOf(word)));
          if (script !== undefined && !source.text.includes(`${fileNameOf(script)}: |`))
            remarks.push(leftOut(`Jetlab did not read ${script}. Import that file too.`, line));
        }
        if (typeof inner !== 'string') walk(inner);
        else if (key !== 'image' && TOOLS.test(inner)) {
          const at = source.lineOf(value, Array.isArray(value) ? Number(key) : key) ?? 1;
          const isBlock = /[|>][-+\d]*\s*$/.test(lines[at - 1] ?? '');
          if (isCompose) remarks.push(...replacedByCompose(inner, at));
          const before = at - (isBlock ? 0 : 1);
          for (const { line, outerLine = line, ...command } of commandsIn(asRun(inner)))
            commands.push({ ...command, line: before + line, outerLine: before + outerLine });
        }
      }
  };
  for (const document of source.documents) walk(document);
  return commands;
}

/** Returns the names of the variables that a Compose file or a Kubernetes manifest sets for its containers. */
export function containerVariables(source: ImportSource): Set<string> {
  const namesIn = (value: unknown): string[] =>
    typeof value !== 'object' || value === null
      ? []
      : Object.entries(value).flatMap(([key, inner]) => {
          if (key !== 'env' && key !== 'environment') return namesIn(inner);
          const listed = items(inner).map((item) => String(fields(item)['name'] ?? item).replace(/=[^]*/, ''));
          return Array.isArray(inner) ? listed : Object.keys(fields(inner));
        });
  return new Set(source.documents.flatMap(namesIn));
}

/**
 * Reports the variables that a script in a Compose file sets, and then uses with a single `$`. Compose replaces those
 * before the shell runs, so they probably do not have the script's values.
 */
function replacedByCompose(script: string, line: number): Remark[] {
  const used = new Set(Array.from(script.replaceAll('$$', '').matchAll(/\$\{?([A-Za-z_]\w*)/g), ([, name]) => name));
  return [...used]
    .filter((name) => new RegExp(String.raw`(?:^|[\s;"'])(?:${name}=|for\s+${name}\s)`).test(script))
    .map((name) =>
      assumed(`Jetlab takes the script's value for $${name}, but Compose fills it in first. Write $$${name}.`, line),
    );
}
