import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { jetstreamManager, type ConsumerInfo, type StoredMsg, type StreamInfo } from '@nats-io/jetstream';
import { regionNodes } from '#broker/cluster/lab/model/lab-shape.ts';
import { until } from '#broker/testing/index.ts';
import type { TestCore } from './test-core.ts';

/**
 * Test data: a workspace and files that an earlier release of Jetlab made. They are kept outside the repository because
 * of their size.
 */
export class EarlierRelease {
  readonly folder: string;
  readonly isThere: boolean;

  constructor(name: 'compat' | 'compat-2' | 'compat-3' | 'compat-4' | 'compat-5') {
    this.folder = fileURLToPath(new URL(`../../../../shared/${name}/`, import.meta.url));
    this.isThere = existsSync(this.folder);
  }

  /** The release's own description of the workspace's contents. */
  manifest(): unknown {
    return JSON.parse(readFileSync(join(this.folder, 'manifest.json'), 'utf8'));
  }

  path(file: string): string {
    return join(this.folder, 'files', file);
  }

  read(file: string): Buffer {
    return readFileSync(this.path(file));
  }

  /** Unpacks a copy of the workspace into the folder, and returns its path. */
  unpack(into: string): string {
    execFileSync('tar', ['-xzf', join(this.folder, 'workspace.tar.gz'), '-C', into]);
    return join(into, 'workspace');
  }

  /**
   * Like `unpack`, but also copies the sample project `shop` into the folder `into`. Rewrites the paths in the
   * project's workspace, as if the earlier release had run the project there.
   */
  unpackProject(into: string): { userData: string; workspace: string; folder: string; project: string } {
    const { folder: was, projectWorkspace } = this.manifest() as { folder: string; projectWorkspace: string };
    const userData = this.unpack(into);
    const folder = join(realpathSync(into), 'shop');
    cpSync(this.path('shop'), folder, { recursive: true });
    if (projectWorkspace !== `projects/shop-${fnv1a(was)}`) throw new Error('The release named workspaces otherwise.');
    const workspace = join(userData, 'projects', `shop-${fnv1a(folder)}`);
    renameSync(join(userData, projectWorkspace), workspace);
    for (const link of ['project.json', 'designs/elsewhere.json']) {
      const paths = JSON.parse(readFileSync(join(workspace, link), 'utf8')) as Record<string, string>;
      const moved = Object.entries(paths).map(([name, path]) => [name, join(folder, path.slice(was.length))]);
      writeFileSync(join(workspace, link), JSON.stringify(Object.fromEntries(moved)));
    }
    return { userData, workspace, folder, project: join(folder, 'jetlab.yaml') };
  }
}

/** A stream as the official client sees it. */
interface FoundStream extends StreamInfo {
  /** The hash of the stream's messages in order, as in the manifests. */
  sha256: string;
  consumers: ConsumerInfo[];
}

/**
 * Reads every message and consumer of the lab, and describes each stream.
 *
 * @param count how many streams to wait for
 */
export async function describeStreams<T>(
  lab: TestCore,
  count: number,
  describe: (stream: FoundStream) => T,
): Promise<Record<string, T>> {
  const { nodes, sites } = lab.topic('lab.snapshot', null).value;
  // A leaf node has a JetStream of its own, so it would list other streams.
  const client = await lab.connect(sites ? regionNodes(sites) : nodes.map(({ name }) => name));
  const manager = await jetstreamManager(client);
  // Right after a start, a list leaves out what has no leader yet, has others twice, or has the view of a follower.
  const streams = await until('every stream and consumer has a leader', async () => {
    const listed = await withLeaders(manager.streams.list(), count, ({ config }) => config.name);
    const consumersOf = ({ config, state }: StreamInfo) =>
      withLeaders(manager.consumers.list(config.name), state.consumer_count, ({ name }) => name);
    return Promise.all(listed.map(async (info) => ({ ...info, consumers: await consumersOf(info) })));
  });
  const found: Record<string, T> = {};
  for (const info of streams) {
    const { config, state } = info;
    const hash = createHash('sha256');
    for (let seq = state.first_seq; seq > 0 && seq <= state.last_seq; seq++) {
      const message = await manager.streams.getMessage(config.name, { seq });
      if (message !== null) hash.update(headOf(message)).update(message.data).update('\n');
    }
    found[config.name] = describe({ ...info, sha256: hash.digest('hex') });
  }
  await client.close();
  return found;
}

/** @throws Error if fewer than `count` items have a leader */
async function withLeaders<T extends StreamInfo | ConsumerInfo>(
  list: AsyncIterable<T>,
  count: number,
  nameOf: (info: T) => string,
): Promise<T[]> {
  const led = new Map<string, T>();
  for await (const info of list) if (info.cluster === undefined || info.cluster.leader) led.set(nameOf(info), info);
  if (led.size < count) throw new Error(`only ${[...led.keys()].join(', ')}`);
  return [...led.values()];
}

function headOf(message: StoredMsg): string {
  const headers = message.header?.keys().map((name) => `${name}=${message.header.values(name).join(',')}`) ?? [];
  return `${message.seq} ${message.subject} ${headers.join('&')} `;
}

/**
 * The hash in the name of a project's workspace. It is copied from Jetlab, so that tests notice if the original
 * changes.
 */
function fnv1a(text: string): string {
  let hash = 0x811c9dc5n;
  for (const letter of text) hash = ((hash ^ BigInt(letter.charCodeAt(0))) * 0x01000193n) & 0xffffffffn;
  return hash.toString(16).padStart(8, '0');
}
