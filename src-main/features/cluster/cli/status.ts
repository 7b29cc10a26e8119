import type { Command } from 'commander';
import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { statusLines } from './format-status.ts';

export function statusCommand(command: Command, cli: () => Cli): void {
  command.action(() =>
    withLab(cli(), async (lab) => {
      const { context, out, workspaceDir } = cli();
      if (context === null) {
        const snapshot = await valueOf(lab, 'lab.snapshot', null);
        const [limits, access] = await Promise.all([
          valueOf(lab, 'limits.state', null),
          valueOf(lab, 'access.state', null),
        ]);
        const rules = { limits: limits.summary, hasCallout: Boolean(access.callout) };
        return out.answer(snapshot, (style) => statusLines(snapshot, workspaceDir, style, rules));
      }
      const { serversOf } = await import('#features/target/cli/target-servers.ts');
      const { remoteStatusLines, remoteStatus } = await import('./format-remote-status.ts');
      const servers = await serversOf(lab);
      out.answer(remoteStatus(context, servers), (style) => remoteStatusLines(context, servers, style));
    }),
  );
}
