import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { connect, type ConnectionOptions, type NatsConnection } from '@nats-io/transport-node';
import type { LabSnapshot } from '#broker/cluster/lab/model/lab.ts';
import { cacheDir } from '#broker/cluster/provision/index.ts';
import { builtEntry, findTestBlock, until } from '#broker/testing/index.ts';
import { noKeychain } from '#features/connection/service/testing/keychains.ts';
import {
  contract,
  type FeedName,
  type Host,
  type ItemOf,
  type ParamsOf,
  type TopicName,
  type ValueOf,
} from '#features/contracts.ts';
import { serveMetrics } from '#features/metrics/service/metrics-server.ts';
import { hostEntries } from '#platform/workspace/entries.ts';
import { createCore, type Core, type CoreOptions } from '../core.ts';

// The core loads these rules on first use. From source, that blocks a busy worker for seconds, and the requests of the
// tests that run beside it time out.
await import('#features/diagnosis/service/diagnose.ts');
await import('#features/diagnosis/service/diagnose-asset.ts');

const built = hostEntries(pathToFileURL(builtEntry('web')).href);

export const TEST_ENTRIES = built.entries;

/** A workspace whose path has a space and non-ASCII letters, as on many machines. */
export function testWorkspace(): { path: string; remove(): void } {
  const parent = mkdtempSync(join(tmpdir(), 'jetlab-'));
  return {
    path: join(parent, 'Wörk späce'),
    remove: () => rmSync(parent, { recursive: true, force: true, maxRetries: 5, retryDelay: 100 }),
  };
}

/**
 * A test fixture: a core that runs its own cluster on free ports. The topic values and feed items that a test reads
 * through it are validated against the contract.
 */
export class TestCore implements AsyncDisposable {
  readonly core: Core;
  readonly host: Host;
  readonly call: Host['call'];
  readonly workspace: string;
  readonly firstPort: number;
  readonly #removals: (() => void)[];
  readonly #stops: (() => void)[] = [];
  readonly #connections: NatsConnection[] = [];

  private constructor(core: Core, folder: { path: string; remove: () => void }, firstPort: number) {
    this.core = core;
    this.host = core.host;
    this.call = core.host.call;
    this.workspace = folder.path;
    this.firstPort = firstPort;
    this.#removals = [folder.remove];
  }

  /** @param options.workspace a folder to use and keep; by default, a temporary folder is used and then deleted */
  static async open(options: Partial<CoreOptions> & { workspace?: string } = {}): Promise<TestCore> {
    const folder = options.workspace === undefined ? testWorkspace() : { path: options.workspace, remove: () => {} };
    const firstPort = options.firstPort ?? (await findTestBlock(['n1', 'n2', 'n3'])).base;
    const core = await createCore({
      workspaceDir: folder.path,
      cacheDir: cacheDir(process.env),
      entries: TEST_ENTRIES,
      hostKind: 'web',
      version: '0.0.0-test',
      keychain: noKeychain,
      serveMetrics,
      rendererDir: built.rendererDir,
      ...options,
      firstPort,
    });
    return new TestCore(core, folder, firstPort);
  }

  /** Registers a function that removes a further folder when this core is disposed. */
  alsoRemoving(remove: () => void): this {
    this.#removals.push(remove);
    return this;
  }

  /** Like `open`, and waits until the cluster is ready. */
  static async ready(options: Parameters<typeof TestCore.open>[0] = {}): Promise<TestCore> {
    const lab = await TestCore.open(options);
    try {
      await lab.core.labReady();
      return lab;
    } catch (error) {
      await lab[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Connects to the given nodes as an application would. The connection is closed when this core is disposed. */
  async connect(nodes: readonly string[] = ['n1'], options: ConnectionOptions = {}): Promise<NatsConnection> {
    // Reads the ports from the snapshot and not from `firstPort`, because a lab moves to other ports if one of its
    // ports is in use.
    const all = this.topic('lab.snapshot', null).value.nodes;
    const servers = nodes.map((node) => `127.0.0.1:${all.find(({ name }) => name === node)?.ports.client}`);
    const connection = await connect({ servers, ...options });
    this.#connections.push(connection);
    return connection;
  }

  /** Subscribes to a topic. The `value` of the returned object is always the topic's newest value. */
  topic<K extends TopicName>(name: K, params: ParamsOf<K>): { value: ValueOf<K> } {
    const seen: { value: ValueOf<K> } = { value: undefined as never };
    const stop = this.host.watch(name, params, (value) => {
      seen.value = contract[name].value.parse(value) as ValueOf<K>;
    });
    this.#stops.push(stop);
    return seen;
  }

  /** Like `topic`, for a topic whose first value can arrive later. */
  async loadedTopic<K extends TopicName>(name: K, params: ParamsOf<K>): Promise<{ value: ValueOf<K> }> {
    const seen = this.topic(name, params);
    await until(`a value of ${name}`, () => seen.value !== undefined, { everyMs: 5 });
    return seen;
  }

  /** Subscribes to a feed. The `items` of the returned object are always the feed's items so far. */
  feed<K extends FeedName>(name: K, params: ParamsOf<K>): { items: ItemOf<K>[] } {
    const seen: { items: ItemOf<K>[] } = { items: [] };
    const stop = this.host.follow(name, params, (batch, restarted) => {
      if (restarted) seen.items = [];
      for (const item of batch.items) seen.items.push(contract[name].item.parse(item) as ItemOf<K>);
    });
    this.#stops.push(stop);
    return seen;
  }

  async waitForLab(what: string, is: (lab: LabSnapshot) => boolean): Promise<LabSnapshot> {
    const lab = this.topic('lab.snapshot', null);
    return until(what, () => (is(lab.value) ? lab.value : null), {
      everyMs: 5,
      lastSeen: () => [lab.value.phase, ...lab.value.nodes.map((node) => node.state), lab.value.failure],
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const stop of this.#stops) stop();
    await Promise.allSettled(this.#connections.map((connection) => connection.close()));
    await this.core.close();
    for (const remove of this.#removals) remove();
  }
}
