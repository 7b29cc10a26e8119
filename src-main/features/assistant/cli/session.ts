import { isJetlabError, type ErrorData } from '#basics/errors/errors.ts';
import type { Injection } from '#broker/cluster/fault/model/fault.ts';
import type { Cli } from '#cli/cli.ts';
import { withLab, withOwnedWork, type Lab } from '#cli/lab.ts';
import type { InputOf } from '#features/contracts.ts';
import type { ConsentKind } from '../model/consent-kind.ts';
import { clearOwn } from './clear-fault.ts';
import { runJetlab } from './run-jetlab.ts';
import { unless } from './unless.ts';

/**
 * The state of one assistant, from the start of `jetlab mcp` to its exit. Each call has its own connection to the host.
 */
export class Session implements AsyncDisposable {
  readonly cli: Cli;
  readonly isReadOnly: boolean;
  /**
   * What the user has already allowed, so that no consent is needed: whole kinds of actions (`ConsentKind`), and single
   * actions by their description.
   */
  readonly allowed: Set<string>;
  /**
   * The assets that the assistant has created, as `STREAM` or `STREAM/CONSUMER`, with their creation time from the
   * server. If another client recreates an asset with the same name, the time differs, and the asset is no longer the
   * assistant's.
   */
  readonly made = new Map<string, string>();
  /**
   * How many messages the assistant has written to each stream that it created. The key is the stream's name and
   * creation time.
   */
  readonly written = new Map<string, number>();
  /**
   * The KV revisions that the assistant has written. Each entry combines the stream's name, its creation time and the
   * revision number.
   */
  readonly revisions = new Set<string>();
  /** The periods in which the assistant ran a program, in milliseconds since the epoch. */
  readonly programRuns: { from: number; to: number }[] = [];
  /** The ids of the mocks that the assistant has started. */
  readonly mocks = new Set<string>();
  hasStartedLab = false;
  readonly #faults = new Map<Injection, { timer: NodeJS.Timeout; disconnect(): void }>();
  readonly #calls = new Set<Promise<unknown>>();
  readonly #ended = Promise.withResolvers<void>();
  #starting: Promise<string[]> | null = null;

  constructor(cli: Cli, options: { isReadOnly: boolean; allowed: readonly ConsentKind[] }) {
    this.cli = { ...cli, actor: 'assistant' };
    this.isReadOnly = options.isReadOnly || cli.context !== null;
    this.allowed = new Set(options.allowed);
  }

  owns(name: string, created: string): boolean {
    return this.made.get(name) === created;
  }

