import type { Found } from '../../found.ts';
import type { Fields } from '../../imported-design.ts';
import { assumed, type Remark } from '../../remarks/remark.ts';
import { listRemark, type FieldPlace } from '../../remarks/unused-fields.ts';
import { repeatedKey } from '../../source/repeated-keys.ts';
import { doubtOfTopic } from '../../values/plain-names.ts';
import { keepOfTopic, otherSettings } from '../../values/topic-keep.ts';
import { settingIn, type TopicCommand } from '../kafka/kafka-command.ts';
import { unset } from './command-values.ts';
import { UNDER_CONDITION, type Command } from './script-command.ts';
import { doubtOfRunner } from './shell-doubts.ts';

/** Collects the Kafka topics that a script creates or describes. */
export class AddedTopics {
  /** The names of the topics that commands create. */
  readonly names: string[] = [];
  readonly #found: Found;
  /** The settings that a design has no field for. */
  readonly #unused: FieldPlace[] = [];
  readonly #brokers = new Set<string>();

  constructor(found: Found) {
    this.#found = found;
  }

  /** The different brokers that the commands name. */
  get brokers(): string[] {
    return [...this.#brokers];
  }

  /** Takes the topics that a command creates. */
  add({ doubts = [], isConditional }: Command, command: TopicCommand, line: number): void {
    const found = this.#found;
    const settings = Object.fromEntries(command.settings);
    for (const topic of command.topics) addTopic(found, topic, line, settings);
    this.names.push(...command.topics);
    for (const word of [...command.unread, ...otherSettings(settings)]) this.#unused.push([word, line]);
    for (const doubt of [
      ...doubts,
      doubtOfRunner(command.runner),
      this.#doubtOfBrokers(command),
      isConditional && `The command ${UNDER_CONDITION}`,
    ])
      if (doubt) found.remarks.push(assumed(doubt, line));
    for (const [name, value] of command.settings)
      if (value !== settings[name]) found.remarks.push(repeatedKey(name, line));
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
      addTopic(this.#found, topic, at + 1, settings);
      for (const setting of [...(line.match(/PartitionCount|ReplicationFactor/g) ?? []), ...otherSettings(settings)])
        this.#unused.push([setting, at + 1]);
    }
  }

  #doubtOfBrokers({ runner, brokers: named }: TopicCommand): string | false {
    const brokers = [...runner.filter((word) => !word.startsWith('-')), named].join(' ');
    const isOther = this.#brokers.size > 0 && !this.#brokers.has(brokers);
    this.#brokers.add(brokers);
    return (
      isOther && 'The command may reach other brokers than an earlier one. The design has all topics in one cluster.'
    );
  }

  /** Names the settings that are left out. */
  remarks(): Remark[] {
    return listRemark('Jetlab left out these settings of topics:', this.#unused);
  }
}

/**
 * Adds the subject for a Kafka topic. If part of the topic's name is an unresolved `${NAME}`, that part becomes a
 * placeholder.
 */
function addTopic(found: Found, topic: string, line: number, settings: Fields): void {
  const open = unset(topic);
  const unknown = `Jetlab cannot work out what ${open} is.`;
  if (open === topic || /\$(?!\{)|`/.test(topic)) return found.leftOut(`topic ${topic}`, line, unknown);
  if (open !== null) found.remarks.push(assumed(`${unknown} The subject has a placeholder for it.`, line));
  else found.remarks.push(...doubtOfTopic(topic, line));
  const { facts, why } = keepOfTopic(settings);
  const earlier = found.lines.find((read) => read.found === topic);
  const keep = earlier && found.subjects.find(({ subject }) => subject === earlier.became)?.keep;
  if (earlier && keep !== facts.keep)
    found.remarks.push(
      assumed(`${topic} is created twice, with different retention. The design has keep ${keep ?? facts.keep}.`, line),
    );
  found.subject(topic, line, facts, why);
}
