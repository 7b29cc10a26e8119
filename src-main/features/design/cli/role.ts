import type { Command } from 'commander';
import { formatCountOf } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { withLab } from '#cli/lab.ts';
import { applyChange } from '../model/edit/change.ts';
import { permissionLines, putRoleOfCalls, roleNameOf } from '../model/isolation/role-of-calls.ts';
import { readDesignFile, writeDesignFile } from './design-file.ts';

/** Adds the command `jetlab design role`. */
export function addRoleCommand(design: Command, cli: () => Cli): void {
  design
    .command('role <file> <program>')
    .description('make a role with the least permissions for the calls that a program has made on the lab')
    .option('--name <role>', "the name of the role (default: the program's)")
    .option('--write', 'write the role into the file, in place of the permissions of a role of that name')
    .action((file: string, program: string, options: { name?: string; write?: boolean }) => {
      const read = readDesignFile(file);
      return withLab({ ...cli(), context: null }, async ({ host }) => {
        const used = await host.call('calls.permissions', { program });
        const name = options.name ?? roleNameOf(program);
        const next = applyChange(read.design, putRoleOfCalls(read.design, name, used)).design;
        const written = options.write === true;
        if (written) writeDesignFile(file, read, next);
        const role = next.roles.find((each) => each.name === name);
        cli().out.answer({ role, calls: used.calls, isWhole: used.isWhole, written }, () => [
          `${written ? `Wrote the role ${name} into ${file}` : `The role ${name}`}, from ${formatCountOf(used.calls, 'call')} of ${program}.`,
          ...permissionLines(used),
          used.isWhole
            ? 'Code that did not run may need more.'
            : 'The log lacks some of its calls, so it may need more.',
          ...(written ? [] : ['--write puts it into the file.']),
        ]);
      });
    });
}
