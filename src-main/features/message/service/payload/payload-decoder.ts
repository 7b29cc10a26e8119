import { WorkerThread } from '#platform/worker-thread.ts';
import { messageError } from '../../model/errors.ts';
import type { DecodedPayload } from '../../model/payload.ts';
import { decodePayload, type DecodeRequest } from './decode.ts';
import type { ProtobufShapes } from './formats/protobuf.ts';
import { packingOf } from './unpack.ts';

export interface DecodeJob {
  id: number;
  bytes: Uint8Array;
  request: DecodeRequest;
  shapes: ProtobufShapes;
}

export type DecodeOutcome = { id: number; ok: true; value: DecodedPayload } | { id: number; ok: false; text: string };

interface Waiting {
  resolve: (value: DecodedPayload) => void;
  reject: (error: unknown) => void;
  timer: NodeJS.Timeout;
}

/**
 * Uncompressed payloads up to this size are decoded on the main thread, which takes much less than a millisecond per
 * kilobyte. All others go to the worker thread.
 */
const AT_ONCE_BYTES = 16_384;
const TIMEOUT_MS = 10_000;
/** The thread's memory limit: a few copies of the largest payload. Exceeding it kills the thread, but not the host. */
const THREAD_MEMORY_MB = 1_024;
/** The worker thread is terminated after it has been idle for this long. */
const IDLE_MS = 60_000;

/**
 * Decodes payloads. Small uncompressed ones are decoded on the main thread, and all others in a worker thread. That
 * thread is replaced after an error or a timeout.
 */
export class PayloadDecoder {
  readonly #entry: string;
  readonly #waiting = new Map<number, Waiting>();
  #worker: WorkerThread<DecodeJob, DecodeOutcome> | null = null;
  #idle: NodeJS.Timeout | null = null;
  #nextId = 1;

  /** @param entry the file of the worker thread */
  constructor(entry: string) {
    this.#entry = entry;
  }

  /** Decodes one payload. @throws JetlabError `payload-undecodable` if decoding needs too much time or memory */
  async decode(bytes: Uint8Array, request: DecodeRequest, shapes: ProtobufShapes): Promise<DecodedPayload> {
    const packing = request.packing === 'auto' ? packingOf(bytes) : request.packing;
    if (bytes.length <= AT_ONCE_BYTES && packing === 'none') return decodePayload(bytes, request, shapes);
    const worker = (this.#worker ??= this.#open());
    if (this.#idle) clearTimeout(this.#idle);
    this.#idle = null;
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => this.#end(`it took longer than ${TIMEOUT_MS / 1000} s`), TIMEOUT_MS);
      this.#waiting.set(id, { resolve, reject, timer });
      worker.send({ id, bytes, request, shapes });
    });
  }

  close(): void {
    this.#end('Jetlab is stopping');
  }

  #open(): WorkerThread<DecodeJob, DecodeOutcome> {
    return new WorkerThread({
      entry: this.#entry,
      maxMemoryMb: THREAD_MEMORY_MB,
      keepsProcess: false,
      onMessage: (outcome) => this.#answered(outcome),
      onEnd: (error) => this.#end(error?.message ?? 'the decoder stopped'),
    });
  }

  #answered(outcome: DecodeOutcome): void {
    const job = this.#waiting.get(outcome.id);
    if (!job) return;
    this.#waiting.delete(outcome.id);
    clearTimeout(job.timer);
    if (outcome.ok) job.resolve(outcome.value);
    else job.reject(messageError('payload-undecodable', { reason: outcome.text }));
    if (this.#waiting.size > 0) return;
    this.#idle = setTimeout(() => this.#end('nobody waits'), IDLE_MS).unref();
  }

  #end(reason: string): void {
    const worker = this.#worker;
    this.#worker = null;
    if (this.#idle) clearTimeout(this.#idle);
    this.#idle = null;
    for (const job of this.#waiting.values()) {
      clearTimeout(job.timer);
      job.reject(messageError('payload-undecodable', { reason }));
    }
    this.#waiting.clear();
    void worker?.terminate();
  }
}
