import type { StoredMessage } from '#features/bucket/service/read-message.ts';
import { headerValue, type MessageHeaders } from '#features/message/service/message-headers.ts';
import { isProtocolHeader } from '../model/application-headers.ts';
import type { KvEntry, KvOperation } from '../model/kv-entry.ts';

/**
 * Returns the KV operation that a message's headers express (ADR-8). The server's marker for an expired key is
 * recognised by its `Nats-Marker-Reason` header. Client libraries report that marker as a purge.
 */
export function operationOf(headers: MessageHeaders): KvOperation {
  const reason = headerValue(headers, 'Nats-Marker-Reason');
  if (reason === 'MaxAge') return 'expired';
  if (reason === 'Purge') return 'purge';
  if (reason === 'Remove') return 'delete';
  const operation = headerValue(headers, 'KV-Operation');
  return operation === 'DEL' ? 'delete' : operation === 'PURGE' ? 'purge' : 'put';
}

/** A value with its headers and TTL: everything that is needed to copy or restore it. */
export interface StoredValue {
  value: Uint8Array;
  /** The headers that the writing application set, without those of NATS and the KV protocol. */
  headers?: Readonly<Record<string, readonly string[]>> | undefined;
  /** The TTL that the value was written with. When the value is copied or restored, the TTL starts again in full. */
  ttl?: string | undefined;
}

export function valueOf(message: StoredMessage): StoredValue {
  return {
    value: message.data,
    headers: applicationHeaders(message.headers),
    ttl: headerValue(message.headers, 'Nats-TTL'),
  };
}

/** The headers without those of the KV protocol. */
export function applicationHeaders(headers: MessageHeaders): Record<string, string[]> {
  const byName = new Map<string, string[]>();
  for (const [name, value] of headers)
    if (!isProtocolHeader(name)) byName.set(name, [...(byName.get(name) ?? []), value]);
  return Object.fromEntries(byName);
}

export function entryOf(message: StoredMessage, prefix: string): KvEntry {
  return {
    ...revisionOf(message, prefix),
    value: Buffer.from(message.data).toString('base64'),
    headers: applicationHeaders(message.headers),
  };
}

export function revisionOf(message: StoredMessage, prefix: string) {
  return {
    key: message.subject.slice(prefix.length),
    revision: message.seq,
    time: message.time,
    operation: operationOf(message.headers),
    size: message.data.length,
    ttl: headerValue(message.headers, 'Nats-TTL') ?? null,
  };
}
