import { z } from 'zod';
import { HandlerAnswer } from '#domain/program/answers.ts';
import { Question } from '#domain/program/evidence.ts';
import { WatchedProgram } from '#domain/program/program.ts';
import { DoneInput, ProgramVerdict } from '#domain/program/verdict.ts';
import { command, topic } from '#platform/protocol/contract.ts';

/**
 * The contract for observing the user's own programs through the links that proxy their connections to the lab. Faults
 * for these programs are injected with `fault.inject`.
 */
export const program = {
  /**
   * The observed programs. The links parse the programs' messages only while this topic has a subscriber. The first
   * value arrives when the parsing has started.
   */
  'program.list': topic({ past: 'live', params: z.null(), value: z.array(WatchedProgram) }),
  /** What happened to the programs' messages while `program.list` had a subscriber. Reads the streams. */
  'program.verdict': command({ effect: 'read', input: Question, output: ProgramVerdict }),
  /**
   * Gives a verdict for each of several periods, from one reading of the streams and the traffic of all periods. The
   * verdict is `null` for a period that is older than the ledger or the messages that were read.
   */
  'program.audit': command({
    effect: 'read',
    input: z.object({ periods: z.tuple([Question], Question) }),
    output: z.array(ProgramVerdict.nullable()),
  }),
  /**
   * Returns the messages that the programs acked in a period. If they acked none, returns instead their publishes that
   * a stream acked.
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
