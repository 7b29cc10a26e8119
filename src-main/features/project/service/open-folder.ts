import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { commandError } from '#basics/errors/command-errors.ts';
import { unwritable } from '#basics/node/files/index.ts';
import type { InputOf, OutputOf } from '#features/contracts.ts';
import { fullPath } from '#platform/workspace/files/full-path.ts';
import { findWorkspace } from '#platform/workspace/paths.ts';
import { defaultWorkspaceOf, linkProject, PROJECT_FILE, projectWorkspace } from '#platform/workspace/project-folder.ts';
import { projectError } from '../model/errors.ts';
import { firstProject } from '../model/init/first-project.ts';
import { readTextIf } from './read-file.ts';

const MAX_LISTED = 1_000;

/** @throws JetlabError `not-allowed` if it is no folder that the user may read */
export function browse(given: string | null): OutputOf<'project.browse'> {
  const folder = given === null ? homedir() : fullPath(given);
  try {
    const folders = readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() || (entry.isSymbolicLink() && isFolder(join(folder, entry.name))))
      .flatMap(({ name }) => (name.startsWith('.') ? [] : name))
      .toSorted((a, b) => a.localeCompare(b));
    return {
      folder,
      parent: dirname(folder) === folder ? null : dirname(folder),
      folders: folders.slice(0, MAX_LISTED),
    };
  } catch {
    throw commandError('not-allowed', {
      reason: `${folder} is no folder that you may read`,
      wayOut: 'Choose another one.',
    });
  }
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** @throws JetlabError `project-of-other-user`, `project-exists`, `file-unwritable` */
export function addProject(current: string, { creates, ...given }: InputOf<'project.add'>): OutputOf<'project.add'> {
  const { folder } = browse(given.folder);
  const file = findWorkspace({}, folder).project ?? (creates ? writeProject(folder) : null);
  if (file === null) return null;
  const workspace = projectWorkspace(defaultWorkspaceOf(current), file);
  linkProject(workspace, file);
  return { workspace, isCurrent: workspace === current };
}

function writeProject(folder: string): string {
  const file = join(folder, PROJECT_FILE);
  if (existsSync(file)) throw projectError('project-exists', { file });
  try {
    writeFileSync(file, firstProject(basename(folder), { design: designIn(folder) }), { flag: 'wx' });
  } catch (error) {
    throw unwritable(file, error);
  }
  return file;
}

/** Finds an existing design in the folder. */
export function designIn(folder: string): string | null {
  const names = readdirSync(folder).filter((name) => /\.ya?ml$/i.test(name));
  return names.find((name) => isDesign(join(folder, name))) ?? null;
}

function isDesign(path: string): boolean {
  try {
    return readTextIf(path, (text) => /^version:[^]*^subjects:/m.test(text)) !== null;
  } catch {
    // An unreadable file is skipped: the user has not named it, so it must not stop the command.
    return false;
  }
}
