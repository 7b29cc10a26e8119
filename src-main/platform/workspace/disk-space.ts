import { statfsSync } from 'node:fs';
import type { JetlabError, ErrorCode } from '#basics/errors/errors.ts';
import { workspaceError } from '#basics/errors/workspace-errors.ts';

/** With less free space than this, SQLite and nats-server fail at their next larger write. */
const MIN_FREE_BYTES = 1024 ** 2;

/** The space that snapshots and saved states leave free, so that the lab can keep running. */
export const RESERVED_BYTES = 16 * 1024 ** 2;

/** The error codes that appear when the servers cannot write to their disk. */
const SYMPTOMS: ReadonlySet<ErrorCode> = new Set([
  'broker-host-gone',
  'jetstream-unavailable',
  'no-leader',
  'no-quorum',
  'no-server',
  'no-suitable-peers',
  'node-exited-at-start',
  'node-start-timeout',
  'not-ready-in-time',
  'server-timeout',
  'stream-offline',
  'unexpected',
]);

/**
 * Takes an error from the lab's servers. Returns a `disk-full` error in its place if a full disk is the likely cause,
 * and otherwise the original error.
 */
export function blameFullDisk(error: JetlabError, folder: string): JetlabError {
  if (!SYMPTOMS.has(error.code) || !hasNoSpace(folder)) return error;
  const effect = error.code === 'unexpected' ? 'The command could not finish.' : error.message;
  return workspaceError('disk-full', { path: folder, effect }, { cause: error });
}

/** Whether the disk that holds a folder is full. A disk whose free space cannot be read counts as not full. */
export function hasNoSpace(folder: string): boolean {
  try {
    const { bavail, bfree, blocks, bsize } = statfsSync(folder);
    // For the superuser, the blocks reserved for root count as free. A disk without a size, as some network file
    // systems report, never counts as full.
    return blocks > 0 && (process.getuid?.() === 0 ? bfree : bavail) * bsize < MIN_FREE_BYTES;
  } catch {
    return false;
  }
}
