import { statfsSync } from 'node:fs';
import { join } from 'node:path';
import { NO_GUESTS, withGuests } from '../access/model/guests.ts';
import { OPEN_ACCESS, type AccountExtras, type LabAccess } from '../access/model/lab-access.ts';
import { withPlayAccount } from '../access/model/play-account.ts';
import { ACCESS_FOLDER, renderServerConfig, writeAccessFiles } from '../config/index.ts';
import { NO_LISTENERS, type LabListeners } from '../link/model/listeners.ts';
import { withNetworkUser } from './client-listeners.ts';
import { portsIn, type ClusterLayout } from './cluster-layout.ts';
import type { ClusterOptions, ConfigChange } from './cluster-options.ts';
import type { NodeName } from './model/node.ts';
import { hasPlayMarker, removePlayMarker, writePlayMarker } from './play-marker.ts';
import { configOfSite } from './site-config.ts';

/** The JetStream memory limit of one node, in bytes. Without a limit the server reserves 75 % of the memory. */
const MAX_MEMORY_STORE = 256 * 1024 ** 2;
const MIN_FILE_STORE = 4 * 1024 ** 3;

/**
 * The JetStream disk limit of one node, in bytes: a quarter of the disk. It depends on the disk's size and not on its
 * free space, because a server refuses to open streams that have reserved more than the limit.
 */
function maxFileStore(dir: string): number {
  const { blocks, bsize } = statfsSync(dir);
  return Math.max(MIN_FILE_STORE, Math.floor((blocks * bsize) / 4 / 1024 ** 3) * 1024 ** 3);
}

/** Holds the settings of a cluster that can change while it runs, and renders the configuration of each node. */
export class ClusterConfig {
  account: AccountExtras;
  access: LabAccess;
  guests = NO_GUESTS;
  play: AccountExtras | null;
  additions: string;
  listeners: LabListeners;
  /** The JetStream disk limits of the nodes that do not have the default. */
  readonly maxFileStore = new Map<NodeName, number>();
  /** The nodes on which the servers must place no new replica. */
  readonly excluded = new Set<NodeName>();
  readonly #options: ClusterOptions;
  readonly #layout: () => ClusterLayout;

  constructor(options: ClusterOptions, layout: () => ClusterLayout) {
    this.#options = options;
    this.#layout = layout;
    this.account = (options.account ?? { mappings: [], roles: [] }) as AccountExtras;
    this.access = options.access ?? OPEN_ACCESS;
    this.play = hasPlayMarker(this.#storeDirs) ? { mappings: [], roles: [] } : null;
    this.additions = options.additions ?? '';
    this.listeners = options.listeners ?? NO_LISTENERS;
  }

  async change({ account, access, guests, play, additions, listeners }: ConfigChange): Promise<void> {
    if (play) await writePlayMarker(this.#storeDirs);
    if (play === null && this.play !== null) await removePlayMarker(this.#storeDirs);
    if (play !== undefined) this.play = play;
    this.account = (account as AccountExtras | undefined) ?? this.account;
    this.access = access ?? this.access;
    this.guests = guests ?? this.guests;
    this.additions = additions ?? this.additions;
    this.listeners = listeners ?? this.listeners;
  }

  text(node: NodeName, additions: string): string {
    const { dir, secrets } = this.#options;
    const { sites, block } = this.#layout();
    const { account, access } = withNetworkUser(withGuests(this, this.guests), this.listeners);
    const listening = sites[0]?.nodes ?? [];
    return renderServerConfig({
      node,
      ports: portsIn(block, node),
      dir: join(dir, node),
      storeDir: this.#options.storeDir(node),
      limits: { maxMemoryStore: MAX_MEMORY_STORE, maxFileStore: this.maxFileStore.get(node) ?? maxFileStore(dir) },
      ...configOfSite(node, sites, block),
      isExcluded: this.excluded.has(node),
      secrets,
      account,
      access: { ...withPlayAccount(access, this.play), dir: this.#accessDir },
      listeners: listening.includes(node) ? { ...this.listeners, clusterSize: listening.length } : undefined,
      additions,
    });
  }

  /**
   * Writes the certificates, credentials files and seeds, which must exist before the servers read their configuration.
   */
  async writeAccess(): Promise<void> {
    // `guests` holds the temporary users and the temporary certificate of an experiment. Use only the certificate,
    // because those users need no files.
    const { certificates } = withGuests(this, this.guests).access;
    const access = withPlayAccount({ ...this.access, certificates }, this.play);
    await writeAccessFiles(this.#accessDir, this.account, access);
  }

  get #accessDir(): string {
    return join(this.#options.dir, ACCESS_FOLDER);
  }

  get #storeDirs(): string[] {
    return this.#layout().nodes.map((node) => this.#options.storeDir(node));
  }
}
