import type { Command } from 'commander';
import { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { CONFIRM_STOP, restarting } from '#cli/confirm-stop.ts';
import { withLab } from '#cli/lab.ts';
import { NODE_HELP, nodeOf } from './node-of.ts';

export function useCommand(use: Command, cli: () => Cli): void {
  const words = ['of nats-server: a line (2.12), a release (2.12.4), or default', `only this node: ${NODE_HELP}`];
  use.option(...CONFIRM_STOP);
  explainArguments(use, ...words).action(
    (version: string, word: string | undefined, { confirm }: { confirm?: string }, command: Command) => {
      if (!ServerVersion.safeParse(version).success) {
        command.error('error: write a version such as 2.12 or 2.12.4, or default', {
          code: 'commander.missingArgument',
        });
      }
      return withLab(cli(), async (lab) => {
        const node = word === undefined ? null : await nodeOf(lab, word);
        const done = await restarting(cli(), confirm, (acceptsLoss) =>
          lab.host.call('lab.useVersion', { version, node, acceptsLoss }),
        );
        cli().out.answer(
          done,
          () => `${node === null ? 'Every node has' : `${node} has`} nats-server ${done.release} now.`,
        );
      });
    },
  );
}
