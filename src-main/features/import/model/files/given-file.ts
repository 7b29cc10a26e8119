/** A file to import, given alone or as part of a folder. */
export interface GivenFile {
  /** Relative to the folder, with forward slashes. */
  path: string;
  /** `null` if the file is too large to be read, or is skipped. */
  bytes: Uint8Array | null;
  /** Why this entry of a folder is not read. The import reports it as left out. */
  skipped?: 'hidden' | 'link' | 'packages';
}

/** The limits for importing a folder: the number of files, the size of one file, and the total size. */
export const MAX_FILES = 1_000;
export const MAX_BYTES = 5_000_000;
export const MAX_TOTAL_BYTES = 50_000_000;

/** Whether a file or folder belongs to a development tool. An import skips it without a remark. */
export function isToolEntry(name: string): boolean {
  return /^(?:\.git(?:ignore|attributes|keep)?|\.DS_Store|\.terraform(?:\.lock\.hcl)?)$/.test(name);
}

/** Why an entry of a folder is left out because of its name; `undefined` if it is read. */
export function skippedByName(name: string): GivenFile['skipped'] {
  if (name === 'node_modules') return 'packages';
  return name.startsWith('.') ? 'hidden' : undefined;
}
