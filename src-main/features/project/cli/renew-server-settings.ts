import { join } from 'node:path';
import type { Cli } from '#cli/cli.ts';

/**
 * Writes the project's current server settings to the stopped lab, if the lab has different ones. Call it after a
 * server has failed to start, because the old settings may be the cause. The project's set-up would update them too,
 * but it needs a running lab.
 *
 * @returns whether another start is worth a try
 */
export async function renewServerSettings(cli: Cli): Promise<boolean> {
  if (cli.project === null || cli.actor !== 'cli') return false;
  const [{ readProject }, { readText }, { SetUpRecord }, { writeStoppedConfig }] = await Promise.all([
    import('../service/read-project.ts'),
    import('../service/read-file.ts'),
    import('../service/set-up/record.ts'),
    import('#features/cluster/cli/write-stopped-config.ts'),
  ]);
  // Replace the lab's server settings only if they came from the project. Otherwise the user entered them by hand, and
  // replacing them would lose the only copy.
  if (!new SetUpRecord(cli.workspaceDir, { isReadOnly: true }).items.includes('config')) return false;
  const { folder, lab } = readProject(cli.project);
  if (!(await writeStoppedConfig(cli, lab.config === undefined ? '' : readText(join(folder, lab.config)))))
    return false;
  const now = lab.config === undefined ? 'without them' : `with those of ${lab.config}`;
  cli.out.remark(`The lab did not start with its earlier server settings. Jetlab starts it again, ${now}.`);
  return true;
}
