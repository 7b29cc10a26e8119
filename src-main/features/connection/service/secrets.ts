import type { ConnectionId } from '#basics/nats/connection.ts';
import type { Keychain } from './keychain.ts';

/**
 * Stores the passwords, tokens and keys that the user typed: in the host's memory, and in the keychain if there is one.
 */
export class Secrets {
  readonly #keychain: Keychain;
  /** The workspace, which is part of each keychain entry's name, because each workspace has its own connections. */
  readonly #workspace: string;
  readonly #memory = new Map<ConnectionId, string>();

  constructor(keychain: Keychain, workspace: string) {
    this.#keychain = keychain;
    this.#workspace = workspace;
  }

  async hasKeychain(): Promise<boolean> {
    return this.#keychain.read(this.#nameOf('own/')).then(
      () => true,
      () => false,
    );
  }

  async read(id: ConnectionId): Promise<string | null> {
    return this.#memory.get(id) ?? (await this.#keychain.read(this.#nameOf(id)).catch(() => null));
  }

  async write(id: ConnectionId, secret: string): Promise<void> {
    this.#memory.set(id, secret);
    // If the write fails (the Windows keychain refuses long secrets), remove the older secret from the keychain, so
    // that it is not used at the next start.
    await this.#keychain.write(this.#nameOf(id), secret).catch(() => this.#forget(id));
  }

  async remove(id: ConnectionId): Promise<void> {
    this.#memory.delete(id);
    await this.#forget(id);
  }

  async #forget(id: ConnectionId): Promise<void> {
    await this.#keychain.remove(this.#nameOf(id)).catch(() => undefined);
  }

  #nameOf(id: string): string {
    return `${id} in ${this.#workspace}`;
  }
}
