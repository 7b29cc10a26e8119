/**
 * A command that creates Kafka topics. Each of its words is in one of the fields, unless it only selects the action.
 */
export interface TopicCommand {
  /** The words before the tool, such as `docker exec kafka`. */
  runner: string[];
  topics: string[];
  /** The settings of the topics, such as `retention.ms`, in the order in which they are given. */
  settings: [name: string, value: string][];
  brokers: string;
  /** The options that a design has no field for, and the words that Jetlab does not understand. */
  unread: string[];
}

const KAFKA_TOPICS = /(?:^|\/)kafka-topics(?:\.sh)?$|kafka-topics\.bat$/;
const RPK = /(?:^|\/)rpk$/;
/** Matches an option, and captures its name and a value in the same word: `--topic=a`, `-p3`. */
const OPTION = /^(--[\w-]+|-\w)=?([^]+)?$/;
const WITHOUT_EFFECT = new Set(['--create', '--if-not-exists', '--verbose', '-v']);
const WITHOUT_VALUE = new Set(['--compact', '--dry', '-d', '--force', '--help', '-h']);

/** Parses a command of `kafka-topics` or `rpk` that creates topics; `null` for any other one. */
export function topicCommandIn(words: readonly string[]): TopicCommand | null {
  const verb = words.findIndex((word, at) => word === 'topic' && words[at + 1] === 'create');
  const tool = words.findIndex((word, at) =>
    KAFKA_TOPICS.test(word)
      ? words.includes('--create')
      : RPK.test(word) && verb > at && /^(?:topic$|-)/.test(words[at + 1] ?? ''),
  );
  if (tool < 0) return null;
  const isRpk = RPK.test(words[tool] ?? '');
  const command: TopicCommand = { runner: words.slice(0, tool), topics: [], settings: [], brokers: '', unread: [] };
  const rest = (isRpk ? words.toSpliced(verb, 2) : words).slice(tool + 1).filter((word) => !WITHOUT_EFFECT.has(word));
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, option, joined] = OPTION.exec(word) ?? [];
    if (option === undefined) {
      (isRpk ? command.topics : command.unread).push(word);
      continue;
    }
    const hasValue = !WITHOUT_VALUE.has(option) && !/^-\D/.test(rest[0] ?? '');
    addOption(command, option, joined ?? (hasValue ? rest.shift() : undefined) ?? '');
  }
  return command.topics.length === 0 ? null : command;
}

function addOption(command: TopicCommand, option: string, value: string): void {
  if (option === '--topic') (command.topics.length === 0 ? command.topics : command.unread).push(value);
  else if (
    /^--(?:bootstrap-server|zookeeper|brokers)$/.test(option) ||
    (option === '-X' && value.startsWith('brokers='))
  )
    command.brokers = value;
  else if (/^(?:-c|--config|--topic-config)$/.test(option)) {
    const setting = settingIn(value);
    if (setting === null) command.unread.push(value || option);
    else command.settings.push(setting);
  } else command.unread.push(option);
}

/** Splits a text such as `retention.ms=604800000`; `null` if it is no setting. */
export function settingIn(text: string): [name: string, value: string] | null {
  const [, name, value = ''] = /^([\w.]+)=([^]*)/.exec(text) ?? [];
  return name === undefined ? null : [name, value];
}

/** The topics that a command creates. */
export function topicsIn(words: readonly string[]): string[] {
  return topicCommandIn(words)?.topics ?? [];
}

/** Names a command that changes or deletes a topic; `null` for any other one. */
export function topicChangeIn(words: readonly string[]): string | null {
  const tool = words
    .map((word) => /(?:^|\/)(kafka-(?:topics|configs)|rpk)(?:\.sh|\.bat)?$/.exec(word)?.[1])
    .find(Boolean);
  const verb = words.find((word) => /^(?:--alter|--delete|alter-config|delete)$/.test(word));
  return tool && verb && topicsIn(words).length === 0 ? `${tool} ${verb}` : null;
}
