import { commandError } from '#basics/errors/command-errors.ts';
import type { Connection } from '#basics/nats/connection.ts';
import { connectionsNamed } from '#features/connection/model/named.ts';
import type { Cli } from './cli.ts';

/** Opens the workspace's saved connections directly, without a running host. */
export async function openRegistry(cli: Cli) {
  const { ConnectionRegistry } = await import('#features/connection/service/connection-registry.ts');
  return new ConnectionRegistry({ dir: cli.workspaceDir, env: process.env });
}

/** The connection that `--context` names. @throws JetlabError `connection-unknown` */
export function chosenConnection(cli: Cli, all: readonly Connection[], name: string): Connection {
  const [chosen, other] = connectionsNamed(all, name);
  if (chosen === undefined) throw commandError('connection-unknown', { id: name });
  if (other !== undefined) {
    cli.out.remark(
      `Two connections are called ${name}. This is the context of the nats command line. For the other one, write --context "own/${name}".`,
    );
  }
  return chosen;
}
