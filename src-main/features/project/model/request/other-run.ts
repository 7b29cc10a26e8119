import type { RequestOutcome } from './outcome.ts';

/** The request that the Send button would send now. */
export interface PresentRequest {
  /** The version of the text; `null` while it is not known. */
  version: string | null;
  environment: string | null;
}

/**
 * Returns a sentence that says how a stored run differs from the request as it is now, for example in its text or
 * environment; `null` if it does not differ.
 */
export function whyOtherRun(run: RequestOutcome, present: PresentRequest): string | null {
  const { version, environment = null, typedVariables = [] } = run;
  if (version === undefined) return 'Jetlab does not know which text this run sent.';
  if (version !== present.version) return 'This run sent another text than the one that is here now.';
  if (environment !== present.environment)
    return `This run used ${environment === null ? 'no environment' : `the environment ${environment}`}.`;
  return typedVariables.length === 0 ? null : `This run got ${typedVariables.join(', ')} from --var.`;
}
