/** The maximum size of a file in an archive. It is much larger than any nats-server, but still safe to unpack. */
export const MAX_ENTRY_BYTES = 256 * 1024 * 1024;

/** Thrown if an archive is damaged or incomplete, or does not contain the requested file. */
export class ArchiveError extends Error {
  override name = 'ArchiveError';
}

/** The last part of an entry's path. Archives of all platforms use forward slashes. */
export function baseNameOf(entryPath: string): string {
  return entryPath.slice(entryPath.lastIndexOf('/') + 1);
}
