import type { LookupAddress } from 'node:dns';
import { once } from 'node:events';
import { connect } from 'node:net';
import type { JetlabError } from '#basics/errors/errors.ts';
import type { Login } from '#broker/cluster/login/index.ts';
import { connectionError } from '../../model/errors.ts';
import type { parseAddress } from '../addresses.ts';
import { RawConnection } from './raw-connection.ts';

export type LookUp = (host: string, options: { all: true }) => Promise<LookupAddress[]>;

/**
 * The context for testing one address: the address, its login, and the remaining time. Disposing it closes all its
 * connections.
 */
export class Probe implements Disposable {
  readonly address: ReturnType<typeof parseAddress>;
  readonly login: Login;
  readonly #end: number;
  readonly #connections: RawConnection[] = [];
  #found: LookupAddress[] = [];

  constructor(endpoint: ReturnType<typeof parseAddress>, login: Login, withinMs: number) {
    this.address = endpoint;
    this.login = login;
    this.#end = performance.now() + withinMs;
  }

  /** The remaining time in milliseconds, at least 1. */
  left(max = Infinity): number {
    return Math.max(1, Math.min(max, Math.round(this.#end - performance.now())));
  }

  /** @throws JetlabError `host-unknown`, `name-lookup-failed` */
  async lookUp(lookUp: LookUp): Promise<string> {
    const { host } = this.address;
    const late = once(AbortSignal.timeout(this.left()), 'abort').then(() => Promise.reject(new Error('no answer')));
    try {
      this.#found = await Promise.race([lookUp(host, { all: true }), late]);
    } catch (cause) {
      const isUnknown = (cause as NodeJS.ErrnoException).code === 'ENOTFOUND';
      throw connectionError(isUnknown ? 'host-unknown' : 'name-lookup-failed', { host }, { cause });
    }
    return this.#found[0]?.address ?? host;
  }

  /**
   * Opens a new connection to the address, without encryption.
   *
   * @throws JetlabError `port-refused`, `host-silent`
   */
  async reach(): Promise<RawConnection> {
    const { host, port } = this.address;
    const socket = connect({ host, port, noDelay: true, lookup: (_host, _options, done) => done(null, this.#found) });
    const connection = this.track(socket);
    try {
      await once(socket, 'connect', { signal: AbortSignal.timeout(this.left()) });
      return connection;
    } catch (cause) {
      throw whyUnreached({ host, port }, cause);
    }
  }

  /** Wraps a stream in a `RawConnection`, and destroys the stream when the probe is disposed. */
  track(stream: RawConnection['stream']): RawConnection {
    const connection = new RawConnection(stream);
    this.#connections.push(connection);
    return connection;
  }

  [Symbol.dispose](): void {
    // Destroy the TLS stream before the socket below it: Node 24 crashes in the other order.
    for (const connection of this.#connections.toReversed()) connection.stream.destroy();
  }
}

/** Converts a socket error to the error that explains to the user why the server cannot be reached. */
export function whyUnreached(
  endpoint: { host: string; port: number },
  cause: unknown,
  platform: NodeJS.Platform = process.platform,
): JetlabError {
  const { code } = cause as NodeJS.ErrnoException;
  if (code === 'ECONNREFUSED') return connectionError('port-refused', endpoint, { cause });
  const mayLackPermission = platform === 'darwin' && code === 'EHOSTUNREACH';
  return connectionError('host-silent', { ...endpoint, ...(mayLackPermission && { mayLackPermission }) }, { cause });
}
