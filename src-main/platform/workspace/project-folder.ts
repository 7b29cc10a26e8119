import {
  closeSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  readSync,
  realpathSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { otherOwner } from './other-owner.ts';

/** The name of the project file. A folder that has this file gets its own lab. */
export const PROJECT_FILE = 'jetlab.yaml';

/**
 * Recognises a project file by `jetlab: project`: as its first field, or unindented in any line. The file name is not
 * enough, because other programs may use it too.
 */
const IS_PROJECT = /(?:^(?:[\s{]|#.*[\r\n]|---.*[\r\n])*|[\r\n])["']?jetlab["']?\s*:\s*["']?project\b/i;
const HEAD_BYTES = 16_384;

/** The `jetlab.yaml` of a folder or of the nearest one above it; `null` if there is none. */
export function findProject(from: string): string | null {
  for (let folder = from; ; folder = dirname(folder)) {
    const file = join(folder, PROJECT_FILE);
    if (isProject(file)) return file;
    if (folder === dirname(folder)) return null;
  }
}

export function isProject(file: string): boolean {
  let opened: number;
  try {
    // Checks for a regular file first, because opening a pipe would block until it has a writer.
    if (!statSync(file).isFile()) return false;
    opened = openSync(file, 'r');
  } catch {
    return false;
  }
  try {
    const head = Buffer.alloc(HEAD_BYTES);
    const text = head.toString('latin1', 0, readSync(opened, head));
    // Drop everything except printable ASCII and line ends. That removes byte order marks and the zero bytes of UTF-16,
    // so the pattern matches in every encoding.
    return IS_PROJECT.test(text.replaceAll(/[^\r\n\x20-\x7e]/g, ''));
  } catch {
    return false;
  } finally {
    closeSync(opened);
  }
}

/**
 * Returns the workspace of a project. Different spellings of the project's path give the same workspace: an editor on
 * Windows says `c:\` where a terminal says `C:\`. A copy of the project in another folder has a workspace of its own.
 */
export function projectWorkspace(userData: string, file: string): string {
  const projects = join(userData, 'projects');
  const asTyped = realpathSync(dirname(file));
  const folder = canonicalPath(asTyped);
  const canonical = join(projects, workspaceName(folder));
  if (existsSync(canonical)) return canonical;
  // Look for an existing workspace that was named after another spelling of the path. Such a workspace is used without
  // renaming it, because its secrets are stored in the keychain under its name.
  const prefixes = [folder, asTyped].map((path) => `${readableName(path)}-`.toLowerCase());
  const linked = namesIn(projects)
    .filter((name) => prefixes.some((prefix) => name.toLowerCase().startsWith(prefix)))
    .map((name) => join(projects, name))
    .find((workspace) => belongsTo(workspace, folder));
  const typed = join(projects, workspaceName(asTyped));
  return linked ?? (existsSync(typed) ? typed : canonical);
}

function workspaceName(folder: string): string {
  return `${readableName(folder)}-${mark(folder)}`;
}

function readableName(folder: string): string {
  const name = basename(folder).replaceAll(/[^\w-]+/g, '-');
  return name.slice(0, 40) || 'project';
}

/**
 * The path with the letter case that it has on disk. Only `realpathSync.native` finds that. It fails on some drives,
 * and the path is then returned unchanged.
 */
function canonicalPath(path: string): string {
  try {
    return realpathSync.native(path);
  } catch {
    return path;
  }
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).toSorted();
  } catch {
    return [];
  }
}

function belongsTo(workspace: string, folder: string): boolean {
  const file = linkedProject(workspace);
  if (file === null) return false;
  const other = canonicalPath(dirname(file));
  // Also accepts the same folder in another letter case: Linux keeps the typed case even on a case-insensitive disk,
  // such as a Windows drive in WSL.
  return other === folder || (other.toLowerCase() === folder.toLowerCase() && isSameFile(other, folder));
}

function isSameFile(first: string, second: string): boolean {
  try {
    const [stats, other] = [statSync(first, { bigint: true }), statSync(second, { bigint: true })];
    return stats.dev === other.dev && stats.ino === other.ino;
  } catch {
    return false;
  }
}

/**
 * A hash of eight digits (FNV-1a) that distinguishes folders of the same name. It is computed by hand, because loading
 * a hash module would slow down short commands.
 */
function mark(text: string): string {
  let sum = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193);
  return (sum >>> 0).toString(16).padStart(8, '0');
}

/** The name of the file in a project's workspace that holds the path of the project's `jetlab.yaml`. */
const LINK = 'project.json';

/** Records in a workspace which project it belongs to. `file` is the path of the project's `jetlab.yaml`. */
export function linkProject(workspace: string, file: string): void {
  if (linkedProject(workspace) === file) return;
  mkdirSync(workspace, { recursive: true, mode: 0o700 });
  const owner = otherOwner(file) ?? undefined;
  writeFileSync(join(workspace, LINK), `${JSON.stringify({ file, owner }, null, 2)}\n`);
}

/**
 * The `jetlab.yaml` of a workspace; `null` if it belongs to no project, or if another user has put a file at its path
 * since it was linked.
 */
export function linkedProject(workspace: string): string | null {
  try {
    const { file, owner } = JSON.parse(readFileSync(join(workspace, LINK), 'utf8')) as Record<string, unknown>;
    return typeof file === 'string' && [null, owner].includes(otherOwner(file)) ? file : null;
  } catch {
    return null;
  }
}

/** Returns the default workspace, which has no project and contains the workspaces of all projects. */
export function defaultWorkspaceOf(workspace: string): string {
  const isOfProject = basename(dirname(workspace)) === 'projects' && linkedProject(workspace) !== null;
  return isOfProject ? dirname(dirname(workspace)) : workspace;
}

/** The name of the folder of a workspace's project; `null` if it has none. */
export function projectName(workspace: string): string | null {
  const file = linkedProject(workspace);
  return file === null ? null : basename(dirname(file));
}

/**
 * Returns the folders that a project without a lab may have been renamed or moved from: those of projects whose file is
 * gone, and that have the same parent or the same name.
 *
 * @public for optional features
 */
export function formerFolders(workspace: string, file: string): string[] {
  if (linkedProject(workspace) !== null) return [];
  const [projects, folder] = [dirname(workspace), dirname(file)];
  return namesIn(projects)
    .flatMap((name) => linkedProject(join(projects, name)) ?? [])
    .filter((other) => !existsSync(other))
    .map((other) => dirname(other))
    .filter((other) => dirname(other) === dirname(folder) || basename(other) === basename(folder));
}

/**
 * The name of an index file in the workspace's designs folder. It lists the paths of the designs that are stored in the
 * project's folder instead.
 */
const ELSEWHERE = 'elsewhere.json';

/**
 * Saves the index of the design files that are stored outside the workspace, as a map from id to path. The index is
 * written to the designs folder, so the watchers of that folder notice the change.
 *
 * @public for optional features
 */
export function linkDesigns(designs: string, paths: Readonly<Record<string, string>>): void {
  mkdirSync(designs, { recursive: true });
  // Writes a temporary file and renames it. A command and the host can write the list at the same time, and neither may
  // read half of it.
  const [file, beside] = [join(designs, ELSEWHERE), join(designs, `${ELSEWHERE}.${process.pid}`)];
  writeFileSync(beside, `${JSON.stringify(paths, null, 2)}\n`);
  renameSync(beside, file);
}

/**
 * Reads the index of the design files that are stored outside the workspace, as a map from id to path.
 *
 * @public for optional features
 */
export function linkedDesigns(designs: string): Map<string, string> {
  try {
    const paths = JSON.parse(readFileSync(join(designs, ELSEWHERE), 'utf8')) as Record<string, unknown>;
    return new Map(Object.entries(paths).filter((item): item is [string, string] => typeof item[1] === 'string'));
  } catch {
    return new Map();
  }
}
