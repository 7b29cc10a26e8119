import type { Stage } from './stage.ts';

/**
 * A stage that passes nothing on. It always reports that it is full, which stops further reading. So it buffers only
 * the data that had been read before the stage was added.
 */
export function holdStage(): Stage {
  let held: Buffer[] = [];
  return {
    full: true,
    push: (chunk) => held.push(chunk),
    // Holds the end of the stream too.
    end: () => undefined,
    takeAll: () => {
      const taken = held;
      held = [];
      return taken;
    },
  };
}
