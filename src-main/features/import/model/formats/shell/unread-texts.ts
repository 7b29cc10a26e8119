import { fields, items, type Fields } from '../../imported-design.ts';
import { listRemark, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { natsChangeIn, onlyLooks } from './nats-command.ts';
import { ARGUMENT_KEYS, namesTool, SCRIPT_KEYS } from './scripts-in-yaml.ts';
import { addsSomething, fileNameOf } from './tools.ts';

/** Matches a command of another tool or a script that may set up a broker. */
const MAY_SET_UP = /(?<![a-z])(?:topics?|streams?|subjects?|rabbitmq\w*|terraform|apply)(?![a-z])|\.sh\b/i;
/** Matches the key of a file that is embedded in a ConfigMap or a Compose file. */
const EMBEDDED_FILE = /^content$|\w\.\w{2,10}$/;
/** Matches an environment variable with names, such as `NATS_SUBJECT_ORDERS=orders.new`, and captures its name. */
const VARIABLE = /^((?:[A-Z\d]+_)*(?:STREAM|SUBJECT|TOPIC)S?(?:_[A-Z\d]+)*)=(?!true$|false$)[A-Za-z]/;
/** Matches the key of a list of consumers or the like. */
const ASSETS = /(?:^|[-_])(?:streams|consumers|buckets|events|queues)$/i;

/**
 * Names the texts of a YAML file with commands that may define streams or subjects too: the commands of other tools,
 * embedded files, and environment variables.
 *
 * @param known the lines that the account has already
 * @param words the words of the file's commands, which can name its embedded files
 */
export function unreadTexts(
  source: ImportSource,
  known: ReadonlySet<number | null>,
  words: readonly string[],
): Remark[] {
  const embedded = source.text.match(/(?<=\s)[\w.-]+(?=: *\|)/g) ?? [];
  const isUnread = (holder: Fields, key: string, text: string): boolean => {
    const parts = ARGUMENT_KEYS.includes(key) ? ARGUMENT_KEYS.map((own) => holder[own]) : [holder[key]];
    if (!Array.isArray(holder[key]) && namesTool(text)) return false;
    // An imported command can be split across `entrypoint`, `command` and `args`.
    if (callsTool(parts.flat().filter((part) => typeof part === 'string'))) return false;
    if (SCRIPT_KEYS.test(key)) return MAY_SET_UP.test(text) && !embedded.some((name) => text.includes(`/${name}`));
    return (
      (EMBEDDED_FILE.test(key) || MAY_SET_UP.test(text)) &&
      text.includes('\n') &&
      !words.some((word) => word.endsWith(key))
    );
  };
  const placesIn = (holder: unknown): NamedLine[] =>
    Object.entries(typeof holder === 'object' ? (holder ?? {}) : {}).flatMap(([key, value]): NamedLine[] => {
      if (/^(?:labels|matchLabels|selector)$/.test(key)) return [];
      const line = source.lineOf(holder, Array.isArray(holder) ? Number(key) : key);
      const text = [value]
        .flat()
        .filter((one) => typeof one === 'string')
        .join(' ');
      const isList = ASSETS.test(key) && items(value).length > 0 && !namesTool(JSON.stringify(value));
      const name =
        isList || isUnread(fields(holder), key, text)
          ? key
          : VARIABLE.exec(Array.isArray(holder) ? text : `${key}=${text}`)?.[1];
      return name === undefined || known.has(line) ? placesIn(value) : [[name, line]];
    });
  return listRemark('unread-texts', source.documents.flatMap(placesIn));
}

/** Matches a field that only the configuration of a stream or consumer has, in JSON or YAML. */
export const CONFIG_FIELD =
  /(?:^|[{,])\s*"?(?:subjects|mirror|sources|filter_subjects?|durable_name|ack_policy)"?\s*:/m;

/**
 * Reports the configurations of streams and consumers that a YAML file holds as text, such as the entries of a
 * ConfigMap, and that none of its commands uses.
 *
 * @param words the words of the file's commands
 */
export function unusedConfigs(source: ImportSource, words: readonly string[]): Remark[] {
  const used = new Set(words.map((word) => fileNameOf(word.replace(/^--\w+=/, ''))));
  const remarksIn = (holder: unknown): Remark[] =>
    Object.entries(typeof holder === 'object' ? (holder ?? {}) : {}).flatMap(([name, value]) => {
      if (typeof value !== 'string') return remarksIn(value);
      const isUnused = CONFIG_FIELD.test(value) && !/\bnats\s/.test(value) && !used.has(name);
      return isUnused ? remark('unused-config', source.lineOf(holder, name), { name }) : [];
    });
  return source.documents.flatMap(remarksIn);
}

/** Whether the import has read a list of arguments or of commands. A tool's name can also be any program's argument. */
function callsTool(words: readonly string[]): boolean {
  const hasScript = words.some((word, at) => (at === 0 || /\s/.test(word)) && namesTool(word));
  return hasScript || addsSomething(words) || natsChangeIn(words) !== null || onlyLooks(words);
}
