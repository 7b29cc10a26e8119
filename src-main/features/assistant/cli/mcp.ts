import { once } from 'node:events';
import { serveStdio } from '@modelcontextprotocol/server/stdio';
import { InvalidArgumentError, Option, type Command } from 'commander';
import { explainArguments } from '#cli/arguments.ts';
import type { Cli } from '#cli/cli.ts';
import { isProject, PROJECT_FILE } from '#platform/workspace/project-folder.ts';
import { ConsentKind } from '../model/consent-kind.ts';
import { makeServer } from './server.ts';
import { Session } from './session.ts';

const HELP = `
Your assistant starts this command; Settings has the lines for it. It joins the lab of the folder, or starts it at the first call.
With --context, the assistant reads those servers and changes nothing.`;

export function mcpCommand(command: Command, cli: () => Cli): void {
  explainArguments(command, 'where the assistant works (default: the present folder)')
    .option('--read-only', 'offer only the tools that change nothing')
    .addOption(
      new Option('--allow <acts>', `do not ask before these, separated by commas: ${ConsentKind.options.join(', ')}`)
        .argParser(parseConsentKinds)
        .conflicts('readOnly'),
    )
    .addHelpText('after', HELP)
    .action(async (folder: string | undefined, options: { readOnly?: boolean; allow?: ConsentKind[] }) => {
      try {
        // Change the working directory first, because `cli()` looks for the project in it.
        if (folder !== undefined) process.chdir(folder);
      } catch {
        command.error(`error: there is no folder ${folder}`);
      }
      // A project in the named folder itself is one that the user has named, also for the commands that the session starts.
      if (folder !== undefined && isProject(PROJECT_FILE)) process.env['JETLAB_PROJECT'] = process.cwd();
      await using session = new Session(cli(), { isReadOnly: options.readOnly === true, allowed: options.allow ?? [] });
      const served = serveStdio(() => makeServer(session));
      if (process.stdin.isTTY) cli().out.remark('This command waits for an assistant. Press Ctrl C to end it.');
      cli().interrupt.endWithReader();
      await Promise.race([once(process.stdin, 'end'), cli().interrupt.requested()]);
      // Cancels the calls that are open. The session waits until they have cleaned up.
      await served.close();
    });
}

function parseConsentKinds(text: string, before: ConsentKind[] = []): ConsentKind[] {
  const read = ConsentKind.array().safeParse(text.split(',').map((word) => word.trim().toLowerCase()));
  if (!read.success) throw new InvalidArgumentError(`Write some of: ${ConsentKind.options.join(', ')}.`);
  return [...before, ...read.data];
}
