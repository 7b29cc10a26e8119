import { z } from 'zod';
import { WatchedProgram } from '#broker/observe/program/model/program.ts';
import { HandlerAnswer } from '#broker/observe/verdict/model/answers.ts';
import { Question } from '#broker/observe/verdict/model/evidence.ts';
import { DoneInput, ProgramVerdict } from '#broker/observe/verdict/model/verdict.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/**
 * The contract for observing the user's own programs through the links that proxy their connections to the lab. Faults
 * for these programs are injected with `fault.inject`.
 */
export const program = {
  /** The programs, with their counts since this topic got a subscriber. The first value arrives when the counting has begun. */
  'program.list': topic({ past: 'live', params: z.null(), value: z.array(WatchedProgram) }),
  /**
   * While this topic has a subscriber, the links hold each publish and delivery for a verdict, at any rate. The value
   * arrives when they have begun. Without it, a verdict has what the call log has.
   */
  'program.ledger': topic({ past: 'live', params: z.null(), value: z.null() }),
  /** Judges what happened to the programs' messages, by comparing the observed traffic with what the streams have stored. */
  'program.verdict': command({ effect: 'read', input: Question, output: ProgramVerdict }),
  /**
   * Returns a verdict for each of several periods. It reads the streams only once, and takes the traffic of all periods
   * into account. A verdict is `null` if its period reaches further back than the ledger, or than the messages that
   * were read.
   */
  'program.audit': command({
    effect: 'read',
    input: z.object({ periods: z.tuple([Question], Question) }),
    output: z.array(ProgramVerdict.nullable()),
  }),
  /**
   * Returns the programs' inputs in a period: the delivered messages that they acked. If there are none, returns
   * instead the messages that they published and that a stream acked.
   */
  'program.inputs': command({
    effect: 'read',
    input: Question.pick({ programs: true, from: true, to: true, since: true }),
    output: z.array(DoneInput),
  }),
  /** The subjects of all subscriptions of a program, as the servers list them. */
  'program.subscriptions': command({
    effect: 'read',
    input: z.object({ program: z.string() }),
    output: z.array(z.string()),
  }),
  /** How a program has answered each delivery since the time `from`, such as with an ack or a nak. */
  'program.answers': command({
    effect: 'read',
    input: z.object({ program: z.string(), from: z.number() }),
    output: z.array(HandlerAnswer),
  }),
  /**
   * Speeds up redeliveries: naks the messages that the consumer would redeliver anyway after its ack_wait. These are
   * messages whose delivery or ack was lost, and messages that a killed process held.
   */
  'program.redeliver': command({
    effect: 'write',
    input: Question.pick({ programs: true, from: true, killedAt: true }),
    output: z.null(),
  }),
};
