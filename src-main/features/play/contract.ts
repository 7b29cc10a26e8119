import { z } from 'zod';
import { DesignId, DesignSource } from '#features/design/model/design.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { KnobPatch, MessageTrace, PlayStatus } from './model/status.ts';

/**
 * The contract for playing a design on the lab, in an account of its own, with a stand-in for each service. Available
 * to every window, whatever its target. One design plays at a time.
 */
export const play = {
  /**
   * Starts playing a design, and returns once the stand-ins are running. Fails with `play-has-errors` if the design has
   * syntax or lint errors, with `play-running` if a design is already playing, and with `play-refused` if the lab
   * cannot play the design.
   */
  'play.start': command({
    effect: 'write',
    input: z.object({
      source: DesignSource,
      /** The id to show in the status, for a saved design that is given as text. */
      designId: DesignId.optional(),
    }),
    output: z.null(),
  }),
  /**
   * Applies an edit to the playing design, and returns when the edit is in effect. If the edit has errors or the server
   * refuses it, the command still succeeds: the status reports `refusedEdit`, and the previous plan keeps playing.
   */
  'play.update': command({ effect: 'write', input: z.object({ source: DesignSource }), output: z.null() }),
  /**
   * Stops playing, computes the final balance, and removes the design's assets from the lab. Returns the last status;
   * `null` if no design has played.
   */
  'play.stop': command({ effect: 'write', input: z.null(), output: PlayStatus.nullable() }),
  'play.setService': command({
    effect: 'write',
    input: z.object({ name: z.string(), patch: KnobPatch }),
    output: z.null(),
  }),
  /**
   * Publishes one message, which counts in the balance. Returns once every reader has received the message, or after a
   * few seconds. The `trace` field of the status keeps tracking the message after the command has returned.
   */
  'play.sendOne': command({
    effect: 'write',
    input: z.object({
      /** The planned subject. */
      subject: z.string(),
      /**
       * The subject with a value for each placeholder. Jetlab generates this subject and the payload if they are not
       * given.
       */
      concrete: z.string().max(1_000).optional(),
      payload: z.string().max(100_000).optional(),
    }),
    output: MessageTrace,
  }),
  /**
   * The status of Play, sent four times a second, or once a second for a design with more than 100 subjects. `null`
   * until a design has played.
   */
  'play.status': topic({ past: 'none', params: z.null(), value: PlayStatus.nullable() }),
};
