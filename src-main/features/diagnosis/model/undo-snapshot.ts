import { z } from 'zod';
import { formatUptime } from '#domain/text/elapsed.ts';
import { messages } from './format.ts';

/** The snapshot that Jetlab took before it deleted a stream. */
export const UndoSnapshot = z.object({ id: z.string(), messages: z.number(), takenAt: z.number() });
export type UndoSnapshot = z.infer<typeof UndoSnapshot>;

/** Describes what an undo would restore. The caller appends the undo command. */
export function describeUndo(snapshot: UndoSnapshot, now: number): string {
  return `Jetlab deleted it ${formatUptime(now - snapshot.takenAt)} ago. Bring it back with the ${messages(snapshot.messages)} of that time (a stream that has it as a source can then copy them a second time)`;
}
