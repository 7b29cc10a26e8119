import { resolve } from 'node:path';
import { Option, type Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import { formatCountOf } from '#basics/text/count.ts';
import { visibleJson } from '#basics/text/visible-text.ts';
import { integer } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmEffects, confirmStreamLoss } from '#cli/confirm-loss.ts';
import { EXIT } from '#cli/exit-codes.ts';
import { waitFor, withLab, type Lab } from '#cli/lab.ts';
import { codeLanguages, streamCode, type CodeLanguage } from '#features/codegen/model/config/index.ts';
import { shownCommand } from '#features/codegen/model/shown-command.ts';
import { assignedFields } from '#features/config/cli/config-options.ts';
import { storedOtherwise } from '#features/config/model/stored-otherwise.ts';
import {
  discardOldWarning,
  permanentChanges,
  readStreamConfig,
  streamFields,
} from '#features/config/model/stream/index.ts';
import { streamError } from '../model/errors.ts';
import { describeRepeats } from '../model/restored.ts';
import type { StreamDetail } from '../model/stream.ts';
import { readConfigFile } from './config-file.ts';
import { remarkHalfWildcards } from './half-wildcards.ts';

/** The timeout for a backup or restore, which takes minutes for a large stream. */
const TRANSFER_MS = 3_600_000;
const CONFIRM = ['--confirm <name>', 'repeat the name of the stream, if the change cannot be undone'] as const;

/** The commands of `jetlab stream` for configurations, messages and files. */
export function addStreamFileCommands(stream: Command, cli: () => Cli): void {
  stream
    .command('info <name>')
    .description('show the configuration and state of a stream as JSON, or code that creates it')
    .addOption(languageOption())
    .action((name: string, options: { as?: CodeLanguage }) =>
      withLab(cli(), async (lab) => {
        const detail = await lab.host.call('stream.get', { name });
        const to = await lab.host.call('site.help', null);
        const code = options.as === undefined ? null : streamCode(detail.config, options.as, to);
        cli().out.document(code ?? detail, code?.text ?? visibleJson(JSON.stringify(detail, null, 2)));
      }),
    );
  stream
    .command('apply <file>')
    .description(
      'create or change a stream from a file with the output of `stream info` as JSON or for NACK; missing fields get their default values',
    )
    .option(...CONFIRM)
    .action((file: string, { confirm }: { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const { config } = await readConfigFile(file, 'stream', readStreamConfig);
        const done = await apply(lab, cli(), config, confirm);
        cli().out.answer({ name: config.name, done }, () => `${config.name} ${done}.`);
        remarkHalfWildcards(cli(), config.subjects ?? []);
      }),
    );
  stream
    .command('edit <name> <field=value...>')
    .description('change single fields of a stream, such as max_msgs=100000')
    .option(...CONFIRM)
    .action((name: string, words: string[], { confirm }: { confirm?: string }) =>
      withLab(cli(), async (lab) => {
        const changes: Partial<StreamConfig> = assignedFields(streamFields, words);
        const now = await lab.host.call('stream.get', { name });
        const detail = await update(lab, cli(), now, { ...now.config, ...changes }, confirm);
        cli().out.answer(detail, () => `Changed ${name}.`);
        remarkHalfWildcards(cli(), changes.subjects ?? []);
      }),
    );
  stream
    .command('purge <name>')
    .description('delete messages of a stream; Jetlab keeps a snapshot where it can')
    .requiredOption('--confirm <name>', 'repeat the name of the stream to confirm')
    .option('--subject <subject>', 'delete only messages on this subject; wildcards are allowed')
    .option('--before <sequence>', 'delete only messages before this sequence', integer(1, Number.MAX_SAFE_INTEGER))
    .option('--keep <n>', 'keep this many of the newest messages', integer(0, Number.MAX_SAFE_INTEGER))
    .action(
      (name: string, { confirm, ...purge }: { confirm: string; subject?: string; before?: number; keep?: number }) =>
        withLab(cli(), async (lab) => {
          if (confirm === name) await confirmStreamLoss(lab, cli(), { name, what: { kind: 'purge', purge } });
          const purged = await lab.host.call('stream.purge', { name, confirm, purge });
          const undo =
            purged.snapshot === null
              ? 'You cannot undo this.'
              : `Undo with: ${shownCommand(cli().site, 'undo', purged.snapshot, '--replace')}`;
          cli().out.answer(purged, () => `Deleted ${formatCountOf(purged.messages, 'message')} of ${name}. ${undo}`);
        }),
    );
  stream
    .command('backup <name>')
    .description('back up a stream in the format of `nats stream backup`')
    .option('--to <folder>', 'the folder to write (default: in the workspace)')
    .action((name: string, options: { to?: string }) =>
      withLab(cli(), async (lab) => {
        const interrupted = cli().interrupt.requested();
        const { id, folder } = await lab.host.call('stream.backup', {
          name,
          folder: options.to === undefined ? null : resolve(options.to),
          consumers: true,
        });
        const done = await ended(lab, cli(), id, interrupted);
        if (done === null) return;
        cli().out.answer({ name, folder, ...done }, () => [
          `Backed up ${formatCountOf(done.messages, 'message')} of ${name} to ${folder}.`,
          ...describeRepeats(done.repeats),
        ]);
      }),
    );
  stream
    .command('restore <folder>')
    .description('restore a stream from a backup')
    .option('--as <name>', 'restore the stream under this name')
    .action((folder: string, options: { as?: string }) =>
      withLab(cli(), async (lab) => {
        const [from, as] = [{ folder: resolve(folder) }, options.as ?? null];
        await confirmEffects(cli(), await lab.host.call('stream.brokenCopies', { from, name: as }));
        const interrupted = cli().interrupt.requested();
        const { id, name } = await lab.host.call('stream.restore', { ...from, name: as });
        const done = await ended(lab, cli(), id, interrupted);
        if (done === null) return;
        cli().out.answer({ name, ...done }, () => [
          `Restored ${name} with ${formatCountOf(done.messages, 'message')}.`,
          ...describeRepeats(done.repeats),
        ]);
      }),
    );
}

