import { addAbortListener } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isJetlabError } from '#basics/errors/errors.ts';
import { retry, waitUntil } from '#basics/node/wait/index.ts';
import { accountsOf, type AccountExtras } from '#broker/cluster/access/model/lab-access.ts';
import { PLAY_ACCOUNT } from '#broker/cluster/access/model/play-account.ts';
import { accountId, loginFile, userId, userLogin } from '#broker/cluster/config/index.ts';
import type { JetStreamApi } from '#broker/cluster/jetstream/api.ts';
import type { LabService } from '#features/cluster/service/lab-service.ts';
import { reloadConfig } from '#features/cluster/service/reload-config.ts';
import { dial } from '#platform/nats/dial.ts';
import { playError } from '../model/errors.ts';
import type { OwnProgram } from '../model/status.ts';
import { unlessGone } from './change-assets.ts';
import { playApi } from './play-api.ts';

const REQUEST_TIMEOUT_MS = 4_000;
/** How long a configuration reload is retried. A node that is starting does not respond to it at once. */
const RELOAD_RETRY_MS = 10_000;
const EMPTY: AccountExtras = { mappings: [], roles: [] };

/**
 * The lab's account in which a design plays. It has the design's mappings, and a user with ports of its own for each
 * program that replaces a stand-in. It isolates Play from the streams, subjects and clients of other accounts.
 */
export class PlayAccount {
  readonly #lab: LabService;
  readonly #accessDir: string;
  /** For each service that the user's program plays, its port for each node. */
  #ports = new Map<string, number[]>();

  /** @param accessDir the folder with the lab's credentials and certificates */
  constructor(lab: LabService, accessDir: string) {
    this.#lab = lab;
    this.#accessDir = accessDir;
  }

