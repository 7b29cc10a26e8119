import type { Command } from 'commander';
import { formatLength } from '#basics/text/elapsed.ts';
import type { Cli } from '#cli/cli.ts';
import { withLab } from '#cli/lab.ts';
import { groupId } from '#features/target/cli/group-id.ts';
import { nodeOf } from './node-of.ts';

export function stepDownCommand(command: Command, cli: () => Cli): void {
  command
    .option('--prefer <node>', 'the node that should become leader')
    .action((group: string, options: { prefer?: string }) =>
      withLab(cli(), async (lab) => {
        const preferred = options.prefer === undefined ? {} : { preferred: await nodeOf(lab, options.prefer) };
        const result = await lab.host.call('raft.stepDown', { group: groupId(group), ...preferred });
        cli().out.answer({ group, ...result }, (style) => {
          if (result.to === null) return `${result.from} stepped down. ${group} still has ${style.late('no leader')}.`;
          const took = result.tookMs === null ? '' : ` Elected ${formatLength(result.tookMs)} after the request.`;
          return `${result.to} leads ${group}, ${result.from} stepped down.${took}`;
        });
      }),
    );
}
