import { ConfiguredServer } from './configured-server.ts';
import { findTestBlock } from './free-block.ts';

const ACCOUNTS = `system_account: SYS
accounts {
  SYS { users: [{ user: sys, password: sys }] }
  APP {
    jetstream: enabled
    users: [{ user: app, password: app }, { user: few, password: few, permissions: { publish: "_INBOX.>" } }]
  }
}
`;

/**
 * Starts a cluster that Jetlab does not manage. Its users are `app`, `few` (who has no permission to send requests) and
 * `sys` (for the system account). Does not wait for the election of a meta leader.
 *
 * @param names the names of the servers, up to nine
 * @param options.first more configuration for the first server
 */
export async function startConfiguredCluster(
  names: readonly string[],
  options: { cluster: string; first?: string },
): Promise<AsyncDisposable & { servers: [ConfiguredServer, ...ConfiguredServer[]] }> {
  const block = await findTestBlock(names.map((_, at) => `n${at + 1}`));
  const ports = Object.values(block.nodes).map(({ route }) => route);
  const routes = ports.map((port) => `nats://127.0.0.1:${port}`).join(', ');
  const servers = await Promise.all(
    names.map((name, at) => {
      const cluster = `cluster { name: "${options.cluster}", listen: "127.0.0.1:${ports[at]}", routes: [${routes}] }\n`;
      return ConfiguredServer.start(
        `server_name: "${name}"\n${cluster}${at === 0 ? (options.first ?? '') : ''}\n${ACCOUNTS}`,
      );
    }),
  );
  const end = () => Promise.all(servers.map((server) => server[Symbol.asyncDispose]()));
  const [configuredServer, ...others] = servers;
  if (configuredServer === undefined) throw new Error('The cluster needs a name');
  return {
    servers: [configuredServer, ...others],
    [Symbol.asyncDispose]: async () => {
      await end();
    },
  };
}
