import type { FileLimit } from '#basics/text/file-limit.ts';

/**
 * The size limit for a file that becomes one message. nats-server does not start with a max_payload above its
 * max_pending, 64 MiB by default.
 */
export const PAYLOAD_FILE: FileLimit = {
  maxBytes: 64 * 1024 * 1024,
  advice:
    'A message is also limited by max_payload of the servers, 1 MiB by default. Put large files into an object store: `jetlab obj put`.',
};
