import type { PointName } from '#features/cluster/model/points.ts';
import type { LessonAction } from './action.ts';
import type { LessonFile, LessonStep } from './lesson-file.ts';

/** The elements that are empty unless a program runs. */
const SHOWS_PROGRAMS: readonly (PointName | undefined)[] = [
  'cluster.programs',
  'designer.running',
  'live.trace',
  'live.slowTrace',
];

/**
 * Returns the lesson for a lab in which the sample programs cannot run. If its programs are optional, it loses their
 * actions and the steps that run or show them. Any other lesson stays as it is.
 */
export function withoutPrograms(file: LessonFile): LessonFile {
  if (file.programs !== 'optional') return file;
  const others = (actions: readonly LessonAction[]) => actions.filter((action) => !isOnProgram(action));
  return {
    ...file,
    setUp: others(file.setUp),
    steps: file.steps
      .filter((step) => !needsPrograms(step))
      .map((step) => (step.enter ? { ...step, enter: others(step.enter) } : step)),
  };
}

/** Whether a step runs a sample program, or shows what one does. */
export function needsPrograms(step: LessonStep): boolean {
  return SHOWS_PROGRAMS.includes(step.point) || (step.kind === 'do' && step.forMe.some(isOnProgram));
}

function isOnProgram(action: LessonAction): boolean {
  return 'program' in action;
}
