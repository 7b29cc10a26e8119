import { basename } from 'node:path';
import { systemKeychain, type Keychain } from '#features/connection/service/keychain.ts';
import { projectError } from '../../model/errors.ts';

/** The secrets for the requests of one workspace. A project's requests cannot read the secrets of another project. */
export class Secrets {
  readonly env: Record<string, string | undefined>;
  readonly #prefix: string;
  readonly #keychain: Keychain;

  constructor(workspace: string, env: Secrets['env'] = process.env, keychain: Keychain = systemKeychain) {
    this.env = env;
    this.#prefix = `requests/${basename(workspace)}/`;
    this.#keychain = keychain;
  }

  /**
   * Reads a secret from the environment variable of that name, as on a CI server, or else from the keychain. `null` if
   * neither has it.
   */
  async read(name: string): Promise<string | null> {
    const variable = Object.hasOwn(this.env, name) ? this.env[name] : undefined;
    return variable || (await this.#keychain.read(this.#prefix + name).catch(() => null));
  }

  /**
   * Stores a secret in the keychain; `null` removes it.
   *
   * @throws JetlabError `keychain-missing`
   */
  async write(name: string, secret: string | null): Promise<void> {
    const entry = this.#prefix + name;
    await (secret === null ? this.#keychain.remove(entry) : this.#keychain.write(entry, secret)).catch(
      (cause: unknown) => {
        throw projectError('keychain-missing', { name }, { cause });
      },
    );
  }
}

/** The secrets of a caller that may read none. */
export const NO_SECRETS: Pick<Secrets, 'env' | 'read'> = { env: {}, read: () => Promise.resolve(null) };
