import type { Command } from 'commander';
import { formatBytes } from '#basics/text/bytes.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { confirmStreamLoss } from '#cli/confirm-loss.ts';
import { withLab } from '#cli/lab.ts';
import { shownCommand } from '#features/codegen/model/shown-command.ts';
import { ARGUMENT_HELP, fieldValues, withFieldOptions } from '#features/config/cli/config-options.ts';
import { streamFields, type StreamConfig } from '#features/config/model/stream/index.ts';
import { ledBy } from '#features/target/cli/led-by.ts';
import { remarkHalfWildcards } from './half-wildcards.ts';
import { usualReplicas } from './replicas.ts';
import { addStreamFileCommands, createStream } from './stream-files.ts';

/**
 * The stream fields that get a command-line option when a stream is created. `name` is left out because it is an
 * argument, and `sealed` because only an existing stream can be sealed.
 */
const FIELDS = streamFields.filter(({ name }) => name !== 'name' && name !== 'sealed');
const PRESET = { num_replicas: 3, allow_direct: true };

interface Placement {
  cluster?: string;
  tag?: string[];
}

export function streamCommand(stream: Command, cli: () => Cli): void {
  withFieldOptions(stream.command('add <name>').alias('create'), FIELDS, { preset: PRESET, required: 'subjects' })
    .description('create a stream; for mirrors, sources and other nested fields, use `stream apply`')
    .option('--cluster <name>', 'the cluster or region whose servers store the stream')
    .option('--tag <tag...>', 'only servers with all these tags store the stream')
    .addHelpText(
      'after',
      `${ARGUMENT_HELP}\nWith fewer than three nodes, each has a replica unless you choose --replicas.`,
    )
    .action((name: string, { cluster, tag: tags }: Placement, command: Command) =>
      withLab(cli(), async (lab) => {
        const placement = cluster === undefined && tags === undefined ? {} : { placement: { cluster, tags } };
        const preset = { ...PRESET, num_replicas: await usualReplicas(lab) };
        const config: StreamConfig = { ...fieldValues(command, FIELDS, preset), ...placement, name: name.trim() };
        const created = await createStream(lab, cli(), config);
        cli().out.answer(created, () => `Created ${created.name}${ledBy(created.leader)}.`);
        remarkHalfWildcards(cli(), config.subjects ?? []);
      }),
    );

  stream
    .command('rm <name>')
    .description('delete a stream and all its messages')
    .requiredOption('--confirm <name>', 'repeat the name of the stream to confirm')
    .action((name: string, options: { confirm: string }) =>
      withLab(cli(), async (lab) => {
        if (options.confirm === name) await confirmStreamLoss(lab, cli(), { name, what: { kind: 'remove' } });
        const lost = await lab.host.call('stream.remove', { name, confirm: options.confirm });
        cli().out.answer({ name, ...lost }, () => {
          const undo =
            lost.snapshot === null
              ? ' Jetlab could take no snapshot, so you cannot undo this.'
              : ` Undo with: ${shownCommand(cli().site, 'undo', lost.snapshot)}`;
          const content =
            lost.messages === null
              ? 'an unknown number of messages'
              : `${formatCountOf(lost.messages, 'message')}, ${formatBytes(lost.bytes)}`;
          return `Deleted ${name} with ${content}.${undo}`;
        });
      }),
    );
  addStreamFileCommands(stream, cli);
}
