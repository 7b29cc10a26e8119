import { isJetlabError } from '#basics/errors/errors.ts';
import type { Cli } from '#cli/cli.ts';
import type { Host } from '#features/contracts.ts';

/** Tells the host the secrets that only this shell knows, before an export. */
export async function prepareMasks(cli: Cli, host: Host): Promise<void> {
  for (const hook of (await import('#features/after-up.ts')).BEFORE_EXPORT)
    await hook(cli, host).catch((error: unknown) => {
      // A project file with a mistake must not stop an export.
      if (!isJetlabError(error)) throw error;
    });
}
