import { type PlannedConsumer, type PlannedStream } from '#features/design/model/document.ts';
import type { Found } from '../../found.ts';
import { placed, reason, remark, wildcardFor, type Reason, type Remark } from '../../remarks/remark.ts';
import type { Surroundings } from '../../source/source.ts';
import { toolDefaults } from '../../values/tool-defaults.ts';
import type { Asset } from './asset.ts';
import { commaFilters } from './comma-filters.ts';
import { configPathIn, contentOf, fileAt } from './config-file.ts';
import { knownValues, openIn } from './known-values.ts';
import { assetOf } from './nats-asset.ts';
import { connectionOf, type Connection, type NatsCommand } from './nats-command.ts';
import { doubtOfRunner } from './tools.ts';
import type { Command } from './walk/shell.ts';
import { doubtsOf, openTexts, textOf } from './walk/value.ts';

/** Matches the options that send a command to the JetStream of another domain or account. */
const OTHER_DOMAIN = /^--(?:js-domain|domain|js-api-prefix)(?==|$)/;

/** Collects the streams, buckets and consumers that the `nats` commands of a script add. */
export class AddedAssets {
  readonly streams: PlannedStream[] = [];
  readonly consumers: PlannedConsumer[] = [];
  /** The different ways in which the commands connect, in the order of their first use. */
  readonly connections: Connection[] = [];
  readonly #found: Found;
  readonly #around: Surroundings;

  constructor(found: Found, around: Surroundings) {
    this.#found = found;
    this.#around = around;
  }

  /** Takes what a command adds, or says why it is left out. */
  add(written: Command, command: NatsCommand): void {
    const found = this.#found;
    const { line } = written;
    const path = configPathIn(command.options);
    const file = path === undefined ? [] : fileAt(path, written, this.#around);
    const values = [
      ...written.words.slice(command.before.length).filter((word) => command.options.includes(textOf(word))),
      file ?? [],
    ];
    const open = openTexts(values);
    const asset = assetOf(command, () => contentOf(file));
    const { name, stream, defaults = [], remarks = [] } = asset;
    const shown = titleOf(command, asset);
    const refusal = whyLeftOut(command, asset, open);
    if (refusal !== null)
      return found.leftOut(shown, line, refusal.code === 'unread-config' ? [refusal, ...asset.problems] : refusal);

    const is = command.is === 'consumer' ? 'consumer' : 'stream';
    const { config, problems, widened } = knownValues(is, asset.config, open);
    const option = written.words.map((word) => OTHER_DOMAIN.exec(textOf(word))?.[0]).find(Boolean);
    const why = [...asset.problems, ...problems, ...(option === undefined ? [] : [reason('other-domain', { option })])];
    found.remarks.push(
      ...widened.map(({ subject, written: pattern }) => wildcardFor(subject, pattern, line)),
      ...doubtsOf(values, line),
      ...this.#doubtsOfPlace(written, command, shown),
      ...commaFilters(command, line),
      ...remarks.map((one) => placed(one, line)),
      ...(command.is !== is && why.length > 0 ? [remark('bucket-defaults', line, { stream: name })] : []),
      ...(written.isConditional ? [remark('may-not-run', line, { command: shown })] : []),
      ...toolDefaults('the nats command', config, defaults, line),
    );
    if (is === 'consumer') this.consumers.push({ ...config, stream: stream ?? '' });
    else this.streams.push({ ...config, name });
    const became = is === 'stream' ? String(config['name'] ?? name) : `${stream}/${name}`;
    found.lines.push({ part: '', line, found: shown, is, became, why, isPartial: true });
  }

  /** What the programs before a command, and its options for connecting, leave in doubt. */
  #doubtsOfPlace(
    { words, line, context, doubts }: Command,
    { before, options }: NatsCommand,
    command: string,
  ): Remark[] {
    const connection = connectionOf([...context, ...before], words.slice(before.length).map(textOf));
    const [first = connection] = this.connections;
    const isNew = !this.connections.some(
      ({ servers, login }) => servers === connection.servers && login === connection.login,
    );
    if (isNew) this.connections.push(connection);
    const word = before.includes('ssh') ? options.find((option) => /[\s<>$'"]/.test(option)) : undefined;
    return [
      ...doubts,
      ...doubtOfRunner(before, line),
      ...(word === undefined ? [] : [remark('through-ssh', line, { word })]),
      ...(/sh -\w*c$/.test(before.join(' ')) ? [remark('after-script', line)] : []),
      ...(isNew && first !== connection
        ? [remark(first.servers === connection.servers ? 'other-login' : 'other-servers', line, { command })]
        : []),
    ];
  }
}

/** The command with its names and without its options: `nats consumer add ORDERS billing`. */
function titleOf({ is }: NatsCommand, { stream, name }: Asset): string {
  const typed = is === 'kv' || is === 'object' ? name.replace(/^(?:KV|OBJ)_/, '') : name;
  return ['nats', is, 'add', stream, typed].filter(Boolean).join(' ');
}

function whyLeftOut(
  { is, before }: NatsCommand,
  { stream, name, refusal }: Asset,
  open: readonly string[],
): Reason | null {
  const written = openIn([name, stream], open);
  if (before.includes('xargs')) return reason('through-xargs');
  if (written !== undefined) return reason('unknown-name', { written });
  if (/[<>]/.test(`${stream}${name}`)) return reason('placeholder-name');
  if (refusal !== undefined) return refusal;
  if (stream === '') return reason('no-stream');
  return name === '' ? reason('no-name', { kind: is === 'kv' || is === 'object' ? 'bucket' : is }) : null;
}
