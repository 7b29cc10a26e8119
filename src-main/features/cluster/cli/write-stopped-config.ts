import { isJetlabError } from '#basics/errors/errors.ts';
import { checkAdditions } from '#broker/cluster/config/index.ts';
import type { Cli } from '#cli/cli.ts';
import { valueOf, withLab } from '#cli/lab.ts';
import { invalidLines } from '../model/invalid-lines.ts';

/**
 * Replaces the user's configuration lines while the lab is not running, because the current lines may be what keeps it
 * from starting. If no host runs, the new lines are written directly to the workspace, and nats-server checks them only
 * at the next start.
 *
 * @returns whether the lines have changed
 * @throws JetlabError `invalid-config`
 */
export async function writeStoppedConfig(cli: Cli, text: string): Promise<boolean> {
  try {
    return await withLab(cli, async (lab) => {
      if ((await valueOf(lab, 'lab.ownConfig', null)) === text) return false;
      await lab.host.call('lab.writeOwnConfig', { text });
      return true;
    });
  } catch (error) {
    if (!isJetlabError(error, 'lab-not-running')) throw error;
  }
  const problem = checkAdditions(text);
  if (problem !== null) throw invalidLines(problem);
  const { recoverPorts } = await import('../service/lab-ports.ts');
  const workspace = (await import('#platform/workspace/workspace.ts')).Workspace.open(cli.workspaceDir, recoverPorts);
  try {
    for (const notice of workspace.notices) cli.out.remark(notice);
    if ((workspace.setup.read('own-config') ?? '') === text) return false;
    workspace.setup.write('own-config', text);
    return true;
  } finally {
    workspace.close();
  }
}
