import type { CallKind } from './model/call.ts';

const OPERATIONS = {
  connection: ['connect', 'disconnect', 'server error', 'skipped'],
  subscribe: ['subscribe'],
  publish: ['publish'],
  request: ['request', 'reply'],
  handle: ['handle', 'receive', 'pull', 'ack', 'flow control'],
  kv: ['put key', 'create key', 'update key', 'delete key', 'purge key', 'get key', 'watch keys', 'receive key'],
  object: ['put object', 'delete object', 'put chunk', 'object info', 'get object', 'watch objects', 'receive object'],
  api: [
    'account info',
    'create stream',
    'update stream',
    'delete stream',
    'purge stream',
    'stream info',
    'list streams',
    'stream names',
    'back up stream',
    'restore stream',
    'step down',
    'remove peer',
    'get message',
    'delete message',
    'create consumer',
    'update consumer',
    'delete consumer',
    'consumer info',
    'list consumers',
    'consumer names',
    'pause consumer',
    'reset consumer',
    'unpin consumer',
    'API request',
  ],
} as const satisfies Record<CallKind, readonly string[]>;

/** What a program did, in the words of the client libraries. */
export type Operation = (typeof OPERATIONS)[CallKind][number];

const KINDS = new Map(
  Object.entries(OPERATIONS).flatMap(([kind, all]) => all.map((name): [string, CallKind] => [name, kind as CallKind])),
);

export function kindOf(operation: Operation): CallKind {
  return KINDS.get(operation) ?? 'api';
}
