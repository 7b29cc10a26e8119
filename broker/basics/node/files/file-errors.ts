import { getSystemErrorMap } from 'node:util';
import { JetlabError } from '../../errors/errors.ts';
import { fileError } from '../../text/file-errors.ts';

/** Wraps an error as `file-unreadable`, with the system's reason. A `JetlabError` is returned unchanged. */
export function unreadable(path: string, cause: unknown): JetlabError {
  if (cause instanceof JetlabError) return cause;
  return fileError('file-unreadable', { path, reason: reasonOf(cause) }, { cause });
}

/** Wraps an error as `file-unwritable`, with the system's reason. A `JetlabError` is returned unchanged. */
export function unwritable(path: string, cause: unknown): JetlabError {
  if (cause instanceof JetlabError) return cause;
  const hasNoFolder = (cause as NodeJS.ErrnoException | null)?.code === 'ENOENT';
  const wayOut = hasNoFolder ? { wayOut: 'Create its folder first, or choose another.' } : {};
  return fileError('file-unwritable', { path, reason: reasonOf(cause), ...wayOut }, { cause });
}

/**
 * Returns the operating system's text for an error, such as "no space left on device". Node's own message is avoided,
 * because it also contains the error code and the temporary file's path.
 */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return getSystemErrorMap().get((error as NodeJS.ErrnoException).errno ?? 0)?.[1] ?? error.message;
}
