import type { Found } from '../../found.ts';
import type { Fields } from '../../imported-design.ts';
import { listRemark, reason, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import { doubtOfTopic } from '../../values/plain-names.ts';
import { keepOfTopic, otherSettings } from '../../values/topic-keep.ts';
import { settingIn, type TopicCommand } from '../kafka/kafka-command.ts';
import { openIn } from './known-values.ts';
import { doubtOfRunner } from './tools.ts';
import type { Command } from './walk/shell.ts';
import { doubtsOf, openTexts, textOf } from './walk/value.ts';

/** Collects the Kafka topics that a script creates or describes. */
export class AddedTopics {
  readonly #found: Found;
  /** The settings that a design has no field for. */
  readonly #unused: NamedLine[] = [];
  readonly #brokers = new Set<string>();

  constructor(found: Found) {
    this.#found = found;
  }

  /** The different brokers that the commands name. */
  get brokers(): string[] {
    return [...this.#brokers];
  }

  /** Takes the topics that a command creates. */
  add({ words, line, doubts, context, isConditional }: Command, command: TopicCommand): void {
    const found = this.#found;
    const settings = Object.fromEntries(command.settings);
    for (const topic of command.topics) addTopic(found, topic, line, settings, openTexts(words));
    for (const word of [...command.unread, ...otherSettings(settings)]) this.#unused.push([word, line]);
    const taken = [...command.topics, ...command.settings.map((setting) => setting.join('='))];
    const brokers = [...[...context, ...command.runner].filter((word) => !word.startsWith('-')), command.brokers].join(
      ' ',
    );
    found.remarks.push(
      ...doubts,
      ...doubtsOf(
        words.filter((word) => taken.some((text) => textOf(word).endsWith(text))),
        line,
      ),
      ...doubtOfRunner(command.runner, line),
      ...(this.#brokers.size > 0 && !this.#brokers.has(brokers) ? [remark('other-brokers', line)] : []),
      ...(isConditional ? [remark('may-not-run', line, { command: 'The command' })] : []),
      ...command.settings.flatMap(([key, value]) =>
        value === settings[key] ? [] : remark('repeated-key', line, { key }),
      ),
    );
    this.#brokers.add(brokers);
  }

  /** Takes the topics in the output of `kafka-topics --describe`. */
  addDescribed(lines: readonly string[]): void {
    for (const [at, line] of lines.entries()) {
      const [, topic, configs = ''] = /^\s*Topic:\s*(\S+)\s.*PartitionCount:(?:.*Configs:\s*(\S+))?/.exec(line) ?? [];
      if (topic === undefined) continue;
      const settings = Object.fromEntries(
        configs
          .split(/,(?=[\w.]+=)/)
          .map(settingIn)
          .filter((setting) => setting !== null),
      );
      addTopic(this.#found, topic, at + 1, settings, []);
      for (const setting of [...(line.match(/PartitionCount|ReplicationFactor/g) ?? []), ...otherSettings(settings)])
        this.#unused.push([setting, at + 1]);
    }
  }

  /** Names the settings that are left out. */
  remarks(): Remark[] {
    return listRemark('topic-settings', this.#unused);
  }
}

/**
 * Adds the subject for a Kafka topic. If part of the topic's name is an unresolved `${NAME}`, that part becomes a
 * placeholder.
 */
function addTopic(found: Found, written: string, line: number, settings: Fields, open: readonly string[]): void {
  const topic = open.reduce((text, one) => text.replaceAll(one, () => one.replace(/^\$(\w+)$/, '$${$1}')), written);
  const first = openIn(written, open);
  if (first !== undefined && (first === written || /\$(?!\{)|`/.test(topic)))
    return found.leftOut(`topic ${written}`, line, reason('unknown-topic', { written: first }));
  found.remarks.push(
    ...(first === undefined ? doubtOfTopic(topic, line) : [remark('unknown-as-placeholder', line, { written: first })]),
  );
  const { facts, why } = keepOfTopic(settings);
  const earlier = found.lines.find((read) => read.found === topic);
  const keep = earlier && found.subjects.find(({ subject }) => subject === earlier.became)?.keep;
  if (earlier && keep !== facts.keep)
    found.remarks.push(remark('topic-twice', line, { topic, keep: String(keep ?? facts.keep) }));
  found.subject(topic, line, facts, why);
}
