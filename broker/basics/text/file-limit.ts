import type { JetlabError } from '../errors/errors.ts';
import { formatBytes } from './bytes.ts';
import { fileError } from './file-errors.ts';

/** The size limit for a kind of file that Jetlab reads into memory at once. */
export interface FileLimit {
  maxBytes: number;
  /** What to do with a larger file; whole sentences. */
  advice: string;
  /**
   * Set if `maxBytes` is really a limit on the number of characters: the most bytes that one character is assumed to
   * need. A file of up to `maxBytes` times this factor is then still read.
   */
  bytesPerCharacter?: number;
}

/** The size limit for configurations, credentials and other files that people write by hand. */
export const SMALL_FILE: FileLimit = {
  maxBytes: 16_000_000,
  advice: 'Check that this is the right file: one of this kind is much smaller.',
};

/**
 * The size limit for a file that is a design or is imported as one. It allows about 500,000 subjects.
 *
 * @public for optional features
 */
export const DESIGN_FILE: FileLimit = {
  maxBytes: 100_000_000,
  advice: 'Check that this is the right file, or split it into several designs.',
};

/**
 * The size limit for any file that Jetlab reads into memory. It is enough for the largest ones: reports of experiments,
 * and monitoring data of large clusters.
 */
export const ANY_FILE: FileLimit = { maxBytes: 256_000_000, advice: 'Check that this is the right file.' };

/** The size above which a file is not read. */
export function maxReadBytes({ maxBytes, bytesPerCharacter = 1 }: FileLimit): number {
  return maxBytes * bytesPerCharacter;
}

/** @throws JetlabError `file-too-large` */
export function requireFileSize({ name, size }: { name: string; size: number }, limit: FileLimit): void {
  if (size > maxReadBytes(limit)) throw fileTooLarge(name, size, limit);
}

/** @param bytes `null` for a pipe or a device, which has no size */
export function fileTooLarge(name: string, bytes: number | null, { maxBytes, advice }: FileLimit): JetlabError {
  const limit = formatBytes(maxBytes);
  const rounded = bytes === null ? limit : formatBytes(bytes);
  const size = rounded === limit ? `more than ${limit}` : rounded;
  return fileError('file-too-large', { name, bytes, maxBytes, size, limit, advice });
}
