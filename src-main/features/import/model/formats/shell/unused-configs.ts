import { leftOut, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { fileNameOf, type Command } from './script-command.ts';

/** Matches a field that only the configuration of a stream or consumer has, in JSON or YAML. */
const FIELD = /(?:^|[{,])\s*"?(?:subjects|mirror|sources|filter_subjects?|durable_name|ack_policy)"?\s*:/m;
const NAME = /\b(?:durable_)?name"?\s*:\s*"?([\w-]+)/g;

/**
 * Reports the configurations of streams and consumers that a YAML file holds as text, such as the entries of a
 * ConfigMap, and that none of its commands uses.
 *
 * @param names the streams and consumers that the commands have added
 */
export function unusedConfigs(source: ImportSource, commands: readonly Command[], names: readonly string[]): Remark[] {
  const files = new Set(commands.flatMap(({ words }) => words.map((word) => fileNameOf(word.replace(/^--\w+=/, '')))));
  const isUsed = (key: string, text: string): boolean =>
    files.has(key) || [...text.matchAll(NAME)].some(([, name = '']) => names.includes(name));
  const remarksIn = (value: unknown): Remark[] =>
    value === null || typeof value !== 'object'
      ? []
      : Object.entries(value).flatMap(([key, inner]) => {
          if (typeof inner !== 'string') return remarksIn(inner);
          if (!FIELD.test(inner) || /\bnats\s/.test(inner) || isUsed(key, inner)) return [];
          const text = `${key} has the configuration of a stream or consumer that no command adds. Import it by itself.`;
          return [leftOut(text, source.lineOf(value, key))];
        });
  return source.documents.flatMap(remarksIn);
}
