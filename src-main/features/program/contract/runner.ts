import { z } from 'zod';
import { Debugged, DebugMode } from '#broker/observe/program/model/debug.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { OutputLine, OutputQuery, RunnerProgram } from '../model/runner.ts';

const Name = z.string().min(1).max(220);
const Variables = z.record(z.string(), z.string());

/** The contract for the programs of a project, which Jetlab starts. */
export const runner = {
  'runner.list': topic({ past: 'none', params: z.null(), value: z.array(RunnerProgram) }),
  /**
   * Starts programs, and returns those for which it has started a process. A window must pass the lines that it has
   * shown, unless the user has agreed to them before. An assistant is refused.
   */
  'runner.start': command({
    effect: 'write',
    input: z.object({
      /** `null` for all that the user does not run. */
      names: z.array(Name).nullable(),
      /** `missing` also replaces the processes whose command has changed in the file. */
      what: z.enum(['missing', 'all-anew', 'one-more']),
      shown: z.array(z.string()).optional(),
      /** The environment of the user's shell. */
      shell: Variables.optional(),
    }),
    output: z.array(RunnerProgram),
  }),
  /** With `isOwn`, `jetlab up` leaves these programs to the user from now on. */
  'runner.stop': command({
    effect: 'write',
    input: z.object({ names: z.array(Name).nullable(), isOwn: z.boolean() }),
    output: z.null(),
  }),
  /** The variables that Jetlab gives a program, for a user who runs it. */
  'runner.variables': command({ effect: 'local', input: z.object({ name: Name }), output: Variables }),
  /** Stops a program until the caller has gone, and says how the caller can run it. */
  'runner.lend': command({
    effect: 'write',
    input: z.object({ name: Name, shell: Variables }),
    output: z.object({ command: z.string(), words: z.array(z.string()).nullable(), cwd: z.string(), env: Variables }),
  }),
  /**
   * Until the caller has gone, all connections of this process group are the program of this name.
   * Without a name, the connections of each of its processes are one program.
   */
  'runner.claim': command({
    effect: 'write',
    input: z.object({ pid: z.number().int().positive(), name: Name.nullable() }),
    output: z.null(),
  }),
  'runner.output': topic({ past: 'none', params: OutputQuery, value: z.array(OutputLine) }),
  'runner.lines': command({ effect: 'local', input: OutputQuery, output: z.array(OutputLine) }),
};

/** The contract for stopping in a program, and for trying a corrected handler. */
export const debug = {
  'debug.list': topic({ past: 'none', params: z.null(), value: z.array(Debugged) }),
  /** Sets the debug mode of a program until Jetlab ends; `null` switches it off. */
  'debug.set': command({
    effect: 'write',
    input: z.object({ program: Name, mode: DebugMode.nullable() }),
    output: z.array(Debugged),
  }),
  /** Delivers the message of a call again to its program alone. Returns when the program has it, with the new call. */
  'debug.deliverAgain': command({
    effect: 'write',
    input: z.object({ call: z.number() }),
    output: z.object({ call: z.number() }),
  }),
};
