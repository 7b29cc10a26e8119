import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileError } from '#basics/text/file-errors.ts';
import { nearestName } from '#basics/text/nearest-name.ts';
import { workspaceFiles } from '#platform/workspace/paths.ts';
import { linkDesigns, linkedProject } from '#platform/workspace/project-folder.ts';
import { projectError } from '../model/errors.ts';
import { projectGuard } from './outside/allowed-files.ts';
import { readProject, type Project } from './read-project.ts';

/** Returns the project of a workspace; `null` if the workspace has none, or if its jetlab.yaml has errors. */
export function projectOf(workspace: string): Project | null {
  const file = linkedProject(workspace);
  try {
    return file === null ? null : readProject(file);
  } catch {
    return null;
  }
}

/**
 * Returns the project's path for its requests, mocks or design; `null` if the project sets none, or if the path is
 * outside the project's folder and the user has not allowed it.
 */
export function pathOf(workspace: string, what: 'requests' | 'mocks' | 'design'): string | null {
  const project = projectOf(workspace);
  const path = project?.[what];
  return project && path !== undefined && projectGuard(workspace, project.folder).allows(path) ? path : null;
}

/** Returns the folder with a workspace's requests or mocks: the project's, or else one inside the workspace. */
export function folderOf(workspace: string, what: 'requests' | 'mocks'): string {
  return pathOf(workspace, what) ?? join(workspace, what);
}

/**
 * Returns the project's environment with this name; `null` if no name is given.
 *
 * @throws JetlabError `environment-unknown`, `project-missing`
 */
export function environmentOf(project: Project | null, name: string | undefined) {
  if (name === undefined) return null;
  if (project === null) throw projectError('project-missing', { folder: process.cwd() });
  const found = Object.hasOwn(project.environments, name) ? project.environments[name] : undefined;
  if (found === undefined)
    throw projectError('environment-unknown', { name, known: Object.keys(project.environments) });
  // A misspelt `context` would send the requests to the lab, where they can pass.
  const problems = project.remarks.filter(
    ({ field }) =>
      isFieldOf(name, field) && nearestName(field.slice(field.lastIndexOf('.') + 1), TARGET_NAMES) !== null,
  );
  if (found.context === undefined && problems.length > 0)
    throw fileError('project-file-invalid', { file: project.file, problems });
  return found;
}

/** The names under which people say where an environment sends. */
const TARGET_NAMES = ['context', 'ctx', 'connection', 'server', 'url', 'natsUrl', 'host', 'cluster', 'target'];

/** Whether a path in jetlab.yaml is that of a field directly in an environment. */
export function isFieldOf(environment: string | undefined, path: string): boolean {
  return path.replace(/\.[^.]*$/, '') === `environments.${environment}`;
}

/**
 * Links the project's design into the designs of its workspace. Returns the design's id in the workspace; `null` if the
 * project has no design.
 */
export function linkDesign(workspace: string): string | null {
  if (linkedProject(workspace) === null) return null;
  const { designs } = workspaceFiles(workspace);
  const [name, design] = [projectOf(workspace)?.name ?? '', pathOf(workspace, 'design')];
  const word = /[a-z0-9][a-z0-9-]{0,50}/.exec(name.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-'))?.[0] ?? 'design';
  // If the workspace already has a design with this name, add a suffix, so that the project's design does not hide it.
  const id = existsSync(join(designs, `${word}.yaml`)) ? `${word}-project` : word;
  linkDesigns(designs, design === null ? {} : { [id]: design });
  return design === null ? null : id;
}
