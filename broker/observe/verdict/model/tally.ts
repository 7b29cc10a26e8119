import { formatCountOf } from '#basics/text/count.ts';
import type { Observed } from '../../program/model/ledger.ts';
import { HARM_OF, type Harm, type Mistake, type MistakeKind } from './verdict.ts';

type Placed = Observed & { stream: string | null; sequence: number | null; consumer?: string };

/** Collects the findings of the `judge…` functions, message by message. */
export class Tally {
  /** How many messages cannot be judged yet. */
  open = 0;
  readonly #mistakes = new Map<string, Mistake>();
  readonly #counted = new Set<string>();
  readonly #unknown = new Map<string, number>();

  /** Counts a mistake. The first message with this kind of mistake is kept as the example. */
  add(kind: MistakeKind, observed: Placed, did: string, tries = 1): void {
    const { program, at, subject, size, id, stream, sequence, consumer = null } = observed;
    const key = `${kind} ${program}`;
    const message = { at, subject, size, id, stream, sequence, consumer };
    const before = this.#mistakes.get(key) ?? { kind, program, count: 0, message, did, ...(tries > 1 && { tries }) };
    this.#mistakes.set(key, { ...before, count: before.count + 1 });
  }

  /** Counts a mistake, but only once for each input and kind of harm, because an input can have several results. */
  addOnce(kind: MistakeKind, input: Placed, did: string): void {
    const key = `${HARM_OF[kind]} ${input.stream} ${input.consumer} ${input.sequence}`;
    if (!this.#counted.has(key)) this.add(kind, input, did);
    this.#counted.add(key);
  }

  /**
   * Counts a message that cannot be judged.
   *
   * @param what the text that follows "Jetlab cannot tell for 3 messages"
   */
  cannotTell(what: string): void {
    this.#unknown.set(what, (this.#unknown.get(what) ?? 0) + 1);
  }

  get mistakes(): Mistake[] {
    return [...this.#mistakes.values()];
  }

  get unknown(): string[] {
    return [...this.#unknown].map(
      ([what, count]) => `Jetlab cannot tell for ${formatCountOf(count, 'message')} ${what}.`,
    );
  }

  countOf(harm: Harm): number {
    return this.mistakes.reduce((sum, { kind, count }) => sum + (HARM_OF[kind] === harm ? count : 0), 0);
  }
}
