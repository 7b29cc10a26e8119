import type { Publication } from '../plan.ts';

/** The first message that a message goes back to, and what has happened on the way. */
export interface Origin {
  first: Publication;
  firstId: number;
  since: number;
  /** The time that services have worked on the way. The rest of it was waiting. */
  workMs: number;
  /** The keys of the first publication, and of the rows of the balance that the way has passed. */
  passed: readonly string[];
  /** The row of the balance with the longest wait so far; `null` for a first message. */
  longest: { row: string; ms: number } | null;
  /** For a request of a handler, the rows of the balance whose readers wait for it. They then go on with the way. */
  awaitedBy: readonly string[];
}
