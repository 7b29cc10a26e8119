/** Matches the address prefix, such as `/context/ngs`, of a window whose target is not the lab. */
const TARGET_PREFIX = /^\/(?:context|own|edge)\/[^/]+/;

/** Returns the URL prefix that names this window's target, such as `/context/ngs`; empty for the lab. */
export function targetPath(): string {
  return typeof location === 'undefined' ? '' : (TARGET_PREFIX.exec(location.pathname)?.[0] ?? '');
}

/** Prefixes a screen's path with this window's target, so that a link to it also works in a new tab. */
export function hrefOf(path: string): string {
  return `${targetPath()}${path}`;
}

/**
 * Returns a suffix that names this window's target, such as " on shop", for the label of a destructive action. Empty
 * for the lab.
 */
export function onTarget(): string {
  const [, , name] = targetPath().split('/');
  return name === undefined ? '' : ` on ${decodeURIComponent(name)}`;
}
