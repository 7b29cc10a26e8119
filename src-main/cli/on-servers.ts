import type { Destination } from '#features/codegen/model/login/login-help.ts';
import type { Host } from '#features/contracts.ts';
import type { Cli } from './cli.ts';
import { withLab } from './lab.ts';

/**
 * A command's result, together with the servers that it came from. `to` holds what the `nats` CLI needs to reach those
 * servers, and is `null` if the result was read from a file.
 */
export interface OnServers<T> {
  result: T;
  to: Destination | null;
}

export function askServers<T>(cli: Cli, ask: (host: Host) => Promise<T>): Promise<OnServers<T>> {
  return withLab(cli, async ({ host }) => {
    const [result, to] = await Promise.all([ask(host), host.call('site.help', null)]);
    return { result, to };
  });
}
