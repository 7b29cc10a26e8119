import type { StreamConfig } from '#domain/stream/config/schema.ts';

type Config = Partial<Pick<StreamConfig, 'mirror' | 'num_replicas'>>;

/**
 * Whether a stream stops copying for good once `discard: new` has refused a message. A mirror with one replica counts
 * the refusal as a skipped sequence (`clfs` in server/stream.go), and then finds each sequence of its origin wrong. Only
 * a restart of its server clears that count.
 */
export function stopsWhenFull({ mirror, num_replicas: replicas = 1 }: Config): boolean {
  return mirror != null && replicas <= 1;
}

/**
 * Whether a stream can grow past its limits in spite of `discard: new`. With several replicas, newer servers check them
 * before they propose a message, which a mirror skips (`processInboundMirrorMsg` in server/stream.go).
 */
export function mayOutgrowLimits({ mirror, num_replicas: replicas = 1 }: Config): boolean {
  return mirror != null && replicas > 1;
}
