import type { Command } from 'commander';
import { isJetlabError } from '#basics/errors/errors.ts';
import type { Cli } from '#cli/cli.ts';
import { withLab } from '#cli/lab.ts';

export function diagnosticsCommand(command: Command, cli: () => Cli): void {
  command.action(async () => {
    const found = await withLab(cli(), ({ host }) => host.call('app.diagnostics', null)).catch(async (error) => {
      if (!isJetlabError(error, 'lab-not-running')) throw error;
      return { text: await withoutHost(cli().workspaceDir) };
    });
    cli().out.document(found, found.text);
  });
}

/** Collects diagnostics without a host, because they are needed most when the lab does not start. */
async function withoutHost(workspaceDir: string): Promise<string> {
  const { diagnosticsText } = await import('../service/diagnostics-text.ts');
  const { workspaceFiles } = await import('#platform/workspace/paths.ts');
  const { version } = await import('#core/version.ts');
  return diagnosticsText({ files: workspaceFiles(workspaceDir), version, running: null });
}
