import { natsError } from '#basics/errors/nats-errors.ts';
import { readDirectly, storedMessage, type DirectAnswer } from '../direct-get.ts';
import type { Servers, StoredMessage } from '../stored-message.ts';
import type { SearchedMessage, Verdict } from './matcher.ts';
import type { SearchTask } from './protocol.ts';
import type { Window, WindowResult } from './window.ts';

const MAX_MESSAGES = 5_000;
const MAX_BYTES = 8_388_608;
const SILENCE_MS = 15_000;

interface Judged {
  answer: DirectAnswer;
  verdict: Verdict;
}

/**
 * Searches a range of sequences with direct gets, in several batches if the messages are large.
 */
export async function readDirectWindow(
  servers: Servers,
  task: SearchTask,
  window: Window,
  judge: (message: SearchedMessage) => Verdict,
  signal: AbortSignal,
): Promise<WindowResult> {
  const result: WindowResult = { end: window.end, scanned: 0, unjudged: 0, found: [] };
  const filter = task.query.filter === null ? {} : { next_by_subj: task.query.filter };
  for (let from = window.from; from < window.end && !signal.aborted;) {
    const read: Judged[] = [];
    const batch = { count: Math.min(MAX_MESSAGES, window.end - from), maxBytes: MAX_BYTES };
    const { isSure } = await readDirectly(
      servers,
      task.stream,
      { seq: from, ...filter },
      (answer) => void read.push({ answer, verdict: judge(new LazyMessage(answer)) }),
      { batch, signal, silenceMs: SILENCE_MS },
    );
    if (!isSure) throw natsError('no-leader', { asset: task.stream });
    const last = read.at(-1);
    if (last === undefined) break;
    from = sequenceOf(last.answer) + 1;
    for (const { answer, verdict } of inside(read, window.end)) {
      result.scanned += 1;
      if (verdict === 'match') {
        const stored = storedMessage(answer.headers, answer.data);
        if (stored !== null) result.found.push(stored);
      } else if (verdict === 'unjudged') result.unjudged += 1;
    }
  }
  return result;
}

/**
 * Drops the messages at or after `end`. A batch skips deleted messages, so it can reach beyond the range. The read of
 * the next range gets the dropped messages again.
 */
function inside(read: Judged[], end: number): Judged[] {
  let { length } = read;
  for (let last = read[length - 1]; last && sequenceOf(last.answer) >= end; last = read[length - 1]) length -= 1;
  return length === read.length ? read : read.slice(0, length);
}

class LazyMessage implements SearchedMessage {
  readonly data: Uint8Array;
  readonly #answer: DirectAnswer;

  constructor(answer: DirectAnswer) {
    this.#answer = answer;
    this.data = answer.data;
  }

  headers(): StoredMessage['headers'] {
    return storedMessage(this.#answer.headers, this.data)?.headers ?? [];
  }

  time(): number {
    return Date.parse(this.#answer.headers?.last('Nats-Time-Stamp') ?? '');
  }
}

function sequenceOf({ headers }: DirectAnswer): number {
  return Number(headers?.last('Nats-Sequence') ?? 0);
}
