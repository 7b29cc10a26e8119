import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { Work } from './lesson-state.ts';

/** Creates the progress of a list of actions, all of them still waiting. */
export function workOf(texts: readonly string[]): Work {
  return { actions: texts.map((text) => ({ text, state: 'waiting' })), state: 'running', failure: null };
}

/** Does the actions in order and reports each one. Stops at the first failure. @throws the error of that action */
export async function runInTurn(
  work: Work,
  doings: readonly (() => Promise<void>)[],
  notify: () => void,
): Promise<void> {
  for (const [i, doing] of doings.entries()) {
    const shown = work.actions[i];
    if (shown) shown.state = 'running';
    notify();
    try {
      await doing();
    } catch (error) {
      if (shown) shown.state = 'failed';
      Object.assign(work, { state: 'failed', failure: toErrorData(error, 'lesson') });
      notify();
      throw error;
    }
    if (shown) shown.state = 'done';
  }
  work.state = 'done';
  notify();
}
