import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { pathFrom, readDurations } from './durations.ts';

/**
 * Starts the files that take longest first, so that no suite ends with one long file running alone. In a new checkout
 * Vitest goes by the size of a file, and some of the longest tests are the smallest files. Files without a recorded
 * time come first, in Vitest's order.
 */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const durations = readDurations();
    const secondsOf = ({ project, moduleId }: TestSpecification): number =>
      durations[project.name]?.[pathFrom(this.ctx.config.root, moduleId)] ?? Number.MAX_SAFE_INTEGER;
    const byProject = Map.groupBy(await super.sort(files), ({ project }) => project);
    return [...byProject.values()].flatMap((own) => own.toSorted((a, b) => secondsOf(b) - secondsOf(a)));
  }
}
