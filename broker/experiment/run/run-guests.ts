import { randomUUID } from 'node:crypto';
import { NO_GUESTS, type Guest, type Guests } from '#broker/cluster/access/model/guests.ts';
import { makeAuthority } from '#broker/cluster/config/index.ts';
import type { LoginChange, UserSpec } from '../model/experiment-file.ts';
import type { GuestPort } from './context.ts';

/**
 * Manages an experiment's temporary users on the servers, including the changes to passwords, permissions and
 * certificate that its steps make.
 */
export class RunGuests {
  readonly #port: GuestPort;
  readonly #users: readonly Guest[];
  readonly #changes = new Map<string, LoginChange>();

  constructor(port: GuestPort, users: readonly UserSpec[]) {
    this.#port = port;
    this.#users = users.map((user) => ({ ...user, password: randomUUID() }));
  }

  has(id: string): boolean {
    return this.#changes.has(id);
  }

  /** Adds the users to the servers, before the first client logs in. */
  async begin(): Promise<void> {
    await this.#port.change(this.#present());
  }

  /** Applies a change of the logins to the servers, and returns the evidence that they have loaded it. */
  async set(id: string, change: LoginChange): Promise<string> {
    this.#changes.set(id, change);
    const nodes = await this.#port.change(this.#present());
    if (nodes.length === 0) throw new Error('No server runs that could read the new logins');
    return `${nodes.join(', ')} read the new configuration`;
  }

  async clear(id: string): Promise<void> {
    this.#changes.delete(id);
    await this.#port.change(this.#present());
  }

  #present(): Guests {
    return [...this.#changes.values()].reduce(changed, { ...NO_GUESTS, users: this.#users });
  }
}

function changed(guests: Guests, change: LoginChange): Guests {
  if (change.kind === 'login.certificate') {
    const { ca, server, serverKey } = makeAuthority(Date.now());
    return { ...guests, certificate: { ca, server, serverKey } };
  }
  const users = guests.users.map((user): Guest => {
    if (user.name !== change.user) return user;
    if (change.kind === 'login.password') return { ...user, password: randomUUID() };
    return { ...user, publish: change.publish, subscribe: change.subscribe };
  });
  return { ...guests, users };
}
