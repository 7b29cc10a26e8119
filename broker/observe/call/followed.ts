import type { Frame } from '#broker/cluster/link/index.ts';
import { CallBuffer } from './call-buffer.ts';
import { remember } from './open-calls.ts';
import type { CallRecord } from './record.ts';

const [MAX_BYTES, MAX_SUBJECTS] = [4 * 1024 ** 2, 10_000];

/**
 * The calls of Jetlab's own clients about marked messages. The log leaves these clients out, but Play traces single
 * messages of its stand-ins. Only a trace reads these calls.
 */
export class Followed {
  /** The text in the headers of a marked message; `null` while none is followed. */
  mark: string | null = null;
  readonly buffer = new CallBuffer(() => undefined);
  #calls: CallRecord[] = [];
  /** The subjects on which marked messages get their answers. */
  readonly #replies = new Map<string, true>();

  get calls(): readonly CallRecord[] {
    return this.#calls;
  }

  isMarked(frame: Frame): boolean {
    return this.mark !== null && frame.isMessage && frame.headers.includes(this.mark);
  }

  /** Whether a frame is a marked message, or the answer to one. */
  wants(frame: Frame): boolean {
    return this.isMarked(frame) || (frame.isMessage && this.#replies.has(frame.subject));
  }

  add(call: CallRecord, { reply }: Frame): void {
    if (reply !== null) remember(this.#replies, reply, true, MAX_SUBJECTS);
    this.#calls.push(call);
    if (this.buffer.cost <= MAX_BYTES) return;
    this.buffer.dropPage();
    this.#calls = this.#calls.filter(({ page }) => page !== null);
  }
}
