import type { Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { table } from '#cli/format/table.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import type { RegionCopy } from '../model/region-copies.ts';

/** Defines `jetlab recovery`, whose subcommands work on a stream that has a copy in another region of the lab. */
export function recoveryCommand(recovery: Command, cli: () => Cli): void {
  recovery
    .command('list')
    .description('list the streams with a copy in another region')
    .action(() =>
      withLab(cli(), async (lab) => {
        const copies = await valueOf(lab, 'recovery.copies', null);
        cli().out.answer(copies, () => copyTable(copies));
      }),
    );

  recovery
    .command('protect <stream>')
    .description('create a copy of the stream that follows it')
    .requiredOption('--to <region>', 'the region of the copy')
    .option('--name <name>', 'the name of the copy (default: the stream and its region)')
    .action((stream: string, { to, name }: { to: string; name?: string }) =>
      withLab(cli(), async ({ host }) => {
        const done = await host.call('recovery.protect', { stream, region: to, ...(name ? { name } : {}) });
        cli().out.answer(done, () => [`${done.copy} follows ${stream} in ${to}.`]);
      }),
    );

  recovery
    .command('take-over <copy>')
    .description('let the copy take over the subjects and consumers of its stream')
    .option('--rescue', 'let the region go on without a majority of all servers; only if the other region is gone')
    .action((copy: string, { rescue = false }: { rescue?: boolean }) =>
      withLab(cli(), async ({ host }) => {
        const done = await host.call('recovery.takeOver', { copy, rescue });
        cli().out.answer(done, () => [
          ...(done.isRescued ? ['The servers of this region decide alone now.'] : []),
          `${copy} took over after ${(done.tookMs / 1_000).toFixed(1)} s, with ${formatCountOf(done.consumers, 'consumer')}. It has all messages up to ${done.upTo}.`,
        ]);
      }),
    );

  recovery
    .command('bring-over <copy>')
    .description('publish the messages that only the former stream has to the copy that took over')
    .action((copy: string) =>
      withLab(cli(), async ({ host }) => {
        const done = await host.call('recovery.bringOver', { copy });
        const twice = done.twice === 0 ? '' : ` ${done.twice} left out, because clients had sent them again.`;
        cli().out.answer(done, () => [`${formatCountOf(done.brought, 'message')} brought over.${twice}`]);
      }),
    );

  recovery
    .command('prepare-return <copy>')
    .description('delete the former stream, and create it again as a copy of the one in use')
    .requiredOption('--confirm <name>', 'repeat the name of the former stream')
    .action((copy: string, { confirm }: { confirm: string }) =>
      withLab(cli(), async ({ host }) => {
        await host.call('recovery.prepareReturn', { copy, confirm });
        cli().out.answer(null, () => [
          `${confirm} follows ${copy} now. To go back: jetlab recovery take-over ${confirm}`,
        ]);
      }),
    );
}

function copyTable(copies: readonly RegionCopy[]): string[] {
  if (copies.length === 0) return ['No stream has a copy in another region.'];
  const columns = [
    { title: 'STREAM' },
    { title: 'REGION' },
    { title: 'COPY' },
    { title: 'REGION' },
    { title: 'STATE' },
    { title: 'MISSING' },
    { title: 'NEXT' },
  ];
  return table(
    columns,
    copies.map((copy) => [
      copy.stream,
      copy.from,
      copy.copy,
      copy.to,
      copy.at === 'following' ? 'follows' : 'in use',
      copy.missing === null ? 'unknown' : String(copy.missing),
      nextStep(copy),
    ]),
  );
}

function nextStep({ copy, stream, at, missing }: RegionCopy): string {
  if (at === 'following') return `take-over ${copy}`;
  return missing === 0 ? `prepare-return ${copy} --confirm ${stream}` : `bring-over ${copy}`;
}
