import { isSubset } from '#basics/subject/subject.ts';
import { subscriberName, type Design } from '#features/design/model/document.ts';
import { withSubjects } from '#features/design/model/wiring/make-offer.ts';
import { newAnswers } from '#features/target/service/new-answers.ts';
import type { Target } from '#features/target/service/target.ts';
import { withPrograms } from '../../model/programs/design-of-programs.ts';
import { namesOf } from '../../model/programs/uses.ts';
import type { Applier } from '../apply/applier.ts';
import { RunningReader } from './read-running.ts';

/**
 * Completes a discovered design with what the call log has of the programs. Other servers than the lab have no such
 * log, and their design stays as it is.
 *
 * @param watched only subjects of this pattern count
 */
export async function addPrograms(
  found: Design,
  parts: { target: Target; applier: Applier },
  watched = '>',
): Promise<Design> {
  const { target, applier } = parts;
  if (target.run.callLog === undefined) return found;
  await newAnswers(target);
  const all = await new RunningReader(target, applier).read({ ...namesOf(found), services: [] }).catch(() => null);
  if (all === null) return found;

  const isWatched = (name: string): boolean => watched === '>' || isSubset(name, watched);
  const programs = all.programs
    .map((program) => ({
      ...program,
      consumers: program.consumers.filter(
        (own) =>
          watched === '>' ||
          program.inputs.some(
            ({ input, consumers }) =>
              isWatched(input) && consumers.some(({ stream, name }) => stream === own.stream && name === own.name),
          ),
      ),
      inputs: program.inputs.filter(({ input }) => isWatched(input)),
      outputs: program.outputs.filter((output) => isWatched(output.target)),
    }))
    .filter(({ consumers, inputs, outputs }) => consumers.length + inputs.length + outputs.length > 0);

  // The log knows more about its programs than a list of connections does.
  const callers = new Set(programs.flatMap((program) => program.callers));
  const design = withSubjects(
    found,
    found.subjects.map(({ subject }) => subject),
    ({ publishers = [], subscribers = [] }) => ({
      publishers: publishers.filter((name) => !callers.has(name)),
      subscribers: subscribers.filter((subscriber) => !callers.has(subscriberName(subscriber))),
    }),
  );
  return withPrograms(design, { ...all, programs });
}
