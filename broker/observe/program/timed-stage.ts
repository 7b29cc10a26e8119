import type { Stage } from '#broker/cluster/link/index.ts';
import type { Clock } from '../call/clock.ts';

/**
 * Gives the calls in some bytes the time at which the bytes arrived. A tap passes bytes on before it reads them, so on
 * a busy machine a server could otherwise store a message before the time of its publish.
 */
export function timedStage(stage: Stage, clock: Clock): Stage {
  return {
    get full() {
      return stage.full;
    },
    push: (chunk) => clock.hold(() => stage.push(chunk)),
    end: () => stage.end(),
    takeAll: () => stage.takeAll(),
  };
}
