import { InvalidArgumentError, type Command } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { SMALL_FILE } from '#basics/text/file-limit.ts';
import { readSecret } from '#cli/ask-secret.ts';
import type { Cli } from '#cli/cli.ts';
import { readBytes } from '#cli/text-file.ts';
import { SECRET_FIELD_NAME } from '../model/request/secret-fields.ts';
import { Secrets } from '../service/request/secrets.ts';

export function secretCommand(secret: Command, cli: () => Cli): void {
  secret
    .command('set')
    .argument('<name>', 'as in {{secret.NAME}}', secretName)
    .description('ask for a secret of this project, or read it from standard input; needs no lab')
    .action(async (name: string) => {
      const { out, interrupt, workspaceDir } = cli();
      const value = process.stdin.isTTY
        ? await readSecret(`${name}: `, interrupt)
        : readBytes('-', SMALL_FILE)
            .toString()
            .replace(/\r?\n$/, '');
      if (value === '') throw commandError('bad-input', { name: 'secret set', issues: ['the secret is empty'] });
      await new Secrets(workspaceDir).write(name, value);
      out.answer({ name }, () => `The keychain has ${name} now. Write {{secret.${name}}} in a request.`);
    });

  secret
    .command('remove')
    .argument('<name>', 'as in {{secret.NAME}}', secretName)
    .description('remove a secret of this project from the keychain')
    .action(async (name: string) => {
      await new Secrets(cli().workspaceDir).write(name, null);
      cli().out.answer({ name }, () => `The keychain has no ${name} now.`);
    });
}

function secretName(text: string): string {
  if (SECRET_FIELD_NAME.test(text)) return text;
  throw new InvalidArgumentError('Write a name of letters, digits and _, such as API_TOKEN.');
}
