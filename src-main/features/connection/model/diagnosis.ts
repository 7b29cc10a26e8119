import { z } from 'zod';
import { ErrorValue } from '#basics/errors/error-value.ts';

/** The steps of a connection test, in order. */
export const DIAGNOSIS_STEPS = [
  'name',
  'port',
  'protocol',
  'encryption',
  'certificate',
  'login',
  'jetstream',
  'permissions',
] as const;

const DiagnosisStep = z.object({
  step: z.enum(DIAGNOSIS_STEPS),
  /** `skipped` means that the step did not run, because an earlier step failed or the connection does not need it. */
  result: z.enum(['good', 'failed', 'skipped']),
  /** What was found, in one sentence; empty if nothing was tested. */
  text: z.string(),
});
export type DiagnosisStep = z.infer<typeof DiagnosisStep>;

export const ServerDiagnosis = z.object({
  /** The server's address, without user and password. */
  url: z.string(),
  steps: z.array(DiagnosisStep),
  /** The cause of the failure in one sentence, with the remedy as its help text. `null` if everything works. */
  problem: ErrorValue.nullable(),
  /** The server's own INFO; `null` if it did not respond as a NATS server. */
  server: z.object({ name: z.string(), version: z.string(), cluster: z.string().nullable() }).nullable(),
  tookMs: z.number(),
});
export type ServerDiagnosis = z.infer<typeof ServerDiagnosis>;

/** The result of a connection test. Each address was tested by itself. */
export const Diagnosis = z.object({
  /** Jetlab can work with at least one of the servers. */
  works: z.boolean(),
  servers: z.array(ServerDiagnosis),
});
export type Diagnosis = z.infer<typeof Diagnosis>;
