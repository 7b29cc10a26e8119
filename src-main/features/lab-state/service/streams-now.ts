import type { Host } from '#features/contracts.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import type { LabState } from '../model/lab-state.ts';

/**
 * A saved state lists at most `MAX_STREAMS` streams. Jetlab asks the streams' leaders for current counts only if the
 * lab has at most `MAX_ASKED` streams.
 */
const MAX_STREAMS = 2_000;
const MAX_ASKED = 60;

/**
 * Lists the streams of the lab with their current counts from the leaders. Falls back to the last known counts if a
 * stream has no leader, or if there are too many streams to query.
 */
export async function streamsNow(
  host: Host,
  streams: readonly StreamSummary[],
  { isRunning, backedUp }: { isRunning: boolean; backedUp: readonly string[] },
): Promise<LabState['streams']> {
  const listed = streams.slice(0, MAX_STREAMS);
  const isAsked = isRunning && listed.length <= MAX_ASKED;
  return Promise.all(
    listed.map(async ({ name, num_replicas: replicas, messages, consumers, storage }) => {
      const asked = isAsked ? await host.call('stream.get', { name }).catch(() => null) : null;
      const { messages: now = messages, consumers: have = consumers } = asked?.state ?? {};
      const inMemory = backedUp.includes(name)
        ? { messages: now, hasBackup: true }
        : { messages: 0, lostMessages: now };
      const held = storage === 'memory' ? inMemory : { messages: now };
      return { name, replicas, ...held, consumers: have, inMemory: storage === 'memory' };
    }),
  );
}
