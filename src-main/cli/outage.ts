import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import type { Cli } from './cli.ts';

/** Lets a command that runs until Ctrl C wait through an election or a restart, and tells the user that it waits. */
export class Outage {
  readonly #cli: Cli;
  /** The codes of the errors that the user was told about since the last success. */
  readonly #reported = new Set<string>();

  constructor(cli: Cli) {
    this.#cli = cli;
  }

  /** Whether the last attempt has failed. */
  get isOn(): boolean {
    return this.#reported.size > 0;
  }

  /**
   * Handles the error of a failed attempt. Prints a temporary error once, and throws any other error.
   *
   * @param isExpected whether to treat the error as temporary, whatever its code
   */
  note(error: unknown, isExpected = false): void {
    if (!(error instanceof JetlabError)) throw error;
    const { code, message } = error;
    const isDown = isJetlabError(error, 'lab-not-running') || isJetlabError(error, 'stream-offline');
    if (!isExpected && !isTransient(error) && !isDown) throw error;
    if (!this.#reported.has(code)) this.#cli.out.remark(`${message} Trying again until you press Ctrl C.`);
    this.#reported.add(code);
  }

  /** Call this after each successful attempt. */
  end(): void {
    if (this.isOn) this.#cli.out.remark('The servers answer again.');
    this.#reported.clear();
  }
}
