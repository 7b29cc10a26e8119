import { listRemark, remark, type NamedLine, type Remark } from '../../remarks/remark.ts';
import { topicChangeIn } from '../kafka/kafka-command.ts';
import { definitionIn } from './definition.ts';
import { openIn } from './known-values.ts';
import { commandName, natsChangeIn, onlyLooks, withoutGlobalOptions } from './nats-command.ts';
import type { Command } from './walk/shell.ts';
import { isOpen, openTexts, textOf } from './walk/value.ts';

/** Matches the programs that need no mention, because they change nothing in a cluster. */
const HARMLESS = /^(?:sleep|wait|cd|mkdir|grep|date|which|type|hash|head|tail|trap|\d*|---)$/;

/**
 * Names the commands of a script that add nothing to a design, except those that only look or print.
 *
 * @param lastAdded the line of the last command that adds something. A removal before it only makes room
 */
export function otherCommands(commands: readonly Command[], lastAdded: number): Remark[] {
  const others: NamedLine[] = [];
  const remarks = commands.flatMap((command) => {
    const own = remarkOf(command, lastAdded);
    const words = command.words.map(textOf);
    const name = commandName(words);
    const isQuiet =
      command.isCaptured === true || HARMLESS.test(name) || onlyLooks(words) || /^command -[vV]/.test(words.join(' '));
    if (own === null && !isQuiet) others.push([name, command.line]);
    return own ?? [];
  });
  return [...remarks, ...listRemark('other-commands', others)];
}

function remarkOf({ words: values, line, isConditional }: Command, lastAdded: number): Remark | null {
  const words = values.map(textOf);
  const [first = '', second = ''] = words;
  const change = natsChangeIn(words) ?? topicChangeIn(words);
  if (change !== null && / (?:rm|del)\w*$/.test(change) && line < lastAdded)
    return remark('early-removal', line, { command: change });
  if (change !== null) return remark(isConditional ? 'conditional-change' : 'unread-change', line, { command: change });
  const definition = onlyLooks(words) ? null : definitionIn(words.join(' '));
  if (definition !== null) return remark('unread-definition', line, { command: definition });
  if (/^\{[{%]/.test(first)) return remark('template-control', line, { action: first });
  // An open word in the place of `stream` or `add` can stand for them.
  const own = first === 'nats' ? withoutGlobalOptions(words.slice(1)).slice(0, 2) : [];
  const isOpenVerb =
    openIn(own, openTexts(values)) !== undefined && !/^(?:pub|req|sub|reply|context)/.test(own[0] ?? '');
  if (isOpenVerb) return remark('unknown-command', line, { command: words.slice(0, 4).join(' ') });
  if (values.every(isOpen) && !first.includes('/'))
    return remark('unknown-command', line, { command: words.join(' ') });
  if (/^--\w/.test(first)) return remark('stray-options', line);
  const script = /^(?:source|\.|(?:\S*\/)?(?:ba)?sh)$/.test(first) ? second : first;
  return script.endsWith('.sh') && !script.includes('kafka-') ? remark('unread-script', line, { script }) : null;
}
