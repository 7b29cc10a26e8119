import { isUtf8 } from 'node:buffer';
import type { Operation } from '../operations.ts';

/** The JetStream API, also of a domain. */
const API = /^\$JS\.(?:[^.]+\.)??API\.(.+)$/;

/** The operations by the start of their subject. The stream follows, and then the consumer. */
const API_OPERATIONS: [start: string, operation: Operation][] = [
  ['CONSUMER.MSG.NEXT', 'pull'],
  ['DIRECT.GET', 'get message'],
  ['STREAM.MSG.GET', 'get message'],
  ['STREAM.MSG.DELETE', 'delete message'],
  ['STREAM.CREATE', 'create stream'],
  ['STREAM.UPDATE', 'update stream'],
  ['STREAM.DELETE', 'delete stream'],
  ['STREAM.PURGE', 'purge stream'],
  ['STREAM.INFO', 'stream info'],
  ['STREAM.LIST', 'list streams'],
  ['STREAM.NAMES', 'stream names'],
  ['STREAM.SNAPSHOT', 'back up stream'],
  ['STREAM.RESTORE', 'restore stream'],
  ['STREAM.LEADER.STEPDOWN', 'step down'],
  ['STREAM.PEER.REMOVE', 'remove peer'],
  ['CONSUMER.CREATE', 'create consumer'],
  ['CONSUMER.DURABLE.CREATE', 'create consumer'],
  ['CONSUMER.DELETE', 'delete consumer'],
  ['CONSUMER.INFO', 'consumer info'],
  ['CONSUMER.LIST', 'list consumers'],
  ['CONSUMER.NAMES', 'consumer names'],
  ['CONSUMER.PAUSE', 'pause consumer'],
  ['CONSUMER.RESET', 'reset consumer'],
  ['CONSUMER.UNPIN', 'unpin consumer'],
  ['CONSUMER.LEADER.STEPDOWN', 'step down'],
  ['INFO', 'account info'],
];

/** What the subject of a request to the JetStream API says. */
export interface ApiRequest {
  operation: Operation;
  stream: string | null;
  consumer: string | null;
  /** The subject of a direct get, or the filter of a new consumer. */
  rest: string | null;
}

/** Reads the subject of a request to the JetStream API; `null` for any other subject. */
export function readApiSubject(subject: string): ApiRequest | null {
  const path = subject.startsWith('$JS.') ? API.exec(subject)?.[1] : undefined;
  if (path === undefined || path.startsWith('$')) return null;
  const found = API_OPERATIONS.find(([start]) => path.startsWith(start) && (path[start.length] ?? '.') === '.');
  if (found === undefined) return { operation: 'API request', stream: null, consumer: null, rest: null };
  const [start, operation] = found;
  const [stream, ...tokens] = path.slice(start.length + 1).split('.');
  const consumer = start.startsWith('CONSUMER.') ? tokens.shift() : undefined;
  return { operation, stream: stream || null, consumer: consumer ?? null, rest: tokens.join('.') || null };
}

/**
 * Returns the subject under which a stream would store a publish; `null` for requests to the servers and for replies.
 * Strips the API prefix that a client with a JetStream domain puts before KV and object store subjects.
 */
export function ownSubjectOf(subject: string): string | null {
  if (subject.startsWith('$JS.')) return /^\$JS\.(?:[^.]+\.)?API\.(\$(?:KV|O)\..+)$/.exec(subject)?.[1] ?? null;
  return subject.startsWith('$SYS.') || subject.startsWith('_INBOX.') ? null : subject;
}

/** The key or object that a subject of a bucket names: "status/order-3". A chunk of an object gives only its bucket. */
export function entryOf(subject: string): string | null {
  const [, kind, bucket, rest = ''] = /^\$(KV|O)\.([^.]+)\.(.+)$/.exec(ownSubjectOf(subject) ?? '') ?? [];
  if (bucket === undefined) return null;
  if (kind === 'KV') return `${bucket}/${rest}`;
  if (!rest.startsWith('M.') || rest.endsWith('>')) return bucket;
  // The JavaScript client encodes a name as Latin-1.
  const name = Buffer.from(rest.slice(2), 'base64url');
  return `${bucket}/${name.toString(isUtf8(name) ? 'utf8' : 'latin1')}`;
}

/** The subscription that takes the answers to all requests of a connection: `_INBOX.abc.*` for `_INBOX.abc.1`. */
export function inboxOf(reply: string): string {
  return `${reply.slice(0, reply.lastIndexOf('.'))}.*`;
}
