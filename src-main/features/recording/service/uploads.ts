import { recordingError } from '../model/errors.ts';
import { MAX_FILE_BYTES } from './replay-file.ts';

/**
 * The maximum number of unfinished uploads. At the limit, a new upload replaces the oldest. That one is probably
 * abandoned, because a window sends only one file at a time.
 */
const MAX_UPLOADS = 3;

/** Files that windows send in pieces, kept until they are opened. */
export class ReplayUploads {
  readonly #pieces = new Map<string, { parts: Buffer[]; size: number }>();

  /** @throws JetlabError `replay-unreadable` if a piece is missing or the file is too large */
  add(upload: string, offset: number, base64: string): { size: number } {
    if (offset === 0) {
      this.#pieces.delete(upload);
      for (const other of this.#pieces.keys()) if (this.#pieces.size >= MAX_UPLOADS) this.#pieces.delete(other);
      this.#pieces.set(upload, { parts: [], size: 0 });
    }
    const file = this.#pieces.get(upload);
    const name = 'The file';
    if (!file || file.size !== offset)
      throw recordingError('replay-unreadable', { name, reason: 'a part of the upload is missing' });
    const part = Buffer.from(base64, 'base64');
    if (file.size + part.length > MAX_FILE_BYTES) {
      this.#pieces.delete(upload);
      throw recordingError('replay-unreadable', { name, reason: `it is larger than ${MAX_FILE_BYTES / 1e6} MB` });
    }
    file.parts.push(part);
    file.size += part.length;
    return { size: file.size };
  }

  /** Returns the complete file and forgets it. @throws JetlabError `replay-unreadable` */
  take(upload: string, name: string): Buffer {
    const file = this.#pieces.get(upload);
    this.#pieces.delete(upload);
    if (!file) throw recordingError('replay-unreadable', { name, reason: 'the upload is missing' });
    return Buffer.concat(file.parts);
  }
}
