import { seededRandom } from '#basics/seeded-random.ts';
import { SITUATIONS, type Situation } from '#broker/observe/verdict/model/situations.ts';
import { StepFault, type ExperimentFile, type ExperimentStep } from '../model/experiment-file.ts';

/** A step of an experiment with its random choices, such as the length of a pause, already made from the seed. */
export type ScheduledStep =
  | Exclude<ExperimentStep, { do: 'pause' | 'situation' }>
  /** The length of the pause in milliseconds. */
  | { do: 'pause'; for: number };

export interface Schedule {
  seed: number;
  /** One seed per publisher, for its message bodies. The order is that of the publishers in the experiment's file. */
  publisherSeeds: number[];
  steps: ScheduledStep[];
}

/**
 * Turns an experiment's file into the exact steps to run, by making all random choices. The same file and seed always
 * give the same schedule.
 */
export function scheduleOf(file: ExperimentFile, seed: number = file.seed): Schedule {
  const random = seededRandom(seed);
  const draw = (): number => Math.floor(random() * 2 ** 32);
  return {
    seed,
    publisherSeeds: file.publishers.map(draw),
    steps: file.steps.map((step) => {
      // Draws one random number for each step, even if the step does not need it. So inserting a step changes only the
      // random choices of the steps after it.
      const drawn = draw();
      if (step.do === 'pause') return { do: 'pause', for: lengthOf(step.for, drawn) };
      if (step.do === 'situation') return injectionOf(step, file);
      if (step.do !== 'inject' || !('seed' in step.fault)) return step;
      return { ...step, fault: { ...step.fault, seed: (step.fault.seed ^ drawn) >>> 0 } };
    }),
  };
}

/** The schedule as text. The same schedule gives the same bytes. */
export function writeSchedule(schedule: Schedule): string {
  return `${JSON.stringify(schedule, null, 2)}\n`;
}

function injectionOf(
  { id, situation, client }: Extract<ExperimentStep, { do: 'situation' }>,
  file: ExperimentFile,
): ScheduledStep {
  const { faults, lasts } = SITUATIONS[situation] as Situation;
  const [fault] = faults({ program: client, stream: file.stream.name, node: { by: 'load-client' }, nodes: [] });
  return { do: 'inject', id, fault: StepFault.parse(fault), ...(typeof lasts === 'number' && { bound: lasts }) };
}

function lengthOf(wanted: Extract<ExperimentStep, { do: 'pause' }>['for'], drawn: number): number {
  if (typeof wanted === 'number') return wanted;
  return Math.round(wanted.from + (drawn / 2 ** 32) * (wanted.to - wanted.from));
}