  /** Registers a running call, so that the session waits for it before it ends. */
  during<T>(call: Promise<T>): Promise<T> {
    this.#calls.add(call);
    return call.finally(() => this.#calls.delete(call));
  }

  /**
   * The `--workspace` arguments for a child command. Empty if no workspace was given: the child then finds the
   * project's workspace in the same way as this process did.
   */
  get workspaceFlags(): string[] {
    const { workspace } = this.cli.site;
    return workspace === null ? [] : ['--workspace', workspace];
  }

  /**
   * Starts the lab with `jetlab up --detach`, so that the lab keeps running after the session. Tool calls that arrive
   * meanwhile wait for the same start.
   *
   * @returns sentences for the assistant: the lab's notices, and the parts of the project that could not be set up
   */
  startLab(): Promise<string[]> {
    // Collect the errors of the project's set-up. The lab runs in spite of them, so the assistant gets them as notes.
    const failures: ErrorData[] = [];
    const onError = (error: ErrorData): void => void failures.push(error);
    const isEnough = (printed: string): boolean => printed.includes('{"ready":');
    this.#starting ??= runJetlab(['up', '--detach', ...this.workspaceFlags], { outlives: true, onError, isEnough })
      .then(
        (printed) => {
          this.hasStartedLab = true;
          return [...formatSetUpFailures(failures), ...noticesIn(printed), ...differencesIn(printed)];
        },
        // Ignore a failed start if the lab is running anyway: another assistant may have started it first.
        (error: unknown) => withLab(this.cli, async () => []).catch(() => Promise.reject(error)),
      )
      .finally(() => (this.#starting = null));
    return this.#starting;
  }

  async isLabRunning(): Promise<boolean> {
    return (
      (await unless(
        'lab-not-running',
        withLab(this.cli, async () => true),
      )) !== null
    );
  }

  /** The pending start of the lab, or `null`. Callers wait for it, because the host responds before its servers do. */
  get starting(): Promise<unknown> | null {
    return this.#starting;
  }

  /**
   * Injects a fault, and clears it after `clearAfterMs` or at the end of the session. The host's own time limit for
   * faults is not enough, because the host does not restart a killed node. The fault can outlast the tool call, so it
   * gets its own connection to the host. If the session is killed, that connection closes and the host ends the fault.
   */
  setFault(input: InputOf<'fault.inject'> & { boundMs: number }, clearAfterMs: number): Promise<Injection> {
    return new Promise((resolve, reject) => {
      withOwnedWork(this.cli, async ({ host, lost }) => {
        const fault = await host.call('fault.inject', input);
        const cleared = Promise.withResolvers<void>();
        const clear = () => void this.during(this.clearFaults([fault])).catch(() => undefined);
        this.#faults.set(fault, { timer: setTimeout(clear, clearAfterMs).unref(), disconnect: cleared.resolve });
        resolve(fault);
        await Promise.race([cleared.promise, lost]);
      }).catch(reject);
    });
  }

  /**
   * Starts work that outlasts a tool call, on its own connection to the host. That connection closes when the session
   * ends, and the host then stops the work.
   */
  keep(start: (host: Lab['host']) => Promise<unknown>): Promise<void> {
    return new Promise((resolve, reject) => {
      withOwnedWork(this.cli, async ({ host, lost }) => {
        await start(host);
        resolve();
        await Promise.race([this.#ended.promise, lost]);
      }).catch(reject);
    });
  }

  /**
   * Clears faults that this session has injected, by default all of them.
   *
   * @returns the titles of the faults that were still active
   */
  async clearFaults(faults: readonly Injection[] = [...this.#faults.keys()]): Promise<string[]> {
    if (faults.length === 0) return [];
    const held = faults.flatMap((fault) => this.#faults.get(fault) ?? []);
    for (const fault of faults) {
      clearTimeout(this.#faults.get(fault)?.timer);
      this.#faults.delete(fault);
    }
    return withLab(this.cli, (lab) => clearOwn(lab, faults))
      .catch((error: unknown) => {
        // If the lab has stopped, its faults have ended with it.
        if (isJetlabError(error, 'lab-not-running')) return [];
        throw error;
      })
      .finally(() => held.forEach(({ disconnect }) => disconnect()));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(this.#calls);
    this.#ended.resolve();
    await this.clearFaults();
  }
}

function formatSetUpFailures(failures: readonly ErrorData[]): string[] {
  if (failures.length === 0) return [];
  return [
    'The set-up of the project failed, so streams, keys or first messages can be missing.',
    ...failures.map(({ message }) => message),
    'Once that is corrected, `jetlab up` finishes the set-up.',
  ];
}

/**
 * Extracts the notices of a lab start from the output of `jetlab up --json`, such as a warning that other machines can
 * reach a port.
 */
function noticesIn(printed: string): string[] {
  const line = printed.split('\n').find((item) => item.startsWith('{"ready":'));
  return line === undefined ? [] : (JSON.parse(line) as { ready: { notices: string[] } }).ready.notices;
}

/**
 * Returns the differences between the lab and the project, as `jetlab up` reports them.
 *
 * @param printed the output of `jetlab up --json`, one JSON object per line
 */
function differencesIn(printed: string): string[] {
  const line = printed.split('\n').find((item) => item.startsWith('{"project":'));
  return line === undefined ? [] : (JSON.parse(line) as { project: { differs: string[] } }).project.differs;
}

/** Returns the name by which tools refer to an asset: `kv/flags` for the stream `KV_flags`. */
export function shownName(made: string): string {
  return made.replace(/^KV_(?=[^/]+$)/, 'kv/');
}
