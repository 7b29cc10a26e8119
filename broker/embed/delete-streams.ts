import type { jetStreamOn } from '#broker/cluster/jetstream/ask-once.ts';
import { waitOrThrow } from './wait-or-throw.ts';

const TIMEOUT_MS = 60_000;
const DELETED_AT_ONCE = 16;

/** Deletes all streams of one account. */
export async function deleteStreams(jetStream: ReturnType<typeof jetStreamOn>): Promise<void> {
  const context = { request: 'the streams' };
  // Repeat until no stream is listed. The list comes in pages, and a deletion can fail during an election after a
  // fault.
  const deleteAll = async (): Promise<boolean> => {
    const streams = (await jetStream.streamNames(context)).streams ?? [];
    for (let at = 0; at < streams.length; at += DELETED_AT_ONCE)
      await Promise.all(
        streams.slice(at, at + DELETED_AT_ONCE).map((stream) => jetStream.deleteStream(stream, { ...context, stream })),
      );
    return streams.length === 0;
  };
  await waitOrThrow('The deletion of all streams', async () => (await deleteAll()) || deleteAll(), {
    timeoutMs: TIMEOUT_MS,
  });
}