  /** Whether the running lab has the account. */
  get exists(): boolean {
    return (this.#lab.runOrNull?.cluster.play ?? null) !== null;
  }

  /**
   * Whether the account can be removed now. All cluster nodes must be running, because any of them can store the
   * account's streams. Edge nodes store no such streams, but a paused edge node would miss the configuration reload, so
   * none may be paused.
   */
  get canRemove(): boolean {
    const { status } = this.#lab;
    const isPaused = status.allNodes.some((node) => status.state(node).at === 'paused');
    return !isPaused && status.nodes.every((node) => status.state(node).at === 'ready');
  }

  /** @throws JetlabError `server-refused`, `play-refused` */
  async write(mappings: AccountExtras['mappings'], ownPrograms: readonly string[]): Promise<void> {
    await this.#reload({ mappings, roles: ownPrograms.map((service) => ({ name: this.#userOf(service) })) });
    await this.#openPorts(ownPrograms);
  }

  /** Runs `work` with the account's JetStream API, on a new connection to any running node. */
  async withApi<T>(work: (api: JetStreamApi) => Promise<T>): Promise<T> {
    const { servers, logins } = this.#lab.run;
    const running = servers.filter(({ node }) => this.#lab.status.state(node).at === 'ready');
    const connection = await dial(running.length > 0 ? running : servers, logins.tenant(PLAY_ACCOUNT), {
      name: 'jetlab-play-assets',
      ignoreClusterUpdates: true,
    }).catch((error: unknown) => {
      const reason = `Jetlab cannot connect to a node: ${error instanceof Error ? error.message : String(error)}.`;
      throw playError('play-refused', { reason, help: 'Start the nodes that are down, and try again.' });
    });
    try {
      return await work(playApi(connection, REQUEST_TIMEOUT_MS));
    } finally {
      await connection.close();
    }
  }

  /** Deletes the account's streams. Rejects if JetStream does not answer. */
  deleteStreams(): Promise<void> {
    return this.withApi(async (api) => {
      const { streams } = await api.streamNames();
      await Promise.all((streams ?? []).map((stream) => unlessGone(api.deleteStream(stream))));
      if (((await api.streamNames()).streams ?? []).length > 0) throw new Error('Some streams are still there');
    });
  }

  /**
   * Deletes the account's streams, and then the account, unless a node still stores one of the streams. A node that is
   * down can delete its replicas only after it restarts, and only if the account still exists then. Never rejects.
   *
   * @returns whether the account is gone
   */
  async remove(): Promise<boolean> {
    if (!this.exists) return true;
    try {
      await this.#openPorts([]);
      const { signal } = this.#lab.run.over;
      const deleted = Promise.withResolvers<boolean>();
      using _ = addAbortListener(signal, () => deleted.resolve(false));
      this.deleteStreams().then(
        () => deleted.resolve(true),
        () => deleted.resolve(false),
      );
      const isDeleted = await deleted.promise;
      // If the lab has stopped meanwhile, do not write its configuration: the lab's files may be in the middle of being
      // saved or replaced. The cleanup continues at the next start.
      if (signal.aborted) return false;
      await this.#reload(isDeleted && (await this.#isGoneFromAllNodes()) ? null : EMPTY);
    } catch {
      return false;
    }
    return !this.exists;
  }

  /** Returns how the user's program connects as a service. */
  loginOf(service: string): Omit<OwnProgram, 'isConnected'> {
    const { access } = this.#lab.run.cluster;
    const user = this.#userOf(service);
    const file = (label: string, name: string) => ({ label, value: join(this.#accessDir, name) });
    const credentials = loginFile(access, user);
    const scheme = access.encryption === 'none' ? 'nats://' : 'tls://';
    return {
      address: (this.#ports.get(service) ?? []).map((port) => `${scheme}127.0.0.1:${port}`).join(','),
      login: [
        ...(credentials === null
          ? ['User', 'Password'].map((label) => ({ label, value: user }))
          : [file('Credentials file', credentials)]),
        ...(access.encryption === 'none' ? [] : [file('Authority', 'ca.pem')]),
        ...(access.encryption === 'mutual' ? [file('Certificate', 'client.pem'), file('Key', 'client-key.pem')] : []),
      ],
    };
  }

  /** Returns the services for which a client is connected with the service's login; `null` if no node has responded. */
  async connected(services: readonly string[]): Promise<Set<string> | null> {
    const { run, status } = this.#lab;
    const answers = await Promise.all(
      status.nodes.map(async (node) =>
        run
          .monitorOf(node)
          ?.connz()
          .catch(() => null),
      ),
    );
    if (answers.every((answer) => !answer)) return null;
    const users = new Set(
      answers.flatMap((answer) => answer?.connections ?? []).map(({ authorized_user: user }) => user),
    );
    return new Set(services.filter((service) => users.has(userId(run.cluster.access, this.#userOf(service)))));
  }

  async #openPorts(services: readonly string[]): Promise<void> {
    const { host, cluster } = this.#lab.run;
    const { access, layout } = cluster;
    const { encryption, certificates } = access;
    const tls =
      encryption === 'none' ? null : certificates && { cert: certificates.server, key: certificates.serverKey };
    const targets = (layout.sites[0]?.nodes ?? []).flatMap((node) => layout.block.nodes[node]?.client ?? []);
    const ports = await host.setLoginPorts(
      services.map((name) => ({ name, login: userLogin(access, PLAY_ACCOUNT, this.#userOf(name)), targets, tls })),
    );
    this.#ports = new Map(services.map((service, i) => [service, ports[i] ?? []]));
  }

  async #isGoneFromAllNodes(): Promise<boolean> {
    const { run, status } = this.#lab;
    if (!this.canRemove) return false;
    const id = accountId(run.cluster.access, PLAY_ACCOUNT);
    const hasStreams = (node: string): boolean => {
      const folder = join(this.#lab.storage.storeDir(node), 'jetstream', id, 'streams');
      return existsSync(folder) && readdirSync(folder).length > 0;
    };
    return waitUntil(() => !status.nodes.some(hasStreams), { timeoutMs: 2_000, everyMs: 20 });
  }

  async #reload(play: AccountExtras | null): Promise<void> {
    if (isDeepStrictEqual(play, this.#lab.run.cluster.play)) return;
    const isTransient = (error: unknown) =>
      !isJetlabError(error, 'server-refused') && !isJetlabError(error, 'lab-not-running');
    await retry(() => reloadConfig(this.#lab, { play }), isTransient, { timeoutMs: RELOAD_RETRY_MS, everyMs: 250 });
  }

  /** Returns the user name for a service. It needs no quoting, and differs from the names of the lab's other users. */
  #userOf(service: string): string {
    const { account, access } = this.#lab.run.cluster;
    const taken = new Set(accountsOf(account, access).flatMap(({ roles }) => roles.map(({ name }) => name)));
    let user = `play-${service.replaceAll(/[^\w-]/gu, (letter) => `.${letter.codePointAt(0)?.toString(16)}.`)}`;
    while (taken.has(user)) user += '~';
    return user;
  }
}
