import { parseGroupId } from '#broker/cluster/raft/model/raft-view.ts';

export type AssetKind = 'stream' | 'consumer' | 'node';

/** An asset with a history, parsed from an id such as `stream/ORDERS`, `consumer/ORDERS/billing` or `node/n1`. */
export interface Asset {
  kind: AssetKind;
  stream: string | null;
  consumer: string | null;
  node: string | null;
  /** The name for display: "ORDERS", "ORDERS / billing", "n1". */
  label: string;
}

export function nodeAsset(node: string): string {
  return `node/${node}`;
}

/** Parses an asset id; `null` if it does not name a kind of asset that has a history. */
export function parseAssetId(id: string): Asset | null {
  const [kind, node, ...more] = id.split('/');
  if (kind === 'node' && node && more.length === 0) {
    return { kind, stream: null, consumer: null, node, label: node };
  }
  const group = parseGroupId(id);
  if (group === null || group.kind === 'meta') return null;
  const { stream, consumer, label } = group;
  return { kind: group.kind, stream, consumer, node: null, label };
}

/** Names an asset for use in a sentence: "Stream ORDERS", "KV bucket fleet", "Consumer billing of ORDERS". */
export function formatAsset(id: string): string {
  const asset = parseAssetId(id);
  if (asset === null) return id;
  const { kind, stream, consumer, node } = asset;
  if (kind === 'node') return `Node ${node}`;
  if (kind === 'consumer') return `Consumer ${consumer} of ${stream}`;
  const [, store, bucket] = /^(KV|OBJ)_(.+)$/.exec(stream ?? '') ?? [];
  if (bucket === undefined) return `Stream ${stream}`;
  return store === 'KV' ? `KV bucket ${bucket}` : `Object bucket ${bucket}`;
}
