import { unset } from './command-values.ts';
import type { Found } from './found.ts';
import type { Fields } from './imported-design.ts';
import { otherOptions, repeatedSettings, settingsIn, topicsIn } from './kafka-command.ts';
import { assumed, type Remark } from './remark.ts';
import { repeatedKey } from './repeated-keys.ts';
import { UNDER_CONDITION, type Command } from './script-command.ts';
import { keepOfTopic, otherSettings } from './topic-keep.ts';
import { listRemark, type FieldPlace } from './unused-fields.ts';

/** Collects the Kafka topics that a script creates or describes. */
export class AddedTopics {
  /** The names of the topics that commands create. */
  readonly names: string[] = [];
  readonly #found: Found;
  /** The settings that a design has no field for. */
  readonly #unused: FieldPlace[] = [];

  constructor(found: Found) {
    this.#found = found;
  }

  /** Takes the topics that a command creates. */
  add({ words, doubts = [], isConditional }: Command, line: number): void {
    const found = this.#found;
    for (const topic of topicsIn(words)) {
      addTopic(found, topic, line, settingsIn(words));
      this.names.push(topic);
    }
    for (const option of otherOptions(words)) this.#unused.push([option, line]);
    for (const doubt of [...doubts, isConditional && `The command ${UNDER_CONDITION}`])
      if (doubt) found.remarks.push(assumed(doubt, line));
    for (const setting of repeatedSettings(words)) found.remarks.push(repeatedKey(setting, line));
  }

  /** Takes the topics in the output of `kafka-topics --describe`. */
  addDescribed(lines: readonly string[]): void {
    for (const [at, line] of lines.entries()) {
      const [, topic, configs = ''] = /^Topic:\s*(\S+)\s.*PartitionCount:(?:.*Configs:\s*(\S+))?/.exec(line) ?? [];
      if (topic === undefined) continue;
      const settings = settingsIn(configs.split(/,(?=[\w.]+=)/));
      addTopic(this.#found, topic, at + 1, settings);
      for (const setting of [...(line.match(/PartitionCount|ReplicationFactor/g) ?? []), ...otherSettings(settings)])
        this.#unused.push([setting, at + 1]);
    }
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
  const { facts, why } = keepOfTopic(settings);
  const earlier = found.lines.find((read) => read.found === topic);
  const keep = earlier && found.subjects.find(({ subject }) => subject === earlier.became)?.keep;
  if (earlier && keep !== facts.keep)
    found.remarks.push(
      assumed(`${topic} is created twice, with different retention. The design has keep ${keep ?? facts.keep}.`, line),
    );
  found.subject(topic, line, facts, why);
}
