import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { defaultWorkspaceOf, linkedProject } from '#platform/workspace/project-folder.ts';
import type { KnownProject } from '../model/project.ts';
import { runningHost } from './other-host.ts';
import { projectOf } from './project-folders.ts';

/** Lists the workspaces that the user can switch to: first the one without a project, then the projects by name. */
export function knownProjects(current: string): KnownProject[] {
  const root = defaultWorkspaceOf(current);
  const all = join(root, 'projects');
  const workspaces = existsSync(all) ? readdirSync(all).map((name) => join(all, name)) : [];
  return [root, ...workspaces]
    .flatMap((workspace): KnownProject[] => {
      const file = linkedProject(workspace);
      const usedAt = statSync(workspaceFiles(workspace).hostLog, { throwIfNoEntry: false })?.mtimeMs ?? 0;
      const state = { workspace, usedAt, isCurrent: workspace === current, isRunning: runningHost(workspace) !== null };
      if (file === null) return workspace === root ? [{ ...state, name: null, folder: null }] : [];
      if (!existsSync(file) && !state.isRunning) return [];
      return [{ ...state, name: projectOf(workspace)?.name ?? basename(dirname(file)), folder: dirname(file) }];
    })
    .toSorted((a, b) => (a.name ?? '').localeCompare(b.name ?? ''));
}
