import type { ErrorData } from '#basics/errors/errors.ts';

/** What the app starts its host with, as JSON in the first argument. */
export interface HostStart {
  workspaceDir: string;
  project: string | null;
  firstPort: number | undefined;
}

export type FromHost = { t: 'ready' } | { t: 'failed'; error: ErrorData };

/** The system has reported that the computer slept. Times are in milliseconds since the epoch. */
export interface ToHost {
  slept: [from: number, to: number];
}
