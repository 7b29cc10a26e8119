import { fstatSync, writeFileSync } from 'node:fs';
import type { JetlabError } from '#basics/errors/errors.ts';
import { unwritable } from '#basics/node/files/index.ts';

/**
 * The error codes that mean that the reader has closed the pipe, as in `jetlab events | head`, or that the terminal has
 * closed.
 */
const NO_READER = new Set(['EPIPE', 'ECONNRESET', 'EOF', 'EIO', 'ENOTCONN', 'ERR_STREAM_DESTROYED']);

/**
 * Listens for failed writes to standard output. Calls `noReader` if the pipe or terminal has closed, and `failed` for
 * any other error, so that `jetlab kv export > file` on a full disk does not count as success.
 */
export function onStdoutError(handle: { noReader(): void; failed(error: JetlabError): void }): void {
  process.stdout.on('error', (error: NodeJS.ErrnoException) =>
    NO_READER.has(error.code ?? '') ? handle.noReader() : handle.failed(unwritable('the standard output', error)),
  );
  if (!isStdoutFile()) return;
  // When stdout is a file, Node writes each chunk only once and does not notice a partial write. `writeFileSync` writes
  // all of it or throws.
  process.stdout._write = (chunk: Buffer, _encoding, done) => {
    try {
      writeFileSync(1, chunk);
    } catch (error) {
      return done(error as Error);
    }
    done();
  };
}

function isStdoutFile(): boolean {
  try {
    return fstatSync(1).isFile();
  } catch {
    return false;
  }
}
