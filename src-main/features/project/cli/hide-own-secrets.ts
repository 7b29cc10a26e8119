import type { Cli } from '#cli/cli.ts';
import type { Host } from '#features/contracts.ts';
import { projectSecrets } from '../service/request/project-secrets.ts';

/**
 * Lets the host mask the secrets in this shell's environment, because it may have been started with other variables.
 * The host reads the keychain itself.
 */
export async function hideOwnSecrets({ workspaceDir }: Cli, host: Host): Promise<void> {
  const own = { env: process.env, read: (name: string) => Promise.resolve(process.env[name] ?? null) };
  await host.call('request.hide', await projectSecrets(workspaceDir, own));
}
