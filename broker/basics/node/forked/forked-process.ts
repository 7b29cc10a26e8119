import { fork, type ChildProcess, type ForkOptions } from 'node:child_process';

const MAX_STDERR_CHARS = 2_000;

/**
 * Forks a child process that runs `entry` with this process's Node runtime, even if that runtime is Electron. The child
 * is detached, so that Ctrl-C in the terminal reaches only the parent. The child must exit when its IPC channel closes;
 * `serveParent` takes care of that.
 */
export function forkNode(entry: string, args: readonly string[], options: ForkOptions): ChildProcess {
  return fork(entry, args, {
    execPath: process.execPath,
    execArgv: [],
    detached: true,
    ...options,
    env: { ...process.env, ...options.env, ELECTRON_RUN_AS_NODE: '1' },
  });
}

export interface ForkedProcessOptions {
  entry: string;
  /** How IPC messages are encoded. Messages with typed arrays need `advanced`. */
  serialization?: 'json' | 'advanced';
  onMessage(message: unknown): void;
  /**
   * Called once when the child has ended, even if `kill` ended it. No `onMessage` call follows.
   *
   * @param how "signal SIGKILL" or "exit code 1", with the last error on stderr if there is one
   */
  onEnd(how: string): void;
}

/** A child process that exchanges messages with this process over IPC. The child uses `serveParent`. */
export class ForkedProcess<Outgoing extends object> {
  readonly #child: ChildProcess;
  readonly #ended = Promise.withResolvers<void>();
  #stderr = '';
  #hasEnded = false;

  constructor({ entry, serialization = 'json', onMessage, onEnd }: ForkedProcessOptions) {
    const end = (how: string): void => {
      if (this.#hasEnded) return;
      this.#hasEnded = true;
      this.#ended.resolve();
      const error = this.#stderr.split('\n').findLast((line) => /error/i.test(line));
      onEnd(error === undefined ? how : `${how}: ${error.trim()}`);
    };
    this.#child = forkNode(entry, [], { serialization, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    this.#child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.#stderr = (this.#stderr + text).slice(-MAX_STDERR_CHARS);
    });
    this.#child.on('message', (message) => onMessage(message));
    this.#child.on('error', (error) => end(error.message));
    // Unlike `exit`, `close` comes after the last data of stderr and of the channel.
    this.#child.once('close', (code, signal) => end(signal ? `signal ${signal}` : `exit code ${code}`));
  }

  /** -1 if the process could not be started. */
  get pid(): number {
    return this.#child.pid ?? -1;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /**
   * Sends a message to the child. Does nothing if the IPC channel has closed, because `onEnd` reports the child's exit.
   */
  send(message: Outgoing): void {
    if (this.#child.connected) this.#child.send(message, () => undefined);
  }

  /** Sends SIGKILL. Resolves when the process has ended, and never rejects. */
  kill(): Promise<void> {
    if (this.#child.pid !== undefined) this.#child.kill('SIGKILL');
    return this.#ended.promise;
  }
}
