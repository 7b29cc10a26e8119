import { formatStreamCounts } from '#features/stream/model/stream-counts.ts';
import type { LabState } from './lab-state.ts';

type Listed = Pick<LabState, 'streams' | 'size'>;

/** Counts the streams and messages that the lab would have after restoring this saved state. */
export function contentsOf({ streams, size }: Listed): { streams: number; messages: number } {
  const whole = streams.filter((stream) => !isLost(stream));
  return {
    // After a restart, a single server no longer has its memory streams. A cluster keeps them, without their messages.
    streams: (size === 1 ? whole : streams).length,
    messages: whole.reduce((sum, { messages }) => sum + (messages ?? 0), 0),
  };
}

/** Describes the memory streams whose messages are missing from the saved state; `null` if nothing is missing. */
export function describeLacks({ streams, size }: Listed): string | null {
  const lost = streams
    .filter(isLost)
    // States saved by older Jetlab versions have the number of lost messages in `messages`.
    .map(({ name, lostMessages, messages }) => ({ name, messages: lostMessages ?? messages ?? 0 }))
    .filter(({ messages }) => size === 1 || messages > 0);
  return lost.length === 0 ? null : `without what was in memory: ${formatStreamCounts(lost)}`;
}

/**
 * Returns a sentence that says under which name the lab's replaced data was saved, and which memory streams lost their
 * messages.
 *
 * @param subject the start of the sentence, such as "The earlier lab"
 */
export function describeKept(subject: string, state: LabState): string {
  const lacks = describeLacks(state);
  return `${subject} is saved as “${state.name}”${lacks === null ? '' : `, ${lacks}`}.`;
}

function isLost({ inMemory, hasBackup }: Listed['streams'][number]): boolean {
  return inMemory && !hasBackup;
}
