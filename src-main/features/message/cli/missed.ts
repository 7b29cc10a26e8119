import { formatCountOf } from '#basics/text/count.ts';

/** The sequences that a stream has given to messages which were gone before `--follow` could read them. */
export class Missed {
  #count = 0;
  #first = 0;
  #last = 0;

  /** Adds the sequences from `from` to `to`, if there are any. They come in order. */
  add(from: number, to: number): void {
    if (to < from) return;
    if (this.#count === 0) this.#first = from;
    this.#count += to - from + 1;
    this.#last = to;
  }

  /** A sentence about what was added since the last call; `null` if nothing was. */
  take(stream: string, filter: string | null): string | null {
    if (this.#count === 0) return null;
    const [first, last, count] = [this.#first, this.#last, this.#count];
    this.#count = 0;
    const which = count === 1 ? `seq ${first}` : `${count > last - first ? '' : 'among '}seq ${first} to ${last}`;
    const subjects = filter === null ? '' : ` Some may be on other subjects than ${filter}.`;
    return `Missed ${formatCountOf(count, 'message')} (${which}), which ${stream} deleted before Jetlab read them.${subjects}`;
  }
}
