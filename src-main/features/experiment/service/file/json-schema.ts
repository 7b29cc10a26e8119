import { z } from 'zod';
import { ExperimentFile } from '#broker/experiment/model/experiment-file.ts';

/**
 * The JSON Schema of an experiment file, for editors: `resources/schemas/experiment.schema.json`. `parseExperiment`
 * checks the rest, especially names that must exist.
 */
export function experimentJsonSchema(): object {
  return {
    ...z.toJSONSchema(ExperimentFile, { io: 'input', reused: 'ref', target: 'draft-7' }),
    title: 'Jetlab experiment',
    description: 'An experiment of Jetlab: a hypothesis, a stream under load, faults, and limits.',
  };
}
