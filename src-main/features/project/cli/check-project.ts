import { formatFew } from '#basics/text/count.ts';
import type { Cli } from '#cli/cli.ts';
import { formerFolders } from '#platform/workspace/project-folder.ts';

/**
 * Reads `jetlab.yaml` before a lab starts, because the file decides its nodes, version and ports. Says so if the lab is
 * new only because the folder may have been renamed.
 *
 * @throws JetlabError `project-file-invalid`
 */
export async function checkProject({ project, workspaceDir, out }: Cli): Promise<void> {
  if (project === null) return;
  // Loaded here, so that `up` on a running lab does not wait for the YAML parser.
  (await import('../service/read-project.ts')).readProject(project);
  const former = formerFolders(workspaceDir, project);
  if (former.length > 0)
    out.remark(
      `This folder gets a new lab. If it was ${formatFew(former)} before, its earlier lab comes back with that path.`,
    );
}
