/**
 * Observes the traffic of the user's programs on the client links, applies trips to their messages, and collects the
 * evidence for a verdict.
 */
export { awaitVerdict, VERDICT_TIMEOUT_MS } from '../verdict/await-verdict.ts';
export { readEvidence } from '../verdict/read-evidence.ts';
export type { ObservedPublish } from './hearing.ts';
