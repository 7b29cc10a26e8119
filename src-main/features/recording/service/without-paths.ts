import { homedir } from 'node:os';

/** Matches only at the end of a folder's name, so that `/home/me` does not match in `/home/meadow`. */
const END = String.raw`(?![\w.-])`;
/**
 * Matches a JSON field `path` whose value includes a folder. Also matches the field's form in a delta:
 * `"path":["=","…"]`.
 */
const PATH_FIELD = /("path":(?:\["=",)?")(?:[^"\\]|\\.)*(?:\/|\\\\)((?:[^"\\/]|\\["u])*")/g;

/**
 * Returns a function that removes this machine's folders from a JSON text that is meant for another machine. The
 * workspace becomes `workspace`, the home folder becomes `~`, and the path of a program is cut to its file name.
 *
 * @param workspace the absolute path of the workspace
 */
export function withoutPaths(workspace: string, home = homedir()): (json: string) => string {
  const roots = [
    ...spellings(workspace).map((root) => ({ root, as: 'workspace' })),
    ...(/[\\/][^\\/]/.test(home) ? spellings(home).map((root) => ({ root, as: '~' })) : []),
  ].map(({ root, as }) => ({ pattern: new RegExp(escaped(root) + END, 'g'), as }));
  return (json) => roots.reduce((text, { pattern, as }) => text.replace(pattern, as), json.replace(PATH_FIELD, '$1$2'));
}

/**
 * Returns the ways in which a path can appear: escaped once as JSON, and twice as JSON within JSON. Includes both kinds
 * of slashes, because server logs on Windows can use either.
 */
function spellings(path: string): string[] {
  const once = [path, path.replaceAll('\\', '/')].map(inJson);
  return [...new Set([...once.map(inJson), ...once])];
}

function inJson(text: string): string {
  return JSON.stringify(text).slice(1, -1);
}

function escaped(text: string): string {
  return text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`);
}
