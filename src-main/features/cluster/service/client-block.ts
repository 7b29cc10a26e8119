import type { BrokerHost } from '#broker/index.ts';
import type { AppLog } from '#platform/workspace/app-log.ts';

/** Blocks the connections of applications to the lab while Jetlab backs up and restores the lab's streams. */
export class ClientBlock {
  readonly #host: () => BrokerHost | undefined;
  readonly #log: AppLog;
  readonly #before: (() => Promise<void>)[] = [];
  #isOn = false;

  /** @param host the broker host of the lab, if it is running */
  constructor(host: () => BrokerHost | undefined, log: AppLog) {
    this.#host = host;
    this.#log = log;
  }

  /** Whether clients are blocked now, because a call of `during` is running. */
  get isOn(): boolean {
    return this.#isOn;
  }

  /**
   * Registers a step that `during` runs before its work. Use it to stop Jetlab's own traffic, which is not blocked
   * because it bypasses the links.
   */
  before(step: () => Promise<void>): void {
    this.#before.push(step);
  }

  /**
   * Disconnects all clients and refuses new ones until `work` has finished or failed, even if `work` restarts the lab.
   */
  async during<T>(work: () => Promise<T>): Promise<T> {
    if (this.#isOn) return work();
    this.#isOn = true;
    try {
      const host = this.#host();
      await host?.setClientsBlocked(true);
      if (host) for (const step of this.#before) await step();
      return await work();
    } finally {
      this.#isOn = false;
      await this.#host()
        ?.setClientsBlocked(false)
        .catch((error: unknown) => {
          this.#log.write('warn', 'Jetlab could not unblock the clients', { text: String(error) });
        });
    }
  }
}
