import { jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import { ACCOUNT_SUBJECTS } from './advisory.ts';
import { NodeConnections, type SessionOptions } from './node-connections.ts';

/**
 * Jetlab's connections to the applications' account (not the system account), one to each node, without proxies. Used
 * for JetStream requests, and for the events that only this account gets, such as created and deleted streams and
 * consumers.
 */
export class AccountSession extends NodeConnections {
  /** The name of the session's first server, and the JetStream API prefix (`null` for the default, `$JS.API`). */
  readonly endpoint: { host: string; apiPrefix: string | null };

  constructor(options: SessionOptions) {
    super({ ...options, name: 'jetlab-account', subjects: ACCOUNT_SUBJECTS });
    this.endpoint = { host: options.servers[0]?.node ?? '', apiPrefix: options.login.apiPrefix ?? null };
  }

  /**
   * Returns a JetStream manager on the best connection that is open now. Do not keep it: call this again for each task.
   *
   * @throws JetlabError `no-server` if no node is connected
   */
  manager(request: string, timeoutMs = 5_000): Promise<JetStreamManager> {
    return jetstreamManager(this.pick(request), { timeout: timeoutMs, checkAPI: false });
  }
}
