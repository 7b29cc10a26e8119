import { calls } from './calls.ts';
import { program as programPart } from './program.ts';
import { debug, runner } from './runner.ts';

/** The contract for the user's own programs: running and debugging them, their calls and figures, and verdicts. */
export const program = { ...programPart, ...calls, ...runner, ...debug };
