import { Worker } from 'node:worker_threads';

export interface WorkerThreadOptions<Incoming> {
  entry: string;
  /** The thread's `workerData`. */
  data?: unknown;
  /**
   * The thread's memory limit. A thread that exceeds it fails with `ERR_WORKER_OUT_OF_MEMORY`, and the host keeps
   * running.
   */
  maxMemoryMb: number;
  /** Whether the running thread keeps the process from exiting. The default is `true`. */
  keepsProcess?: boolean;
  onMessage(message: Incoming): void;
  /** Called once if the thread exits by itself. `error` is `null` if it threw none. */
  onEnd(error: NodeJS.ErrnoException | null): void;
}

/** A worker thread with a memory limit. It reports nothing after `terminate`, so a caller can replace it at once. */
export class WorkerThread<Outgoing, Incoming> {
  readonly #worker: Worker;
  #isOver = false;

  constructor({ entry, data, maxMemoryMb, keepsProcess = true, onMessage, onEnd }: WorkerThreadOptions<Incoming>) {
    const end = (error: Error | null): void => {
      if (this.#isOver) return;
      this.#isOver = true;
      onEnd(error);
    };
    this.#worker = new Worker(entry, { workerData: data, resourceLimits: { maxOldGenerationSizeMb: maxMemoryMb } });
    this.#worker.on('message', (message: Incoming) => {
      if (!this.#isOver) onMessage(message);
    });
    this.#worker.on('error', end);
    this.#worker.on('exit', () => end(null));
    // Must come after the listeners are added, because adding a `message` listener refs the thread again.
    if (!keepsProcess) this.#worker.unref();
  }

  send(message: Outgoing): void {
    this.#worker.postMessage(message);
  }

  /** Resolves when the thread has ended and its memory is free. */
  async terminate(): Promise<void> {
    this.#isOver = true;
    await this.#worker.terminate();
  }
}

/**
 * Runs a thread that posts one message, and resolves with that message. Rejects if the thread ends without it.
 *
 * @public for optional features
 */
export async function runInThread<Result>(
  options: Pick<WorkerThreadOptions<Result>, 'entry' | 'data' | 'maxMemoryMb'>,
): Promise<Result> {
  const { promise, resolve, reject } = Promise.withResolvers<Result>();
  const thread = new WorkerThread({
    ...options,
    onMessage: resolve,
    onEnd: (error) => reject(error ?? new Error('A worker thread ended without a result.')),
  });
  try {
    return await promise;
  } finally {
    await thread.terminate();
  }
}
