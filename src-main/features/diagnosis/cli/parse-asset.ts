import type { Asset } from '../model/asset.ts';

/**
 * Parses the asset that a user names: the node `n2`, its connection `n2:12`, the consumer `ORDERS/billing`, a bucket as
 * `kv/NAME`, `obj/NAME` or `object/NAME`.
 *
 * Any other name is returned with the kind `stream`, although it can also mean a bucket or a remote server. That
 * includes node names from `n10` on: the host treats them as nodes only if no stream has the name.
 */
export function parseAsset(what: string): Asset {
  const [, node, cid] = /^(n[1-9](?:\d+(?=:))?)(?::(\d+))?$/.exec(what) ?? [];
  if (node !== undefined)
    return cid === undefined ? { kind: 'node', node } : { kind: 'connection', node, cid: Number(cid) };
  // Keep further parts in the name, so that `kv/BUCKET/KEY` is not taken for the whole bucket.
  const [, first, second = ''] = /^([^/]*)\/(.*?)\/?$/.exec(what) ?? [];
  if (first === undefined) return { kind: 'stream', stream: what };
  if (first === 'kv') return { kind: 'stream', stream: `KV_${second}` };
  if (first === 'obj' || first === 'object') return { kind: 'stream', stream: `OBJ_${second}` };
  return { kind: 'consumer', stream: first, consumer: second };
}

/** Returns the stream that a user names in a question about a message. A bucket is written as for `parseAsset`. */
export function parseStream(what: string): string {
  const asset = parseAsset(what);
  return asset.kind === 'stream' ? asset.stream : what;
}
