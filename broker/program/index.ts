/** Programs on the client links: hearing them, tripping their messages, and reading what became of these. */
export { readEvidence } from './read-evidence.ts';
