import type { CommandGroup, Complete } from '#cli/command-group.ts';
import { DESIGN_COMMANDS } from '#features/design-commands.ts';

/** The commands that plan subjects and apply the plan to servers. */
export const design: CommandGroup = {
  title: 'Plans:',
  commands: {
    design: ['check a design, compare it with the lab, apply it, or export it', loadSubcommands],
  },
};

async function loadSubcommands(): Promise<Complete> {
  const all = await Promise.all(Object.values(DESIGN_COMMANDS).map((load) => load()));
  return (command, cli) => {
    for (const add of all) add(command, cli);
  };
}
