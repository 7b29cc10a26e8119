import { isLimit, type PlanStream } from '../plan.ts';

/** The highest `max_msgs_per_subject` for which the newest sequences are tracked. */
const MAX_HISTORY = 1_000;

/**
 * Tracks the newest sequences of each subject in a stream with `max_msgs_per_subject`. They show whether a message was
 * replaced by newer ones, or removed for another reason.
 */
export class NewestValues {
  readonly #bySubject = new Map<string, number[]>();

  add(stream: PlanStream, subject: string, seq: number): void {
    const history = historyOf(stream);
    if (history === null) return;
    const newest = [...(this.#bySubject.get(subject) ?? []), seq].toSorted((a, b) => a - b);
    this.#bySubject.set(subject, newest.slice(-history));
  }

  /** Whether the subject has so many newer messages that the stream had to remove the message with this sequence. */
  isReplaced(stream: PlanStream, subject: string, seq: number): boolean {
    const newer = (this.#bySubject.get(subject) ?? []).filter((other) => other > seq);
    return newer.length >= (historyOf(stream) ?? Infinity);
  }

  /** Forgets a subject, but only if its newest message has this sequence. */
  forget(subject: string, seq: number): void {
    if (this.#bySubject.get(subject)?.at(-1) === seq) this.#bySubject.delete(subject);
  }
}

function historyOf({ kind, config: { max_msgs_per_subject: max } }: PlanStream): number | null {
  if (kind === 'object bucket') return 1;
  return isLimit(max) && max <= MAX_HISTORY ? max : null;
}
