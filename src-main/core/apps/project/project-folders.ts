import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { JetlabError } from '#domain/errors.ts';
import { workspaceFiles } from '../../ground/workspace/paths.ts';
import { linkDesigns, linkedProject } from '../../ground/workspace/project-folder.ts';
import { readProject, type Project } from './read-project.ts';

/** The project of a workspace. `null` without one, and while its file has mistakes. */
export function projectOf(workspace: string): Project | null {
  const file = linkedProject(workspace);
  try {
    return file === null ? null : readProject(file);
  } catch {
    return null;
  }
}

/** Where the requests or the mocks of a workspace are. */
export function folderOf(workspace: string, what: 'requests' | 'mocks'): string {
  return projectOf(workspace)?.[what] ?? join(workspace, what);
}

/** `null` without a name. @throws JetlabError `environment-unknown`, `project-missing` */
export function environmentOf(project: Project | null, name: string | undefined) {
  if (name === undefined) return null;
  if (project === null) throw new JetlabError('project-missing', { folder: process.cwd() });
  const found = Object.hasOwn(project.environments, name) ? project.environments[name] : undefined;
  if (found === undefined)
    throw new JetlabError('environment-unknown', { name, known: Object.keys(project.environments) });
  return found;
}

/** Makes the design of the project one of the designs of its workspace. Returns its id there; `null` without one. */
export function linkDesign(workspace: string): string | null {
  if (linkedProject(workspace) === null) return null;
  const { designs } = workspaceFiles(workspace);
  const { name = '', design } = projectOf(workspace) ?? {};
  const word = /[a-z0-9][a-z0-9-]{0,50}/.exec(name.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-'))?.[0] ?? 'design';
  // It must not hide a design that the workspace has.
  const id = existsSync(join(designs, `${word}.yaml`)) ? `${word}-project` : word;
  linkDesigns(designs, design === undefined ? {} : { [id]: design });
  return design === undefined ? null : id;
}
