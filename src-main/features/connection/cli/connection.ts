import { Option, type Command } from 'commander';
import { JetlabError } from '#basics/errors/errors.ts';
import { millis } from '#cli/arguments.ts';
import { withSecret } from '#cli/ask-secret.ts';
import type { Cli } from '#cli/cli.ts';
import { chosenConnection, openRegistry } from '#cli/local-connections.ts';
import { connectionLines, diagnosisLines, formatPermission } from './format.ts';

/** The timeout of a connection test. */
const TEST_MS = 5_000;
const HOUR_MS = 3_600_000;

/**
 * Defines `jetlab connection`, for servers outside the lab. Its subcommands need no host, so they load the services
 * that they use themselves.
 */
export function connectionCommand(connections: Command, cli: () => Cli): void {
  connections
    .command('list')
    .description('list the contexts of the `nats` command line, and the connections that you made in Jetlab')
    .action(async () => {
      const { value: list } = (await openRegistry(cli())).list;
      cli().out.answer(list, (style) => connectionLines(list, style));
    });

  const setMayChange = async (name: string, mayChange: boolean, forMs?: number): Promise<void> => {
    const registry = await openRegistry(cli());
    const { id } = chosenConnection(cli(), registry.list.value, name);
    registry.setMayChange(id, mayChange, forMs);
    const now = registry.find(id);
    cli().out.answer(now, () => `${now.label} (${now.urls.join(', ')}): ${formatPermission(now)}.`);
  };
  connections
    .command('allow <name>')
    .description('allow changes through a connection, which starts read-only')
    .option('--for <duration>', 'how long, such as 10m (default: 1h)', millis)
    .addOption(new Option('--always', 'until you lock it, or its address or login changes').conflicts('for'))
    .action((name: string, options: { for?: number; always?: boolean }) =>
      setMayChange(name, true, options.always ? undefined : (options.for ?? HOUR_MS)),
    );
  connections
    .command('lock <name>')
    .description('make a connection read-only')
    .action((name: string) => setMayChange(name, false));

  const test = connections
    .command('test [url]')
    .description('test a connection to this URL, or to the servers of --context, and name the cause if it fails')
    .action(async (url: string | undefined) => {
      const { out, context } = cli();
      if (url === undefined && context === null) test.error('error: name a URL, or a connection with --context');
      const { readLogin } = await import('../service/login-of.ts');
      const { examine } = await import('../service/examine/examine.ts');
      const { addresses, login } = await (url === undefined && context !== null
        ? accessTo(cli(), context)
        : readLogin({ url }));
      const diagnosis = await examine(addresses, login, { withinMs: TEST_MS });
      out.answer(diagnosis, (style) => diagnosisLines(diagnosis, style));
      const problem = diagnosis.servers[0]?.problem;
      if (!diagnosis.works && problem) throw JetlabError.fromData(problem as ReturnType<JetlabError['toData']>);
    });
}

async function accessTo(cli: Cli, name: string) {
  const registry = await openRegistry(cli);
  const { id } = chosenConnection(cli, registry.list.value, name);
  return withSecret(
    cli,
    () => registry.accessTo(id),
    (secret) => registry.giveSecret(id, secret),
  );
}
