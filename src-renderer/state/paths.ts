import type { TraceStart } from '#broker/observe/trace/model/trace.ts';
import type { Asset } from '#features/diagnosis/model/asset.ts';
import { targetPath } from '#renderer/ui/target-path.ts';

/**
 * The addresses of all screens, so that features do not build them themselves. Names are encoded, because they can
 * contain any character.
 */

/**
 * Returns the path of a stream. `/streams/ORDERS` selects it in the list; with a tab, `/streams/ORDERS/messages` opens
 * its own screen.
 */
export function streamPath(stream: string, tab?: string): string {
  return `/streams/${encodeURIComponent(stream)}${tab === undefined ? '' : `/${tab}`}`;
}

export const NEW_STREAM = '/new-stream';
/** The path of the new-stream wizard in a variant that returns to the topology view once the stream is created. */
export const NEW_STREAM_FOR_TOPOLOGY = '/new-stream/cluster';

/** Returns the path of a consumer, such as `/streams/ORDERS/consumers/billing`, or of one of its tabs. */
export function consumerPath(stream: string, consumer: string, tab?: string): string {
  return `${streamPath(stream, 'consumers')}/${encodeURIComponent(consumer)}${tab === undefined ? '' : `/${tab}`}`;
}

/** The path of the list of all streams' consumers. Append `/<stream>/<consumer>` to select one consumer. */
export const ALL_CONSUMERS = '/consumers';

/** The path of the dead letters: messages that consumers gave up on. */
export const DEAD_LETTERS = '/dead-letters';

export function newConsumerPath(stream: string): string {
  return streamPath(stream, 'new-consumer');
}

/** The path of the screen with backups and with deleted or purged data that can be restored. */
export const SNAPSHOTS = '/snapshots';

/** Returns the path of a bucket, or of one of its keys: `/kv/fleet/vehicle.truck-1.route`. */
export function kvPath(bucket: string, key?: string): string {
  return `/kv/${encodeURIComponent(bucket)}${key === undefined ? '' : `/${encodeURIComponent(key)}`}`;
}

export const NEW_BUCKET = '/new-bucket';

export function editBucketPath(bucket: string): string {
  return `/edit-bucket/${encodeURIComponent(bucket)}`;
}

/** The path of the calls of one program, or of all. */
export function callsPath(program?: string): string {
  return program === undefined ? '/live/programs' : `/live/programs/${encodeURIComponent(program)}`;
}

/** The path of the list of traces. */
export const TRACES = '/live/traces';

/** The path of a message's trace: `/live/traces/stream/ORDERS/3`, `/live/traces/call/17`. */
export function tracePath(start: TraceStart): string {
  return [TRACES, ...partsOfStart(start).map(encodeURIComponent)].join('/');
}

function partsOfStart(start: TraceStart): (string | number)[] {
  if ('call' in start) return ['call', start.call];
  if ('saved' in start) return ['saved', start.saved];
  if ('subject' in start) return ['subject', start.subject, start.since];
  return ['stream', start.stream, start.sequence, ...(start.account === undefined ? [] : [start.account])];
}

/** The message that the parts of a path after `TRACES` name; `null` if they name none. */
export function traceStartIn([kind, name = '', figure, account]: readonly string[]): TraceStart | null {
  const number = Number(figure ?? name);
  if (!(number > 0) || name === '' || name.length > 4_096) return null;
  if (kind === 'subject') return { subject: name, since: number };
  if (!Number.isSafeInteger(number) || name.length > 255) return null;
  if (kind === 'stream') return { stream: name, sequence: number, ...(account !== undefined && { account }) };
  return kind === 'call' ? { call: number } : kind === 'saved' ? { saved: number } : null;
}

/** The path of the cluster's health findings. */
export const HEALTH = '/monitor/health';

/** Returns the path of the screen that shows this asset, such as a stream or consumer. */
export function assetPath(asset: Asset): string {
  switch (asset.kind) {
    case 'cluster':
      return HEALTH;
    case 'node':
      return '/cluster';
    case 'connection':
      return '/monitor/connections';
    case 'program':
      return callsPath(asset.program);
    case 'consumer':
      return consumerPath(asset.stream, asset.consumer);
    case 'stream':
      return streamOrBucketPath(asset.stream, 'overview');
  }
}

/** Like `streamPath`, but the stream of a bucket leads to that bucket. */
export function streamOrBucketPath(stream: string, tab?: string): string {
  const [, store, bucket = ''] = /^(KV|OBJ)_(.+)$/.exec(stream) ?? [];
  if (store === undefined) return streamPath(stream, tab);
  return store === 'KV' ? kvPath(bucket) : `/objects/${encodeURIComponent(bucket)}`;
}

/** The path of the screen with the logs of the chosen Raft group. */
export const RAFT_LOGS = '/cluster/raft';

/** The path of the replay of the chosen group's last election. A number after it selects a step. */
export const ELECTION = '/cluster/election';

/**
 * Returns the path of an asset's history. `asset` is an id such as `stream/ORDERS`, `consumer/ORDERS/billing` or
 * `node/n1`.
 */
export function historyPath(asset: string): string {
  return `/monitor/history/${encodeURIComponent(asset)}`;
}

/** Returns the History link to show beside the tabs of an asset's details. Returns none for servers outside the lab. */
export function historyLink(asset: string): { to: string; label: string; isCurrent: false }[] {
  return targetPath() === '' ? [{ to: historyPath(asset), label: 'History', isCurrent: false }] : [];
}
