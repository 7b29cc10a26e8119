import { isJetlabError } from '#basics/errors/errors.ts';
import type { SecretValue } from '#features/message/service/secret-values.ts';
import { SecretMask } from './mask-secrets.ts';
import { projectSecrets, type FieldValues } from './project-secrets.ts';
import { Secrets } from './secrets.ts';

/** The values of `{{secret.NAME}}` and `{{env.NAME}}` that a host has come to know. They are only in its memory. */
export class HiddenValues {
  /** Hides both kinds. */
  readonly mask = new SecretMask();
  readonly #workspace: string;
  /** The name of each secret by its value. A name can have had several. */
  readonly #secrets = new Map<string, string>();

  constructor(workspace: string) {
    this.#workspace = workspace;
  }

  add({ env, secret }: FieldValues): void {
    this.mask.add([...Object.values(env), ...Object.values(secret)]);
    for (const [name, value] of Object.entries(secret)) this.#secrets.set(value, name);
  }

  /** Adds the values of the fields in the project's files. */
  async addProject(): Promise<void> {
    this.add(await projectSecrets(this.#workspace, new Secrets(this.#workspace)));
  }

  /** Only the secrets: a variable is often a common word, which stored data must keep. */
  async secrets(): Promise<SecretValue[]> {
    await this.addProject().catch((error: unknown) => {
      // A project file with a mistake must not stop an export.
      if (!isJetlabError(error)) throw error;
    });
    return [...this.#secrets].map(([value, name]) => ({ name, value }));
  }
}
