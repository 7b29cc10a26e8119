import { hash } from 'node:crypto';
import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { Cell } from '#platform/rpc/cell.ts';
import { watchFolder } from '#platform/workspace/files/watch-folder.ts';
import { linkedProject } from '#platform/workspace/project-folder.ts';
import { projectGuard } from './outside/allowed-files.ts';
import { folderOf, pathOf, projectOf } from './project-folders.ts';
import { contentPaths } from './read-project.ts';
import { entriesIn } from './request/request-files.ts';
import { readSchemas } from './schema/project-schemas.ts';

/**
 * Calls `changed` after each change in the folders, until the returned function is called. After each change it calls
 * `folders` again, because switching the git branch can replace or remove the folders. For a missing folder, it watches
 * the parent.
 */
export function watchFolders(folders: () => readonly string[], changed: () => void): () => void {
  let stops: (() => void)[] = [];
  const stop = (): void => stops.forEach((stop) => stop());
  const begin = (): void => {
    const watched = new Set(folders().map(nearestFolder));
    stop();
    stops = [...watched].map((folder) =>
      watchFolder(folder, () => {
        begin();
        changed();
      }),
    );
  };
  begin();
  return stop;
}

/**
 * Returns the paths that a set-up reads: `jetlab.yaml`, the files and folders that it names, and everything in those
 * folders. Leaves out the paths that the host may not read.
 */
export function setUpPaths(workspace: string, file: string): string[] {
  const project = projectOf(workspace);
  if (project === null) return [file];
  const guard = projectGuard(workspace, project.folder);
  const paths = [project.design ?? [], contentPaths(project)].flat().filter((path) => guard.allows(path));
  return [
    file,
    ...paths,
    ...paths.map((path) => entriesIn(path)).flatMap(({ folders, files }) => [...folders, ...files]),
  ];
}

/** The folders to watch for changes of these paths: their parents, and the paths that are folders themselves. */
export function foldersOf(paths: readonly string[]): string[] {
  return [...paths.map(dirname), ...paths.filter((path) => existsSync(path) && statSync(path).isDirectory())];
}

/**
 * Returns a hash of the paths' modification times. It changes when one of the files is written, or a file is added to
 * one of the folders.
 */
export function versionOf(paths: readonly string[]): string {
  return hash('sha256', paths.map((path) => (existsSync(path) ? statSync(path).mtimeMs : 0)).join());
}

function schemaFolders(workspace: string): string[] {
  const project = projectOf(workspace);
  return project === null ? [] : foldersOf(readSchemas(project, projectGuard(workspace, project.folder)).files);
}

function nearestFolder(path: string): string {
  return existsSync(path) || path === dirname(path) ? path : nearestFolder(dirname(path));
}

/**
 * Returns an observable value (`Cell`) that is computed from the request or mock files of a workspace. While it has
 * subscribers, it is recomputed whenever those files, jetlab.yaml or the schemas of the requests change.
 */
export function folderCell<T>(initial: T, workspace: string, what: 'requests' | 'mocks', read: () => T): Cell<T> {
  const project = linkedProject(workspace);
  const folders = (): string[] => {
    const folder = folderOf(workspace, what);
    return [
      folder,
      ...entriesIn(folder).folders,
      ...(project === null ? [] : [dirname(project)]),
      ...(what === 'requests' ? schemaFolders(workspace) : []),
    ];
  };
  let stop = (): void => undefined;
  const cell: Cell<T> = new Cell<T>(initial, {
    onWatched: (isWatched) => {
      stop();
      if (!isWatched) return;
      // If the project has no such folder, create it inside the workspace so that it can be watched; the workspace
      // itself changes too often to watch. No folder is created in the user's repository.
      if (pathOf(workspace, what) === null) mkdirSync(folderOf(workspace, what), { recursive: true });
      stop = watchFolders(folders, () => cell.set(read()));
      cell.set(read());
    },
  });
  return cell;
}
