/** Long work that yields wherever its caller may pause it, and returns its result at the end. */
export type Steps<T> = Generator<void, T, void>;

/** Runs all steps without a pause, and returns their result. */
export function runSteps<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}
