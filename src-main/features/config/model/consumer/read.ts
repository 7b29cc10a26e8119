import { readProblems, type ReadProblem } from '../stream/read.ts';
import { ConsumerConfig } from './schema.ts';

/** Reads a configuration from JSON. Checks only the types of the fields. */
export function readConsumerConfig(
  value: unknown,
): { ok: true; config: ConsumerConfig } | { ok: false; problems: ReadProblem[] } {
  const read = ConsumerConfig.safeParse(value);
  if (read.success) return { ok: true, config: read.data };
  return { ok: false, problems: readProblems(read.error) };
}
