import { setImmediate as nextTurn } from 'node:timers/promises';

/** How long the links may wait for other work on their thread. They also carry the routes between the servers. */
const TURN_MS = 2;

/** Returns a function for long work to call between its steps. It lets the event loop run whenever it has waited long enough. */
export function turnTaker(): () => Promise<void> | undefined {
  let until = performance.now() + TURN_MS;
  return () =>
    performance.now() < until ? undefined : nextTurn().then(() => void (until = performance.now() + TURN_MS));
}
