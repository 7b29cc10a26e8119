import { z } from 'zod';
import { MAX_WATCH_MS } from './watch-time.ts';

/** The asset that a finding is about: the cluster, a node, a stream, a consumer, a client connection or a program. */
export const Asset = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('cluster') }),
  z.object({ kind: z.literal('node'), node: z.string() }),
  z.object({ kind: z.literal('stream'), stream: z.string() }),
  z.object({ kind: z.literal('consumer'), stream: z.string(), consumer: z.string() }),
  /** A client connection, identified by its node and the id that the server gave it. */
  z.object({ kind: z.literal('connection'), node: z.string(), cid: z.number().int() }),
  /** A program of the call log. `about` tells its findings apart. */
  z.object({ kind: z.literal('program'), program: z.string(), about: z.string().optional() }),
]);
export type Asset = z.infer<typeof Asset>;

/** Returns the asset's name as the command line writes it, such as `ORDERS/billing`. It is unique within a cluster. */
export function nameOfAsset(asset: Asset): string {
  switch (asset.kind) {
    case 'cluster':
      return 'the cluster';
    case 'node':
      return asset.node;
    case 'stream':
      return asset.stream;
    case 'consumer':
      return `${asset.stream}/${asset.consumer}`;
    case 'connection':
      return `${asset.node} connection ${asset.cid}`;
    case 'program':
      return asset.program;
  }
}

/** The time between the two samples of a diagnosis, in milliseconds. */
export const WatchTime = z.object({ watchMs: z.number().int().min(0).max(MAX_WATCH_MS).optional() });
