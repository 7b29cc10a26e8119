import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { rootOf } from '#platform/workspace/entries.ts';
import { describeShellCommand } from '../model/shell-command.ts';
import { PATH_LINE } from '../service/shell/profiles.ts';
import { ShellInstaller } from '../service/shell/shell-installer.ts';

/** Defines `jetlab shell`, which puts `jetlab` on the PATH and takes it off again. */
export function shellCommand(shell: Command, cli: () => Cli): void {
  const installer = () => new ShellInstaller(rootOf(cli().install.self));
  shell
    .command('status', { isDefault: true })
    .description('show where the command is, or what install would write')
    .action(() => {
      const command = installer().read();
      cli().out.answer(command, () => describeShellCommand(command));
    });
  shell
    .command('install')
    .description('make jetlab a command of your shell; needs no root')
    .action(() => {
      const command = installer().install();
      cli().out.answer(command, (style) => [
        describeShellCommand(command),
        ...(command.isOnPath || command.profiles.length === 0 ? [] : [`For this terminal, run: ${PATH_LINE}`]),
        style.faint('`jetlab shell uninstall` takes it back.'),
      ]);
    });
  shell
    .command('uninstall')
    .description('remove what install has written')
    .action(() => {
      const removed = installer().uninstall();
      const all = [...removed.files, ...removed.profiles.map((file) => `its line in ${file}`)];
      cli().out.answer(removed, () =>
        all.length === 0 ? 'Jetlab has installed no command on this PATH.' : `Removed ${all.join(' and ')}.`,
      );
    });
}
