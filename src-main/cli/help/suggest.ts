import type { Command } from 'commander';
import { nearestName } from '#basics/text/nearest-name.ts';
import { MODULES } from '#features/commands.ts';
import { pathOf } from './examples.ts';
import { refuseUnknown } from './refuse-unknown.ts';

/** Words that people use for the same thing, many from the `nats` command line and from Docker. */
const SYNONYMS: readonly (readonly string[])[] = [
  ['ls', 'list', 'report', 'streams', 'consumers'],
  ['add', 'create', 'new'],
  ['rm', 'remove', 'del', 'delete'],
  ['info', 'show', 'describe'],
  ['edit', 'update'],
  ['put', 'set'],
  ['messages', 'view', 'read', 'tail'],
  ['pub', 'publish', 'send'],
  ['sub', 'subscribe'],
  ['request', 'req'],
  ['obj', 'object'],
  ['status', 'ps', 'nodes', 'cluster', 'server'],
  ['connection', 'context', 'ctx'],
  ['load', 'bench'],
  ['why', 'diagnose', 'doctor'],
  ['audit', 'health'],
  ['open', 'ui', 'gui', 'web', 'window'],
  ['--version', 'version'],
];

/** Maps a command that acts on one node to the command that does the same for the whole lab. */
const WHOLE_LAB = new Map([
  ['start', 'jetlab up'],
  ['stop', 'jetlab down'],
  ['restart', 'jetlab down, then jetlab up'],
]);

/** What `jetlab` accepts besides its commands. The launcher handles `open`. */
const OTHER_WORDS = ['open', '--version'];
const MAX_SUGGESTIONS = 3;

/**
 * Suggests commands for an unknown `word` after `parent`. The word can be a misspelling, a synonym, the beginning of a
 * name, or a command that exists at another level. The kinds of match are tried one after the other, and the first one
 * with results is used.
 */
export function suggestCommands(parent: Command, word: string): string[] {
  const isRoot = parent.parent === null;
  const typed = word.toLowerCase();
  const own = new Map(parent.commands.map((command) => [command.name(), pathOf(command as Command)]));
  if (isRoot) for (const other of OTHER_WORDS) own.set(other, other);
  const paths = (names: readonly (string | null)[]): string[] => names.flatMap((name) => own.get(name ?? '') ?? []);

  const synonyms = SYNONYMS.find((words) => words.includes(typed)) ?? [typed];
  // At the top level, also search the subcommands: `backup` finds `stream backup`. Inside a command, also search the
  // top level.
  const otherLevel = isRoot
    ? parent.commands.flatMap(({ commands }) => commands.map((command) => pathOf(command as Command)))
    : [...MODULES.keys()];
  const plural = `${parent.name()}s`;
  const matches = [
    paths(synonyms),
    synonyms.includes(plural) ? [plural] : [],
    otherLevel.filter((path) => synonyms.includes(path.split(' ').at(-1) ?? '')),
    paths([nearestName(typed, [...own.keys()])]),
    paths([...own.keys()].filter((name) => typed.length > 1 && name.startsWith(typed))),
  ];
  return (matches.find((found) => found.length > 0) ?? []).slice(0, MAX_SUGGESTIONS);
}

/** Adds a suggestion to a command's usage errors: the command or option that the user probably meant. */
export function suggestOnError(command: Command): void {
  command.configureOutput({ outputError: (text, write) => write(withSuggestion(command, text)) });
  // Reports an unknown subcommand as such. Commander would pass the word to the default subcommand, which would then
  // fail with "too many arguments".
  command.hook('preSubcommand', (_, chosen) => {
    const [word = '-'] = command.args;
    const isNamed = [chosen.name(), ...chosen.aliases()].includes(word);
    if (!isNamed && !word.startsWith('-') && chosen.registeredArguments.length === 0) refuseUnknown(command, word);
  });
}

function withSuggestion(command: Command, text: string): string {
  const [first = ''] = text.split('\n');
  // Docker Compose users expect `stop` and `start` without a name to act on everything, so suggest the command for the
  // whole lab.
  const whole = WHOLE_LAB.get(pathOf(command));
  if (whole && first.startsWith('error: missing required argument')) return `${first}\n(For the whole lab: ${whole})\n`;
  const [, kind, word = ''] = /^error: unknown (command|option) '(.*)'$/.exec(first) ?? [];
  const meant =
    kind === 'command'
      ? suggestCommands(command, word).map((path) => `jetlab ${path}`)
      : // Commander itself suggests only options that differ by a typo, not `--deliver-policy` for `--deliver`.
        command.options.flatMap(({ long }) => (word.startsWith('--') && long?.startsWith(word) ? long : []));
  return meant.length === 0 ? text : `${first}\n(Did you mean ${meant.join(' or ')}?)\n`;
}
