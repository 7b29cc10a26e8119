import { calls } from './calls.ts';
import { program as programPart } from './program.ts';

/** The contract for the user's own programs: their calls, their figures, and verdicts on them. */
export const program = { ...programPart, ...calls };
