import { z } from 'zod';
import { DesignId } from '#features/design/model/design.ts';
import { command } from '#platform/protocol/contract.ts';
import { Element, NamedGesture } from './model/gesture/named-gesture.ts';

/** The contract for drawing a saved design, which lessons use. */
export const canvas = {
  /**
   * Edits a saved design by applying canvas gestures, either all of them or none. Skips a gesture whose result the
   * design already has.
   */
  'design.draw': command({
    effect: 'local',
    input: z.object({ id: DesignId, gestures: z.array(NamedGesture).max(100) }),
    output: z.null(),
  }),
  /**
   * The lines that the canvas shows for a saved design, and the subjects on which the design allows no message loss.
   */
  'design.drawing': command({
    effect: 'local',
    input: z.object({ id: DesignId }),
    output: z.object({ lines: z.array(z.object({ from: Element, to: Element })), critical: z.array(z.string()) }),
  }),
};
