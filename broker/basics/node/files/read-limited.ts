import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { fileTooLarge, maxReadBytes, requireFileSize, type FileLimit } from '../../text/file-limit.ts';

const CHUNK_BYTES = 1024 * 1024;
const POLL_MS = 5;

/**
 * Reads a user's file into memory, up to a size limit. The size of a regular file is checked before reading. A pipe or
 * a device is refused as soon as it has delivered more than the limit.
 *
 * @param file a path, or a descriptor, which stays open
 * @param name the file's name for the error message
 * @throws JetlabError `file-too-large`; errors of the file system unchanged
 */
export function readLimited(file: string | number, limit: FileLimit, name = String(file)): Buffer {
  const descriptor = typeof file === 'number' ? file : openSync(file, 'r');
  try {
    const stats = fstatSync(descriptor);
    const size = stats.isFile() ? stats.size : 0;
    requireFileSize({ name, size }, limit);
    const full: Buffer[] = [];
    // The buffer is one byte larger than the file, so that the end of a file of known size is reached within the first
    // chunk.
    let chunk = Buffer.allocUnsafe(size > 0 ? size + 1 : CHUNK_BYTES);
    let filled = 0;
    for (let total = 0; total <= maxReadBytes(limit);) {
      const count = readSome(descriptor, chunk.subarray(filled));
      if (count === 0) return full.length === 0 ? chunk.subarray(0, filled) : Buffer.concat([...full, chunk], total);
      total += count;
      filled += count;
      if (filled < chunk.length) continue;
      full.push(chunk);
      chunk = Buffer.allocUnsafe(CHUNK_BYTES);
      filled = 0;
    }
    throw fileTooLarge(name, null, limit);
  } finally {
    if (descriptor !== file) closeSync(descriptor);
  }
}

/**
 * Reads into the buffer, blocking until at least one byte comes. Returns the number of bytes, or 0 at the end of the
 * input.
 */
function readSome(descriptor: number, into: Buffer): number {
  for (;;) {
    try {
      return readSync(descriptor, into, 0, into.length, null);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // Windows ends a pipe with EOF. A pipe that Node has made non-blocking gives EAGAIN while it is empty.
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
    }
  }
}
