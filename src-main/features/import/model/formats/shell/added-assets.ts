import { type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import type { Found } from '../../found.ts';
import { assumed, assumedNanoseconds, assumedWildcard, changed, leftOut } from '../../remarks/remark.ts';
import type { ImportSource } from '../../source/source.ts';
import { assumedBucketDefaults } from '../../values/buckets.ts';
import { ToolDefaults } from '../../values/tool-defaults.ts';
import type { Asset } from './asset.ts';
import { commaFilters } from './comma-filters.ts';
import { unset, withKnownValues } from './command-values.ts';
import { containerVariables } from './container-variables.ts';
import { assetOf } from './nats-asset.ts';
import { connectionOf, doubtOfConnection, type Connection, type NatsCommand } from './nats-command.ts';
import { UNDER_CONDITION, type Command } from './script-command.ts';
import { doubtOfArguments, doubtOfRunner } from './shell-doubts.ts';
import { doubtOfConfig, type WrittenFile } from './written-files.ts';

/** Matches a here-document with a quoted delimiter, in which the shell fills in nothing. */
const QUOTED_HERE_DOCUMENT = /<<-?[ \t]*['"](\w+)['"][^]{0,10000}?^[ \t]*\1$/gm;
const EXPANDED_HERE_DOCUMENT = /<<-?[ \t]*(\w+)[^]{0,10000}?^[ \t]*\1$/gm;
/** Matches a description or metadata in single quotes that no other tool would fill in. */
const QUOTED_TEXT = /(?<=--(?:description|metadata)[ =]')(?:(?!\{\{)[^'$\n])+(?=')/g;
/** Matches `{a,b}` and `{1..3}`, which bash expands and sh does not. */
const BRACES = /(?<![${])\{[\w.*>-]*(?:,|\.\.)[\w.*>,-]*\}/;
/** Matches the options that send a command to the JetStream of another domain or account. */
const OTHER_DOMAIN = /^--(?:js-domain|domain|js-api-prefix)(?==|$)/;

/** Collects the streams, buckets and consumers that the `nats` commands of a script add. */
export class AddedAssets {
  readonly streams: PlannedStream[] = [];
  readonly consumers: PlannedConsumer[] = [];
  /** The arguments of the imported commands, without the connection options. */
  readonly arguments: string[] = [];
  readonly defaults = new ToolDefaults('the nats command');
  /** The line at which the first imported command runs. */
  firstLine = Infinity;
  readonly #found: Found;
  readonly #files: readonly WrittenFile[];
  readonly #quotedDocuments: string[];
  readonly #expandedDocuments: string[];
  readonly #quotedTexts: string[];
  readonly #containerVariables: Set<string>;
  /** The different ways to connect, in the order of their first use. */
  readonly #connections = new Map<string, Connection>();

  constructor(source: ImportSource, files: readonly WrittenFile[], found: Found) {
    this.#found = found;
    this.#files = files;
    this.#quotedDocuments = source.uncommented.match(QUOTED_HERE_DOCUMENT) ?? [];
    this.#expandedDocuments = source.uncommented.match(EXPANDED_HERE_DOCUMENT) ?? [];
    this.#quotedTexts = source.uncommented.match(QUOTED_TEXT) ?? [];
    this.#containerVariables = containerVariables(source);
  }

  /** The different ways in which the commands connect. */
  get connections(): Connection[] {
    return [...this.#connections.values()];
  }

  /** Takes what a command adds, or says why it is left out. */
  add(written: Command, command: NatsCommand, line: number): void {
    const found = this.#found;
    const { words, outerLine = written.line, literals = [] } = written;
    const asset = assetOf(command, outerLine, this.#files);
    const { name, stream, config, problems, defaults = [], zeros } = asset;
    const shown = titleOf(command, asset);
    for (const [, variable = ''] of command.options.join(' ').matchAll(/\$[({]?(\w+)/g))
      if (this.#containerVariables.has(variable))
        found.remarks.push(leftOut(`Jetlab does not fill in ${variable} from the environment of a container.`, line));
    const texts = command.options.filter((word) => this.#quotedTexts.includes(word.replace(/^--\w+=/, '')));
    const reason = whyLeftOut({ ...command, options: command.options.filter((word) => !texts.includes(word)) }, asset);
    if (reason !== null) return found.leftOut(shown, line, reason);

    const is = command.is === 'consumer' ? 'consumer' : 'stream';
    // A command without `literals` does not go through a shell.
    const expanded = written.literals ? words.filter((word) => !literals.includes(word)) : [];
    const known = withKnownValues(
      is,
      config,
      problems,
      {
        words: [...literals, ...texts],
        documents: this.#quotedDocuments,
        expanded: [...expanded, ...this.#expandedDocuments],
      },
      (subject, pattern) => found.remarks.push(assumedWildcard(subject, pattern, line)),
    );
    const remote = words.map((word) => OTHER_DOMAIN.exec(word)?.[0]).find(Boolean);
    if (remote !== undefined) problems.push(`${remote}, because a design has one JetStream domain`);
    found.remarks.push(
      ...this.#doubts(written, command, shown).map((doubt) => assumed(doubt, line)),
      ...commaFilters(command, line),
      ...(asset.doubtfulDurations ?? []).map((key) => assumedNanoseconds(key, name, line)),
    );
    if (command.is !== is && problems.length > 0) found.remarks.push(assumedBucketDefaults(name, line));
    if (zeros) found.remarks.push(changed(zeros, line));
    if (written.isConditional) found.remarks.push(assumed(`${shown} ${UNDER_CONDITION}`, line));

    this.firstLine = Math.min(this.firstLine, outerLine);
    this.arguments.push(...command.options);
    this.defaults.add(known, defaults, line);
    if (is === 'consumer') this.consumers.push({ ...known, stream: stream ?? '' });
    else this.streams.push({ ...known, name });
    const became = is === 'stream' ? String(config['name'] ?? name) : `${stream}/${name}`;
    const why = problems.length === 0 ? '' : `Left out: ${problems.join(', ')}.`;
    found.lines.push({ part: '', line, found: shown, is, became, why });
  }

  #doubts({ words, unprotected, doubts = [] }: Command, command: NatsCommand, shown: string): string[] {
    const connection = connectionOf(command, words);
    const key = JSON.stringify(connection);
    const [first = connection] = this.#connections.values();
    const elsewhere = this.#connections.has(key) ? null : doubtOfConnection(connection, first);
    this.#connections.set(key, connection);
    return [
      unprotected &&
        `Jetlab takes ${unprotected} as it is written. A shell that gets it outside single quotes reads a variable in it.`,
      ...doubts,
      doubtOfRunner(command.before),
      doubtOfArguments(command),
      doubtOfConfig(command, this.#files),
      elsewhere && `${shown} ${elsewhere}`,
    ].filter((doubt) => typeof doubt === 'string');
  }
}

/** The command with its names and without its options: `nats consumer add ORDERS billing`. */
function titleOf({ is }: NatsCommand, { stream, name }: Asset): string {
  const typed = is === 'kv' || is === 'object' ? name.replace(/^(?:KV|OBJ)_/, '') : name;
  return ['nats', is, 'add', stream, typed].filter(Boolean).join(' ');
}

function whyLeftOut({ is, options }: NatsCommand, { stream, name, refusal }: Asset): string | null {
  const open = unset(name) ?? unset(stream ?? '');
  if (open !== null) return `Jetlab cannot work out what ${open} is.`;
  const braces = options.map((word) => BRACES.exec(word)?.[0]).find(Boolean);
  if (braces !== undefined) return `Jetlab does not read ${braces}, which some shells expand outside quotes.`;
  if (/[<>]/.test(`${stream}${name}`)) return 'A name with < or > is a placeholder.';
  if (refusal !== undefined) return refusal;
  if (stream === '') return 'Jetlab finds no stream of the consumer.';
  if (name === '') return is === 'consumer' ? 'Jetlab finds no name of the consumer.' : 'Jetlab finds no name of it.';
  return null;
}
