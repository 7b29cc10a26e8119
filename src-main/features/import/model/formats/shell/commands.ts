import { fnv1a } from '#basics/subject/transform/partition.ts';
import { Found } from '../../found.ts';
import type { PartialImport, ReadLine } from '../../imported-design.ts';
import { listRemark, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { topicCommandIn } from '../kafka/kafka-command.ts';
import { AddedAssets } from './added-assets.ts';
import { AddedTopics } from './added-topics.ts';
import { isConfigOption } from './config-file.ts';
import { natsCommandIn } from './nats-command.ts';
import { otherCommands } from './other-commands.ts';
import type { Command } from './walk/shell.ts';
import { isOpen, known, textOf } from './walk/value.ts';
import type { Walked } from './walk/walk.ts';

/** Imports what the commands of a script add: `nats stream add`, `nats consumer add`, `nats kv add`, and Kafka's topics. */
export function importCommands(
  { commands, remarks }: Walked,
  source: ImportSource,
): PartialImport & { lines: ReadLine[]; remarks: Remark[] } {
  const found = new Found();
  const assets = new AddedAssets(found, source.around);
  const topics = new AddedTopics(found);
  const others: Command[] = [];
  const chosen: NamedLine[] = [];
  for (const command of withoutRepeats(commands).map(withToolForVariable)) {
    const words = command.words.map(textOf);
    const [ofNats, ofKafka] = [natsCommandIn(words), topicCommandIn(words)];
    if (ofNats !== null) assets.add(command, ofNats);
    else if (ofKafka !== null) topics.add(command, ofKafka);
    else others.push(command);
    const added = found.lines.at(-1);
    if (command.isChosen && (ofNats ?? ofKafka) && added?.became) chosen.push([added.became, added.line]);
  }
  topics.addDescribed(source.text.split('\n'));
  found.remarks.push(
    ...remarks,
    ...topics.remarks(),
    ...otherCommands(others, found.lines.at(-1)?.line ?? 0),
    ...listRemark('by-choice', chosen),
  );
  return {
    ...found.withConfigs('Commands', source.name, assets.streams, assets.consumers),
    connection: fnv1a(JSON.stringify([assets.connections, topics.brokers])),
  };
}

/** A loop that tries again, or whose condition is not decided, gives the same command several times. */
function withoutRepeats(commands: readonly Command[]): Command[] {
  const keyOf = (command: Command) => {
    const { words, line, context, input, files } = command;
    const isAnyOne = words.some(isOpen) && !command.isConditional;
    return isAnyOne
      ? command
      : JSON.stringify([
          line,
          words,
          context,
          input,
          files.size > 0 && words.some((word) => isConfigOption(textOf(word))) && [...files],
        ]);
  };
  return [...Map.groupBy(commands, keyOf).values()].flatMap((same) => same.slice(0, 1));
}

/** A program that only running the script shows, as in `$NATS stream add A`, is known by its arguments. */
function withToolForVariable(command: Command): Command {
  const [first = [], ...args] = command.words;
  if (!isOpen(first) || natsCommandIn(command.words.map(textOf)) !== null) return command;
  const words = [known('nats'), ...args];
  const doubt = remark('variable-as-tool', command.line, { written: textOf(first) });
  return natsCommandIn(words.map(textOf))?.before.length === 0
    ? { ...command, words, doubts: [...command.doubts, doubt] }
    : command;
}
