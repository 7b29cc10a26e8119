import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

type Config = Partial<Pick<StreamConfig, 'mirror' | 'num_replicas'>>;

/**
 * Whether a stream stops copying for good once `discard: new` has refused a message. A mirror with one replica counts
 * the refusal as a skipped sequence (`clfs` in server/stream.go), and then sees a sequence mismatch for every further
 * message of its origin. Only a restart of its server clears that count.
 */
export function stopsWhenFull({ mirror, num_replicas: replicas = 1 }: Config): boolean {
  return mirror != null && replicas <= 1;
}

/**
 * Whether a stream can grow past its limits in spite of `discard: new`. For a replicated stream, newer servers check
 * the limits before they propose a message, but a mirror skips that check (`processInboundMirrorMsg` in
 * server/stream.go).
 */
export function mayOutgrowLimits({ mirror, num_replicas: replicas = 1 }: Config): boolean {
  return mirror != null && replicas > 1;
}
