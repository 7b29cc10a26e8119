import type { Fields } from './imported-design.ts';
import { otherSettings } from './topic-keep.ts';

const KAFKA_TOPICS = /(?:^|\/)kafka-topics(?:\.sh)?$/;
/** Matches two words of which the second has an unknown value in place of a setting, or of further options. */
const HIDES_SETTING = /^(?:[^-]\S*|-c|--(?:topic-)?config) [$`]| --(?:topic-)?config=[$`]/;

/** Reads the topic settings, such as `retention.ms=604800000`, from the words of a command. */
export function settingsIn(words: readonly string[]): Fields {
  const settings = words.flatMap((word): [string, string][] => {
    const [, key, value = ''] = /^(?:--(?:topic-)?config=)?([\w.]+)=([^]*)/.exec(word) ?? [];
    return key === undefined ? [] : [[key, value]];
  });
  return Object.fromEntries(settings);
}

/** The settings that a command gives more than once, with different values. */
export function repeatedSettings(words: readonly string[]): string[] {
  const last = settingsIn(words);
  const all = words.flatMap((word) => Object.entries(settingsIn([word])));
  return [...new Set(all.filter(([key, value]) => value !== last[key]).map(([key]) => key))];
}

/** Returns the options and settings of a topic-creating command that a design has no field for. */
export function otherOptions(words: readonly string[]): string[] {
  const options = words.flatMap((word) => /^--[\w-]+|^-[pr]$/.exec(word)?.[0] ?? []);
  const unknown = words.filter(
    (word, at) => at > 0 && !KAFKA_TOPICS.test(word) && HIDES_SETTING.test(`${words[at - 1]} ${word}`),
  );
  const isRead = /^--(?:create|topic|config|topic-config|if-not-exists|bootstrap-server|zookeeper|brokers)$/;
  return [
    ...options.filter((option) => !isRead.test(option)),
    ...otherSettings(settingsIn(words)),
    ...new Set([...unknown, ...strayArguments(words)]),
  ];
}

/** The words of `kafka-topics` that belong to no option, such as a second name after `--topic`. */
function strayArguments(words: readonly string[]): string[] {
  const tool = words.findIndex((word) => KAFKA_TOPICS.test(word));
  const takesValue = /^--(?!create$|if-not-exists$)[\w-]+$/;
  return words.filter(
    (word, at) => tool >= 0 && at > tool && !word.startsWith('-') && !takesValue.test(words[at - 1] ?? ''),
  );
}

/** Names a command that changes or deletes a topic; `null` for any other one. */
export function topicChangeIn(words: readonly string[]): string | null {
  const tool = words.map((word) => /(?:^|\/)(kafka-(?:topics|configs)|rpk)(?:\.sh)?$/.exec(word)?.[1]).find(Boolean);
  const verb = words.find((word) => /^(?:--alter|--delete|alter-config|delete)$/.test(word));
  return tool && verb && topicsIn(words).length === 0 ? `${tool} ${verb}` : null;
}

/** The topics that a command creates. */
export function topicsIn(words: readonly string[]): string[] {
  const tool = words.findIndex((word) => KAFKA_TOPICS.test(word));
  if (tool >= 0 && words.includes('--create'))
    return words.flatMap((word, at) =>
      word === '--topic' ? [words[at + 1] ?? ''] : (/^--topic=(.+)/.exec(word)?.slice(1) ?? []),
    );
  const rpk = words.findIndex((word, at) => /(?:^|\/)rpk$/.test(word) && words[at + 1] === 'topic');
  if (rpk < 0 || words[rpk + 2] !== 'create') return [];
  const rest = words.slice(rpk + 3);
  const takesValue = /^-(?!-if-not-exists$|-verbose$|v$)(?:-[\w-]+|\w)$/;
  return rest.filter((word, at) => !word.startsWith('-') && !takesValue.test(rest[at - 1] ?? '') && !/[<>]/.test(word));
}
