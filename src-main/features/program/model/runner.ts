import { z } from 'zod';

export const MAX_INSTANCES = 16;
/** How many lines of each program's output are kept, and how many characters of a line. */
export const [MAX_LINES, MAX_LINE_LENGTH] = [5_000, 2_000];

const Variable = z.union([z.string(), z.number(), z.boolean()]);

/** An entry of `programs` in jetlab.yaml. It is never a bare text, which an older file can have as a note. */
export const ProgramSettings = z
  .object({
    run: z.string().min(1).max(4_096).optional().describe('a shell command'),
    mock: z.string().min(1).max(4_096).optional().describe('in place of run: the file of a mock'),
    cwd: z.string().min(1).max(4_096).optional().describe('the folder of jetlab.yaml, unless given'),
    env: z.record(z.string(), Variable).optional().describe('more variables; ${NAME} is the value of another one'),
    instances: z.number().int().min(0).max(MAX_INSTANCES).default(1).describe('0 leaves it out of jetlab up'),
    user: z.string().min(1).optional().describe('the user of the lab whose login it gets'),
  })
  .refine(({ run, mock }) => (run === undefined) !== (mock === undefined), 'Write either run or mock');

export const ProjectPrograms = z.record(
  z.string().regex(/^(?!jetlab-)\w[\w.-]{0,63}$/, 'a name of letters, digits, ., - and _'),
  ProgramSettings,
);

/** A program of the project, as Jetlab starts it. */
export interface ProgramSpec {
  name: string;
  /** The command as the user reads it. */
  command: string;
  /** The words of the process, if it is not `command` in a shell. */
  words: string[] | null;
  cwd: string;
  env: Record<string, string>;
  instances: number;
  user: string | null;
}

export const OutputLine = z.object({
  /** Grows with each line of any program. */
  id: z.number(),
  at: z.number(),
  program: z.string(),
  instance: z.number(),
  /** `jetlab` for the lines that say when it started and ended. */
  from: z.enum(['stdout', 'stderr', 'jetlab']),
  text: z.string(),
});
export type OutputLine = z.infer<typeof OutputLine>;

export const OutputQuery = z.object({
  /** All programs if empty. */
  programs: z.array(z.string()),
  /** Only lines with a higher id. */
  after: z.number().optional(),
  /** Only lines between these times. */
  during: z.tuple([z.number(), z.number()]).optional(),
  /** How many of the newest lines. */
  limit: z.number().int().min(0).max(15_000),
});
export type OutputQuery = z.infer<typeof OutputQuery>;

export const StartedProcess = z.object({
  instance: z.number(),
  pid: z.number().nullable(),
  startedAt: z.number(),
  /** Set if it has ended by itself. `how` is "exit code 1". */
  ended: z
    .object({ at: z.number(), how: z.string(), code: z.number().nullable(), lastLines: z.array(z.string()) })
    .nullable(),
});
export type StartedProcess = z.infer<typeof StartedProcess>;

/** A program of the project, with its processes. */
export const RunnerProgram = z.object({
  name: z.string(),
  command: z.string(),
  /** All that the user agrees to: the folder, the variables and the command. */
  line: z.string(),
  /** Whether the user has typed a command that started this `line`, or has agreed to it. */
  isAgreed: z.boolean(),
  /** `own`: the user runs it. `lent`: a trial runs it. */
  state: z.enum(['stopped', 'running', 'ended', 'own', 'lent']),
  processes: z.array(StartedProcess),
  /** What has happened to its entry in the file since its processes were started. */
  differs: z.enum(['changed', 'removed']).nullable(),
});
export type RunnerProgram = z.infer<typeof RunnerProgram>;

/** "running", "2 running", "ended with exit code 1". */
export function describeState({ state, processes, differs }: RunnerProgram): string {
  const running = processes.filter(({ ended }) => ended === null).length;
  const how = processes.findLast(({ ended }) => ended !== null)?.ended?.how;
  if (state === 'own') return 'you run it';
  if (state === 'lent') return 'in a trial';
  if (state === 'ended') return `ended with ${how}`;
  if (state === 'stopped') return state;
  const since =
    differs === null ? '' : differs === 'changed' ? ' an earlier command' : ', though no longer in the file';
  return `${processes.length > 1 ? `${running} running` : 'running'}${since}${how ? `, one ended with ${how}` : ''}`;
}
