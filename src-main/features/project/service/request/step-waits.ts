import { pollUntil } from '#basics/node/wait/index.ts';

const POLL_MS = 50;
/** How long an expectation must keep holding once it is met, if its result could still change. */
const STEADY_MS = 500;

type Poll = <Value>(look: () => Promise<Value>, isEnd: (value: Value) => boolean) => Promise<Value>;

/** How one expectation of a step waits. Both return the last value that they saw. */
export interface Waits {
  /** Polls until `isEnd`, or until the expectation's time is over. */
  until: Poll;
  /** Polls a met expectation until `isEnd`, for `STEADY_MS` and for as long as another expectation still waits. */
  holding: Poll;
}

/** Lets the expectations of one step wait together, so that none passes on what was true only at the step's start. */
export class StepWaits {
  #waiting = 0;

  /** The waits of an expectation that has `timeoutMs` to be met. */
  within(timeoutMs: number): Waits {
    return {
      until: (look, isEnd) => {
        this.#waiting += 1;
        return pollUntil(look, isEnd, { timeoutMs, everyMs: POLL_MS }).finally(() => (this.#waiting -= 1));
      },
      holding: (look, isEnd) => {
        const earliest = performance.now() + STEADY_MS;
        const isOver = (): boolean => this.#waiting === 0 && performance.now() >= earliest;
        return pollUntil(look, (value) => isEnd(value) || isOver(), { timeoutMs: Infinity, everyMs: POLL_MS });
      },
    };
  }
}
