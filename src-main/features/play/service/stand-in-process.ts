import type { JetlabError } from '#basics/errors/errors.ts';
import { ForkedProcess } from '#basics/node/forked/forked-process.ts';
import { playError } from '../model/errors.ts';
import type { FromStandIns, Requests, ToStandIns } from './stand-ins/protocol.ts';

/** The process reports at least once a second. One that has been silent for so long is killed. */
const MAX_SILENT_SECONDS = 15;

export interface StandInEvents {
  onReport(report: Extract<FromStandIns, { type: 'figures' | 'full' }>): void;
  /** Called when the process has exited, including after `kill`. */
  onEnd(error: JetlabError): void;
}

/** The host's side of the process in which the stand-ins run. */
export class StandInProcess {
  readonly #process: ForkedProcess<ToStandIns>;
  readonly #open = new Map<number, PromiseWithResolvers<unknown>>();
  #requests = 0;
  #end: JetlabError | null = null;

  constructor(entry: string, { onReport, onEnd }: StandInEvents) {
    // Counts ticks and not time, so that a busy host or a sleeping computer does not count against the process.
    let silent: number | null = null;
    const watch = setInterval(() => {
      if (silent !== null && (silent += 1) > MAX_SILENT_SECONDS) void this.kill();
    }, 1_000).unref();
    this.#process = new ForkedProcess({
      entry,
      onMessage: (received) => {
        const message = received as FromStandIns;
        if (message.type === 'figures') silent = 0;
        if (message.type === 'answer') this.#open.get(message.id)?.resolve(message.value);
        else if (message.type === 'refusal') this.#open.get(message.id)?.reject(failure(message.reason));
        else onReport(message);
      },
      onEnd: (how) => {
        clearInterval(watch);
        const what =
          Number(silent) > MAX_SILENT_SECONDS ? `did not answer for ${MAX_SILENT_SECONDS} s` : `has ended (${how})`;
        const end = (this.#end = failure(`The process of the stand-ins ${what}.`));
        for (const { reject } of this.#open.values()) reject(end);
        onEnd(end);
      },
    });
  }

  /** @throws JetlabError `play-refused`, also if the process ends first */
  async ask<Name extends keyof Requests>(
    name: Name,
    input: Parameters<Requests[Name]>[0],
  ): Promise<Awaited<ReturnType<Requests[Name]>>> {
    if (this.#end !== null) throw this.#end;
    const id = (this.#requests += 1);
    const answer = Promise.withResolvers<unknown>();
    this.#open.set(id, answer);
    this.#process.send({ id, name, input });
    return (await answer.promise.finally(() => this.#open.delete(id))) as Awaited<ReturnType<Requests[Name]>>;
  }

  kill(): Promise<void> {
    return this.#process.kill();
  }
}

function failure(reason: string): JetlabError {
  return playError('play-refused', {
    reason,
    help: 'Check that the nodes run and their client links are open, and try again.',
  });
}
