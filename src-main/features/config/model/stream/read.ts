import type { z } from 'zod';
import { StreamConfig } from '#basics/nats/stream-config/schema.ts';
import '#basics/errors/problem-texts.ts';

/** A problem with a value, and its path: `sources.0.name`. */
export interface ReadProblem {
  path: string;
  text: string;
}

/**
 * Reads a configuration from JSON. Checks only the types of the fields. Special keys such as `__proto__` are ordinary
 * keys here.
 */
export function readStreamConfig(
  value: unknown,
): { ok: true; config: StreamConfig } | { ok: false; problems: ReadProblem[] } {
  const read = StreamConfig.safeParse(value);
  if (read.success) return { ok: true, config: read.data };
  return { ok: false, problems: readProblems(read.error) };
}

export function readProblems({ issues }: z.ZodError): ReadProblem[] {
  return issues.slice(0, 50).map(({ path, message }) => ({ path: path.map(String).join('.'), text: message }));
}