/** Creates the `--as` option of the commands that show a configuration as code. */
export function languageOption(): Option {
  return new Option('--as <language>', 'code').choices(codeLanguages.map((language) => language.id));
}

/**
 * Updates a stream. Two kinds of change need the stream's
 * name in `confirm`: one that locks the stream for good, such as sealing it, and one that deletes messages when no
 * snapshot is possible.
 */
async function update(
  lab: Lab,
  cli: Cli,
  now: StreamDetail,
  config: StreamConfig,
  confirm: string | undefined,
): Promise<StreamDetail> {
  const { name } = now.config;
  const changes = permanentChanges(now.config, config, now.state, Date.now());
  const effects = changes.map(({ text }) => text).join(' ');
  const requireConfirmed = (): void => {
    if (confirm === name) return;
    throw commandError('not-allowed', {
      reason: `you cannot undo this change of ${name}. ${effects.replace(/\.$/, '')}`,
      wayOut: `Nothing was changed. To do it, add --confirm ${name}.`,
    });
  };
  if (changes.some(({ kind }) => kind === 'locks')) requireConfirmed();
  const deletes = changes.some(({ kind }) => kind === 'deletes');
  if (
    deletes &&
    (await lab.host.call('stream.losses', { name, what: { kind: 'purge', purge: {} } })).undo.can !== 'undo'
  )
    requireConfirmed();
  const { snapshot, ...detail } = await lab.host.call('stream.update', { config, revision: now.revision });
  const undo = snapshot === null ? '' : ` Undo with: ${shownCommand(cli.site, 'undo', snapshot, '--replace')}`;
  if (effects !== '' && !cli.out.isJson) cli.out.remark(effects + undo);
  const discards = discardOldWarning(now.config, config);
  if (discards !== null && !cli.out.isJson) cli.out.remark(discards);
  for (const line of storedOtherwise(streamFields, config, detail.config)) cli.out.remark(line);
  return detail;
}

export async function createStream(lab: Lab, cli: Cli, config: StreamConfig) {
  const created = await lab.host.call('stream.create', config);
  // A login may be allowed to create a stream, and not to read it.
  const stored = await lab.host.call('stream.get', { name: config.name }).catch(() => null);
  for (const line of stored ? storedOtherwise(streamFields, config, stored.config) : []) cli.out.remark(line);
  return created;
}

async function apply(
  lab: Lab,
  cli: Cli,
  config: StreamConfig,
  confirm: string | undefined,
): Promise<'created' | 'changed'> {
  try {
    await update(lab, cli, await lab.host.call('stream.get', { name: config.name }), config, confirm);
    return 'changed';
  } catch (error) {
    if (!isJetlabError(error, 'stream-not-found')) throw error;
    await createStream(lab, cli, config);
    return 'created';
  }
}

/**
 * Waits for a backup or restore, and cancels it on Ctrl C or another signal. Returns its result; `null` if
 * it was cancelled.
 */
async function ended(lab: Lab, cli: Cli, id: string, interrupted: Promise<void>) {
  let isInterrupted = false;
  void interrupted.then(async () => {
    isInterrupted = true;
    // Ignore the error, because the transfer may just have ended.
    await lab.host.call('stream.cancelTransfer', { id }).catch(() => undefined);
  });
  const timeout = { what: 'The transfer', withinMs: TRANSFER_MS };
  const transfers = await waitFor(
    lab,
    'stream.transfers',
    null,
    (list) => list.some((item) => item.id === id && item.state.at !== 'running'),
    timeout,
  );
  const transfer = transfers.find((transfer) => transfer.id === id);
  if (transfer?.state.at === 'done') {
    const { at: _, ...done } = transfer.state;
    return done;
  }
  const what = `The ${transfer?.kind ?? 'transfer'} of ${transfer?.stream ?? 'the stream'}`;
  // The host's message may already begin with "… was stopped: ". Remove that, because the error below adds it again.
  const reason =
    transfer?.state.at === 'failed'
      ? transfer.state.message.replace(`${what} was stopped: `, '').replace(/\.$/, '')
      : 'it was cancelled';
  const error = streamError('transfer-stopped', {
    what,
    reason,
    ...(transfer?.state.at === 'failed' && { wayOut: transfer.state.help }),
  });
  if (!isInterrupted) throw error;
  cli.out.error(error, transfer?.kind ?? 'stream');
  process.exitCode = EXIT.interrupted;
  return null;
}
