import { randomUUID } from 'node:crypto';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { Cell } from '#platform/rpc/cell.ts';
import { objectError } from '../model/errors.ts';
import type { Transfer } from '../model/object.ts';

/** How many ended transfers stay on the list. */
const KEPT = 50;
/** The time over which the transfer rate is computed. */
const RATE_WINDOW_MS = 2_000;

/**
 * A running transfer: its progress, and whether it is paused or cancelled. The code that does the transfer checks this
 * before each step.
 */
export class RunningTransfer {
  readonly id: string;
  readonly signal: AbortSignal;
  readonly #tracker: TransferTracker;
  readonly #end = new AbortController();
  readonly #marks: { at: number; bytes: number }[] = [];
  #gate: PromiseWithResolvers<void> | null = null;

  constructor(tracker: TransferTracker, id: string) {
    this.#tracker = tracker;
    this.id = id;
    this.signal = this.#end.signal;
  }

  /** Waits while the transfer is paused. If the transfer is cancelled, throws the reason of the cancellation. */
  async mayGoOn(): Promise<void> {
    this.signal.throwIfAborted();
    await this.#gate?.promise;
    this.signal.throwIfAborted();
  }

  pause(): void {
    if (this.#gate || this.signal.aborted) return;
    this.#gate = Promise.withResolvers();
    this.#tracker.change(this.id, { state: 'paused', bytesPerSecond: 0 });
  }

  resume(): void {
    this.#gate?.resolve();
    this.#gate = null;
    this.#tracker.change(this.id, { state: 'running' });
  }

  cancel(): void {
    this.#end.abort(objectError('transfer-cancelled', { name: this.#tracker.get(this.id).name }));
    this.#gate?.resolve();
  }

  figures(
    change: Partial<
      Pick<
        Transfer,
        | 'bytes'
        | 'chunks'
        | 'inFlight'
        | 'waitsForQuorum'
        | 'resumed'
        | 'objects'
        | 'name'
        | 'totalBytes'
        | 'totalChunks'
      >
    >,
  ): void {
    const now = performance.now();
    const bytes = change.bytes ?? this.#tracker.get(this.id).bytes;
    this.#marks.push({ at: now, bytes });
    while ((this.#marks[0]?.at ?? now) < now - RATE_WINDOW_MS && this.#marks.length > 2) this.#marks.shift();
    const first = this.#marks[0];
    const seconds = first ? (now - first.at) / 1_000 : 0;
    const bytesPerSecond = first && seconds > 0.1 ? Math.max(0, (bytes - first.bytes) / seconds) : 0;
    this.#tracker.change(this.id, { ...change, bytesPerSecond }, 'measure');
  }

  remark(text: string): void {
    this.#tracker.change(this.id, { remarks: [...this.#tracker.get(this.id).remarks, text] });
  }
}

/** Every transfer of this host: the running ones and the last ones that ended. */
export class TransferTracker {
  readonly list = new Cell<Transfer[]>([], { measureEveryMs: 250 });
  readonly #running = new Map<string, RunningTransfer>();

  begin(
    what: Pick<Transfer, 'kind' | 'bucket' | 'name'> &
      Partial<Pick<Transfer, 'totalBytes' | 'totalChunks' | 'objects' | 'path'>>,
  ): RunningTransfer {
    const id = randomUUID();
    const transfer: Transfer = {
      id,
      state: 'running',
      bytes: 0,
      totalBytes: null,
      chunks: 0,
      totalChunks: null,
      inFlight: 0,
      waitsForQuorum: false,
      objects: null,
      bytesPerSecond: 0,
      startedAt: Date.now(),
      endedAt: null,
      resumed: 0,
      digest: null,
      path: null,
      faults: [],
      remarks: [],
      error: null,
      ...what,
    };
    const ended = this.list.value.filter((item) => item.endedAt !== null).slice(0, KEPT);
    const open = this.list.value.filter((item) => item.endedAt === null);
    this.list.set([transfer, ...open, ...ended]);
    const running = new RunningTransfer(this, id);
    this.#running.set(id, running);
    return running;
  }

  get(id: string): Transfer {
    const found = this.list.value.find((item) => item.id === id);
    if (!found) throw objectError('transfer-unknown', { id });
    return found;
  }

  /** @throws JetlabError `transfer-unknown` */
  running(id: string): RunningTransfer {
    const found = this.#running.get(id);
    if (!found) throw objectError('transfer-unknown', { id });
    return found;
  }

  change(id: string, change: Partial<Transfer>, urgency: 'now' | 'measure' = 'now'): void {
    this.list.set(
      this.list.value.map((item) => (item.id === id ? { ...item, ...change } : item)),
      urgency,
    );
  }

  done(id: string, change: Partial<Transfer> = {}): void {
    this.#ended(id, { ...change, state: 'done' });
  }

  failed(id: string, thrown: unknown): void {
    const isCancelled = this.#running.get(id)?.signal.aborted === true;
    const error = toErrorData(thrown, this.get(id).name);
    this.#ended(id, isCancelled ? { state: 'cancelled' } : { state: 'failed', error });
  }

  dismiss(id: string): void {
    if (this.#running.has(id)) return;
    this.list.set(this.list.value.filter((item) => item.id !== id));
  }

  cancelAll(): void {
    for (const running of this.#running.values()) running.cancel();
  }

  #ended(id: string, change: Partial<Transfer>): void {
    this.#running.delete(id);
    this.change(id, { inFlight: 0, waitsForQuorum: false, bytesPerSecond: 0, endedAt: Date.now(), ...change });
  }
}
