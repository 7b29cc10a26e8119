import type { Command } from 'commander';
import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { natsError } from '#basics/errors/nats-errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { visibleJson } from '#basics/text/visible-text.ts';
import { comingTime, integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { requireLossConfirmed } from '#cli/confirm-loss.ts';
import { withLab, type Lab } from '#cli/lab.ts';
import { consumerCode, type CodeLanguage } from '#features/codegen/model/config/index.ts';
import { ARGUMENT_HELP, assignedFields, fieldValues, withFieldOptions } from '#features/config/cli/config-options.ts';
import {
  consumerFields,
  filtersOf,
  readConsumerConfig,
  type ConsumerConfig,
} from '#features/config/model/consumer/index.ts';
import { storedOtherwise } from '#features/config/model/stored-otherwise.ts';
import type { InputOf } from '#features/contracts.ts';
import { readConfigFile } from '#features/stream/cli/config-file.ts';
import { languageOption } from '#features/stream/cli/stream-files.ts';
import type { ConsumerDetail } from '#features/stream/model/consumer.ts';
import { ledBy } from '#features/target/cli/led-by.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import { consumerError } from '../model/errors.ts';
import { describeLosses, reasonOfLoss } from '../model/retained.ts';
import { addNextCommand } from './next.ts';

const FIELDS = consumerFields.filter(({ name }) => name !== 'name' && name !== 'durable_name');
const PRESET = { ack_policy: 'explicit' };
const KEEP = [
  '--keep-messages',
  'in a work queue: also deliver waiting messages that only the new filter matches, and again those in flight (2.14)',
] as const;
const CONFIRM = [
  '--confirm <name>',
  'repeat the name of the consumer, if the change deletes messages or the consumer',
] as const;

export function consumerCommand(consumer: Command, cli: () => Cli): void {
  withFieldOptions(consumer.command('add <stream> <name>').alias('create'), FIELDS, { preset: PRESET })
    .description('create a durable consumer; without --deliver-subject, clients pull from it')
    .addHelpText('after', ARGUMENT_HELP)
    .action((stream: string, name: string, _: unknown, command: Command) =>
      withLab(cli(), async (lab) => {
        const config = { ...fieldValues(command, FIELDS, PRESET), durable_name: name.trim() };
        const askedAt = Date.now();
        const detail = readBack(cli(), config, await lab.host.call('consumer.create', { stream, config }));
        const isNew = Date.parse(detail.created) >= askedAt;
        cli().out.answer(detail, () =>
          isNew
            ? `Created ${detail.name} of ${stream}${ledBy(detail.cluster.leader)}.`
            : `${detail.name} of ${stream} already exists with this configuration.`,
        );
        await warnOfNoMatch(lab, cli(), detail);
      }),
    );
  consumer
    .command('info <stream> <name>')
    .description('show the configuration and state of a consumer as JSON, or code that creates it')
    .addOption(languageOption())
    .action((stream: string, name: string, options: { as?: CodeLanguage }) =>
      withLab(cli(), async (lab) => {
        const detail = await lab.host.call('consumer.get', { stream, name });
        const to = await lab.host.call('site.help', null);
        const code = options.as === undefined ? null : consumerCode(stream, detail.config, options.as, to);
        cli().out.document(code ?? detail, code?.text ?? visibleJson(JSON.stringify(detail, null, 2)));
      }),
    );
  addNextCommand(consumer, cli);
  consumer
    .command('apply <file>')
    .description(
      'create or change a consumer from a file with the output of `consumer info` as JSON or for NACK; missing fields get their default values',
    )
    .option('--stream <name>', 'the stream of the consumer (default: the one that the file names)')
    .option(...KEEP)
    .option(...CONFIRM)
    .action((file: string, options: { stream?: string } & LossOptions) =>
      withLab(cli(), async (lab) => {
        const { config, stream: named } = await readConfigFile(file, 'consumer', readConsumerConfig);
        const stream = options.stream ?? named;
        if (stream === null) {
          const reason = `${file} does not name the stream of the consumer`;
          throw natsError('invalid-config', { field: null, reason, advice: 'Name it with --stream.' });
        }
        const { done, detail } = await apply(lab, cli(), stream, config, options);
        cli().out.answer({ stream, name: detail.name, done }, () => `${detail.name} of ${stream} ${done}.`);
        await warnOfNoMatch(lab, cli(), detail);
      }),
    );
  consumer
    .command('edit <stream> <name> <field=value...>')
    .description('change single fields of a consumer, such as max_ack_pending=5000')
    .option(...KEEP)
    .option(...CONFIRM)
    .action((stream: string, name: string, words: string[], options: LossOptions) =>
      withLab(cli(), async (lab) => {
        const changes: Partial<ConsumerConfig> = assignedFields(FIELDS, words);
        const { config, revision } = await lab.host.call('consumer.get', { stream, name });
        // A consumer has either `filter_subject` or `filter_subjects`, so a change to one replaces both.
        const { filter_subject, filter_subjects, ...rest } = config;
        const isFiltered = changes.filter_subject !== undefined || changes.filter_subjects !== undefined;
        const next = { ...rest, ...(isFiltered ? {} : { filter_subject, filter_subjects }), ...changes };
        const detail = await update(lab, cli(), { stream, config: next as ConsumerConfig, revision }, options);
        cli().out.answer(detail, () => `Changed ${name} of ${stream}.`);
        await warnOfNoMatch(lab, cli(), detail);
      }),
    );
  consumer
    .command('reset <stream> <name>')
    .description('let a consumer continue from another message')
    .requiredOption('--to <sequence>', 'the sequence of the message, or "first"', position)
    .option(...CONFIRM)
    .action((stream: string, name: string, { to, confirm }: { to: ResetTo; confirm?: string }) =>
      withLab(cli(), async (lab) => {
        await requireAccepted(lab, cli(), stream, { kind: 'reset', name, to }, { confirm });
        if (to.at === 'sequence') await confirmSkipAhead(lab, cli(), { stream, name, sequence: to.sequence }, confirm);
        const reset = await lab.host.call('consumer.reset', { stream, name, to });
        cli().out.answer(reset, () => `${name} continues at sequence ${reset.sequence}.`);
      }),
    );
  consumer
    .command('unpin <stream> <name> <group>')
    .description('let another client of a priority group take over')
    .action((stream: string, name: string, group: string) =>
      withLab(cli(), async (lab) => {
        await lab.host.call('consumer.unpin', { stream, name, group });
        cli().out.answer({ stream, name, group }, () => `Unpinned ${group} of ${name}.`);
      }),
    );
  consumer
    .command('pause <stream> <name>')
    .description('pause a consumer until a time')
    .requiredOption('--until <time>', 'a time such as 2026-12-01T08:00:00Z, or how long: 7d', comingTime)
    .action((stream: string, name: string, { until }: { until: string }) =>
      withLab(cli(), async (lab) => {
        const detail = await lab.host.call('consumer.pause', { stream, name, until });
        cli().out.answer(detail, () => `Paused ${name} until ${until}.`);
      }),
    );
  consumer
    .command('resume <stream> <name>')
    .description('resume a paused consumer')
    .action((stream: string, name: string) =>
      withLab(cli(), async (lab) => {
        const detail = await lab.host.call('consumer.resume', { stream, name });
        cli().out.answer(detail, () => `Resumed ${name}.`);
      }),
    );
  consumer
    .command('rm <stream> <name>')
    .description('delete a consumer; an interest stream then deletes what only this consumer needs')
    .requiredOption('--confirm <name>', 'repeat the name of the consumer to confirm')
    .action((stream: string, name: string, { confirm }: { confirm: string }) =>
      withLab(cli(), async (lab) => {
        await requireAccepted(lab, cli(), stream, { kind: 'remove', name }, { confirm });
        await lab.host.call('consumer.remove', { stream, name, confirm });
        cli().out.answer({ stream, name }, () => `Deleted consumer ${name} of ${stream}.`);
      }),
    );
}

type ResetTo = { at: 'first' } | { at: 'sequence'; sequence: number };

function position(text: string): ResetTo {
  return text === 'first' ? { at: 'first' } : { at: 'sequence', sequence: integer(1, Number.MAX_SAFE_INTEGER)(text) };
}

interface LossOptions {
  keepMessages?: boolean;
  confirm?: string | undefined;
}

/** Refuses a change that makes the stream delete messages, until the user has accepted it. */
async function requireAccepted(
  lab: Lab,
  cli: Cli,
  stream: string,
  change: InputOf<'consumer.losses'>['change'],
  { confirm }: Pick<LossOptions, 'confirm'>,
): Promise<void> {
  const losses = await lab.host.call('consumer.losses', { stream, change }).catch((error: unknown) => {
    // After an election the change would succeed unchecked. Any other cause refuses the change too, or is an account
    // that may not read the stream.
    if (confirm !== change.name && error instanceof JetlabError && isTransient(error)) throw error;
    return null;
  });
  if (losses === null) return;
  const lost = describeLosses(losses);
  const reason = reasonOfLoss(change.kind, change.name, losses);
  if (confirm === change.name) return cli.out.remark(`${stream} deletes ${lost}. ${reason}`);
  const canKeep = change.kind === 'filter' && !losses.isAtOnce;
  throw consumerError('consumer-change-loses', { stream, consumer: change.name, lost, reason, canKeep });
}

/** The server accepts a sequence that its stream has not reached. */
async function confirmSkipAhead(
  { host }: Lab,
  cli: Cli,
  { stream, name, sequence }: { stream: string; name: string; sequence: number },
  confirm: string | undefined,
): Promise<void> {
  const last = (await host.call('stream.get', { name: stream })).state.last_seq;
  if (sequence <= last + 1) return;
  const effect = `${stream} ends at sequence ${last}, so ${name} skips the next ${formatCountOf(sequence - last - 1, 'message')}.`;
  requireLossConfirmed(cli, { name, effect }, confirm);
}

async function update(
  lab: Lab,
  cli: Cli,
  input: { stream: string; config: ConsumerConfig; revision: string },
  { keepMessages: keepsMessages = false, confirm }: LossOptions,
): Promise<ConsumerDetail> {
  const { stream, config } = input;
  const change = {
    kind: 'filter',
    name: config.durable_name || config.name || '',
    filters: filtersOf(config),
  } as const;
  if (!keepsMessages) await requireAccepted(lab, cli, stream, change, { confirm });
  await confirmExpiry(lab, cli, { stream, name: change.name, threshold: config.inactive_threshold ?? 0 }, confirm);
  return readBack(cli, config, await lab.host.call('consumer.update', { ...input, keepsMessages }));
}

function readBack(cli: Cli, asked: ConsumerConfig, detail: ConsumerDetail): ConsumerDetail {
  for (const line of storedOtherwise(consumerFields, asked, detail.config)) cli.out.remark(line);
  return detail;
}

/** Refuses a new or shorter `inactive_threshold` without `--confirm`, because it lets the server delete the consumer. */
async function confirmExpiry(
  lab: Lab,
  cli: Cli,
  { stream, name, threshold }: { stream: string; name: string; threshold: number },
  confirm: string | undefined,
): Promise<void> {
  if (threshold <= 0 || confirm === name) return;
  const before = (await lab.host.call('consumer.get', { stream, name })).config.inactive_threshold ?? 0;
  if (before > 0 && threshold >= before) return;
  const effect = `The server deletes the consumer ${name} of ${stream} when no client uses it for ${formatDuration(nanosFromWire(threshold))}.`;
  // At this point `--confirm` is missing or names another consumer. Treat both cases as a missing confirmation instead
  // of reporting a wrong name, because a script may pass the same `--confirm` while it applies the files of many
  // consumers.
  requireLossConfirmed(cli, { name, effect }, undefined);
}

async function apply(
  lab: Lab,
  cli: Cli,
  stream: string,
  config: ConsumerConfig,
  options: LossOptions,
): Promise<{ done: 'created' | 'changed'; detail: ConsumerDetail }> {
  const name = config.durable_name || config.name || '';
  try {
    // A configuration without a name creates a new ephemeral consumer, so there is no revision to look up.
    const revision = name === '' ? null : (await lab.host.call('consumer.get', { stream, name })).revision;
    if (revision !== null)
      return { done: 'changed', detail: await update(lab, cli, { stream, config, revision }, options) };
  } catch (error) {
    if (!isJetlabError(error, 'consumer-not-found')) throw error;
  }
  return { done: 'created', detail: readBack(cli, config, await lab.host.call('consumer.create', { stream, config })) };
}

/**
 * Warns if a filter matches no stored message. A filter with a typo delivers nothing, and the consumer only looks idle.
 */
async function warnOfNoMatch(lab: Lab, cli: Cli, { stream, config }: ConsumerDetail): Promise<void> {
  const filters = filtersOf(config);
  if (filters.length === 0) return;
  // The consumer exists even if counting fails, so ignore the error.
  const counted = await lab.host.call('consumer.matches', { stream, filters: ['>', ...filters] }).catch(() => []);
  const [all, ...matches] = counted;
  for (const { filter, messages } of matches)
    if (messages === 0 && all?.messages !== 0) cli.out.remark(`No message in ${stream} matches ${filter} now.`);
}
