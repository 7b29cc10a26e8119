import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

const LIMITS = ['max_age', 'max_msgs_per_subject', 'max_msgs', 'max_bytes'] as const;

/** Describes how long a stream keeps messages that no client will ack: "until max_age deletes them". */
export function keptWithoutAck(config: StreamConfig): string {
  const limits = limitsThatDelete(config);
  const ttl = config.allow_msg_ttl === true ? ', or their own TTL ends' : '';
  return `until ${limits.length === 0 ? 'somebody' : limits.join(' or ')} deletes them${ttl}`;
}

/** Names the limits by which the stream deletes messages, acked or not. */
export function limitsThatDelete(config: StreamConfig): string[] {
  const { discard, sealed } = config;
  const deletes = {
    max_age: true,
    max_msgs_per_subject: !sealed && !(discard === 'new' && config.discard_new_per_subject),
    max_msgs: !sealed && discard !== 'new',
    max_bytes: !sealed && discard !== 'new',
  };
  return LIMITS.filter((limit) => deletes[limit] && (config[limit] ?? 0) > 0);
}
