import { formatStreamCounts } from '#features/stream/model/memory-loss.ts';
import type { LabState } from './lab-state.ts';

type Listed = Pick<LabState, 'streams' | 'size'>;

/** Counts what a restore of the state brings back. */
export function contentsOf({ streams, size }: Listed): { streams: number; messages: number } {
  const onDisk = streams.filter(({ inMemory }) => !inMemory);
  return {
    // A single server forgets a stream in memory; a cluster keeps it, without its messages.
    streams: (size === 1 ? onDisk : streams).length,
    messages: onDisk.reduce((sum, { messages }) => sum + (messages ?? 0), 0),
  };
}

/** Names what the lab held in memory, and the state therefore lacks; `null` if it lacks nothing. */
export function describeLacks({ streams, size }: Listed): string | null {
  const lost = streams
    .filter(({ inMemory }) => inMemory)
    // States saved by older Jetlab versions have the number of lost messages in `messages`.
    .map(({ name, lostMessages, messages }) => ({ name, messages: lostMessages ?? messages ?? 0 }))
    .filter(({ messages }) => size === 1 || messages > 0);
  return lost.length === 0 ? null : `without what was in memory: ${formatStreamCounts(lost)}`;
}

/** Says under which name the replaced data is saved, and what that state lacks. @param subject "The earlier lab" */
export function describeKept(subject: string, state: LabState): string {
  const lacks = describeLacks(state);
  return `${subject} is saved as “${state.name}”${lacks === null ? '' : `, ${lacks}`}.`;
}
