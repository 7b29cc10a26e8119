import { translateClientError } from '#basics/errors/client-errors.ts';
import type { JetlabError } from '#basics/errors/errors.ts';
import { objectError } from '../model/errors.ts';
import { streamOf } from './names.ts';

/**
 * The timeout for an ack. A quorum acks within milliseconds, so after this time the stream has probably lost its
 * leader.
 */
export const ACK_MS = 5_000;

/** Turns a failed write to a bucket into a JetlabError. */
export function translateWrite(thrown: unknown, bucket: string, name: string): JetlabError {
  const error = translateClientError(thrown, {
    request: `writing ${name}`,
    stream: streamOf(bucket),
    timeoutMs: ACK_MS,
  });
  const { serverCode, description } = error.details as { serverCode?: number; description?: string };
  if (serverCode === 10109) {
    return objectError('bucket-sealed', { bucket, serverCode, description: description ?? '' }, { cause: error.cause });
  }
  return error;
}
