import { readlinkSync, realpathSync } from 'node:fs';
import nodePath, { join, parse, relative, resolve, sep } from 'node:path';
import { fileError } from '#basics/text/file-errors.ts';

/** The most symbolic links that are followed in one path, because they can form a cycle. Linux has the same limit. */
const MAX_LINKS = 40;

/**
 * Confines untrusted paths, from a project, a case or a call of an assistant, to one folder. Check a path before
 * anything accesses it: on Windows even a `stat` of a network share sends the user's login to that share.
 */
export class FolderGuard {
  readonly folder: string;
  readonly #allowsOutside: (path: string) => boolean;

  /** @param allowsOutside decides about an absolute path that leads out of the folder; by default none is allowed */
  constructor(folder: string, allowsOutside: (path: string) => boolean = () => false) {
    this.folder = resolve(folder);
    this.#allowsOutside = allowsOutside;
  }

  /** Whether Jetlab may use the path, which need not exist. A relative path begins at the folder. */
  allows(path: string): boolean {
    const absolute = resolve(this.folder, path);
    return staysInside(this.folder, absolute) || this.#allowsOutside(absolute);
  }

  /** Returns the absolute path to open. @throws JetlabError `file-outside-folder` */
  require(path: string): string {
    const absolute = resolve(this.folder, path);
    if (!this.allows(absolute)) throw fileError('file-outside-folder', { path: absolute, folder: this.folder });
    return absolute;
  }
}

/**
 * Whether `path` is `folder` or lies below it. Only the strings are compared; symbolic links are not followed.
 *
 * @param paths the path functions to use: `path.win32` or `path.posix`
 */
export function isBelow(folder: string, path: string, paths: typeof nodePath = nodePath): boolean {
  // Between two drives or shares there is no relative path, so Node returns an absolute one.
  const rest = paths.relative(folder, paths.resolve(folder, path));
  return !paths.isAbsolute(rest) && rest.split(paths.sep)[0] !== '..';
}

/** Resolves the symbolic links in a path. Returns the path unchanged if it does not exist. */
export function realPathOf(path: string): string {
  try {
    return realpathSync(path);
  } catch {
    return path;
  }
}

/**
 * Whether a path stays inside the folder when its symbolic links are followed. Follows them one segment at a time, and
 * stops at the first step outside the folder. `realpath` is not used, because it would access the outside path.
 */
function staysInside(folder: string, path: string): boolean {
  const root = realPathOf(folder);
  const segments: string[] = [];
  let current = root;
  const follow = (target: string): void => {
    // If `target` is inside the folder, continue from the folder's real path (`root`). The folder itself can be behind
    // a symbolic link, as /tmp is on macOS.
    const isInFolder = target === folder || target.startsWith(folder + sep);
    const start = isInFolder ? folder : parse(target).root;
    if (start !== '') current = isInFolder ? root : resolve(current, start);
    segments.unshift(...target.slice(start.length).split(sep === '/' ? '/' : /[\\/]/));
  };
  follow(isBelow(folder, path) ? relative(folder, path) : path);
  let links = 0;
  for (let segment = segments.shift(); segment !== undefined; segment = segments.shift()) {
    const next = join(current, segment);
    // A path may go up into the ancestors of `root` and come back down. `root` is a real path, so its ancestors need no
    // check for symbolic links.
    const isAbove = isBelow(next, root);
    if (!isAbove && !isBelow(root, next)) return false;
    const target = isAbove ? null : linkTargetOf(next);
    if (target === null) current = next;
    else if ((links += 1) > MAX_LINKS) return false;
    else follow(target);
  }
  return isBelow(root, current);
}

/** The target of a symbolic link; `null` if the path is not a link, or does not exist. */
function linkTargetOf(path: string): string | null {
  try {
    return readlinkSync(path);
  } catch {
    return null;
  }
}
