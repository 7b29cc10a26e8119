/** A file to import, given alone or as part of a folder. */
export interface GivenFile {
  /** Relative to the folder, with forward slashes. */
  path: string;
  /** `null` if the file is too large to be read. */
  bytes: Uint8Array | null;
}

/** The limits for importing a folder: the number of files, the size of one file, and the total size. */
export const MAX_FILES = 1_000;
export const MAX_BYTES = 5_000_000;
export const MAX_TOTAL_BYTES = 50_000_000;

/** Whether a file should be imported: it is not hidden, and not inside a hidden folder or `node_modules`. */
export function isOwnFile(path: string): boolean {
  return !path.split('/').some((part) => part.startsWith('.') || part === 'node_modules');
}
