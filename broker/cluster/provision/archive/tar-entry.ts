import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { tarEntries } from '#basics/bytes/tar.ts';
import { asBuffer } from '#basics/node/as-buffer.ts';
import { ArchiveError, baseNameOf, MAX_ENTRY_BYTES } from './archive-entry.ts';

/** Returns the content of the file named `baseName` from a .tar.gz, whichever folder the file is in. */
export async function readTarGzEntry(archive: Buffer, baseName: string): Promise<Buffer> {
  const tar = await promisify(gunzip)(archive, { maxOutputLength: 2 * MAX_ENTRY_BYTES }).catch((error: unknown) => {
    throw new ArchiveError('the archive is damaged', { cause: error });
  });
  return readTarEntry(tar, baseName);
}

/** Like `readTarGzEntry`, for a tar that is not compressed. */
export function readTarEntry(tar: Buffer, baseName: string): Buffer {
  for (const { name, type, header, size, bytes } of tarEntries(tar)) {
    checkHeader(header);
    if (size === null) throw new ArchiveError('the archive is damaged (tar number)');
    const isFile = type === '0' || type === '';
    if (!isFile || baseNameOf(name) !== baseName) continue;
    if (bytes.length < size) throw new ArchiveError(`${baseName} is incomplete`);
    return asBuffer(bytes);
  }
  throw new ArchiveError(`the archive does not contain ${baseName}`);
}

/**
 * Throws if a tar header's checksum is wrong. The checksum is the sum of all header bytes, with the bytes of the
 * checksum field counted as spaces.
 */
function checkHeader(header: Uint8Array): void {
  const stated = Number.parseInt(String.fromCharCode(...header.subarray(148, 156)), 8);
  if (Number.isNaN(stated) || stated < 0) throw new ArchiveError('the archive is damaged (tar number)');
  const sum = header.reduce((total, byte, i) => total + (i >= 148 && i < 156 ? 0x20 : byte), 0);
  if (sum !== stated) throw new ArchiveError('the archive is damaged (tar header)');
}
