import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';

/** A stream or a durable consumer that a node has on its disk. */
export interface StoredAsset {
  account: string;
  stream: string;
  consumer: string | null;
  /** The configured number of replicas; 0 for a consumer that inherits the number from its stream. */
  replicas: number;
  /** The tags that a stream's placement demands. */
  tags?: string[];
  /** Whether a stream has stored any message, or a consumer has delivered one. */
  hasData?: boolean;
}

interface StoredConfig {
  num_replicas?: number;
  durable_name?: string;
  placement?: { tags?: string[] };
}

/**
 * Lists the streams and durable consumers in a node's store by reading its files, so no server has to run. Streams and
 * consumers with memory storage are not listed, because they have no files.
 */
export async function storedAssets(storeDir: string): Promise<StoredAsset[]> {
  const assets: StoredAsset[] = [];
  const root = join(storeDir, 'jetstream');
  for (const account of await namesIn(root)) {
    for (const stream of await namesIn(join(root, account, 'streams'))) {
      const dir = join(root, account, 'streams', stream);
      const { num_replicas = 1, placement } = await configIn(dir);
      const details = { replicas: num_replicas, tags: placement?.tags ?? [], hasData: await hasMessages(dir) };
      assets.push({ account, stream, consumer: null, ...details });
      for (const consumer of await namesIn(join(dir, 'obs'))) {
        const own = join(dir, 'obs', consumer);
        const { durable_name, num_replicas: replicas = 0 } = await configIn(own);
        if (durable_name) assets.push({ account, stream, consumer, replicas, hasData: await hasDelivered(own) });
      }
    }
  }
  return assets;
}

/**
 * Lists a folder without the names that start with a dot: the server gives such a name to a folder that it is deleting.
 */
async function namesIn(dir: string): Promise<string[]> {
  return (await readdir(dir).catch(() => [])).filter((name) => !name.startsWith('.'));
}

async function hasMessages(streamDir: string): Promise<boolean> {
  const dir = join(streamDir, 'msgs');
  for (const name of await namesIn(dir)) {
    if (name.endsWith('.blk') && (await stat(join(dir, name)).catch(() => null))?.size) return true;
  }
  return false;
}

/**
 * Reads a consumer's state file. It begins with two bytes for its format and two varints for the ack floor. The next
 * varint counts the deliveries.
 */
async function hasDelivered(consumerDir: string): Promise<boolean> {
  const state = await readFile(join(consumerDir, 'o.dat')).catch(() => Buffer.alloc(0));
  const [, , lastByteOfCount = 0] = state.subarray(2).filter((byte) => byte < 0x80);
  return lastByteOfCount > 0;
}

async function configIn(dir: string): Promise<StoredConfig> {
  try {
    return JSON.parse(await readFile(join(dir, 'meta.inf'), 'utf8')) ?? {};
  } catch {
    return {};
  }
}
