import { unzipSync } from 'fflate';
import { ArchiveError, baseNameOf, MAX_ENTRY_BYTES } from './archive-entry.ts';

/**
 * Returns the content of the file named `baseName` from a zip, whichever folder the file is in. fflate does not check
 * the CRC, so check the hash of the archive first.
 */
export function readZipEntry(archive: Uint8Array, baseName: string): Uint8Array {
  let files: Record<string, Uint8Array>;
  try {
    files = unzipSync(archive, {
      filter: ({ name, originalSize }) => baseNameOf(name) === baseName && originalSize <= MAX_ENTRY_BYTES,
    });
  } catch (cause) {
    throw new ArchiveError('the archive is incomplete or damaged', { cause });
  }
  const [bytes] = Object.values(files);
  if (bytes === undefined) throw new ArchiveError(`the archive does not contain ${baseName}`);
  return bytes;
}
