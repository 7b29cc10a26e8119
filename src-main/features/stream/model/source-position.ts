import type { StreamConfig } from '#domain/stream/config/schema.ts';

/** Whether a stream has had messages, and has none now. */
export function isDrained({ messages, last_seq: lastSeq }: { messages: number; last_seq: number }): boolean {
  return messages === 0 && lastSeq > 0;
}

/**
 * Whether the stream would read its sources from the start again after a restore. That happens if it has been emptied,
 * because a snapshot has the position in a source only in the headers of the sourced messages.
 */
export function losesSourcePositions(stream: {
  config: StreamConfig;
  state: Parameters<typeof isDrained>[0];
}): boolean {
  return (stream.config.sources ?? []).length > 0 && isDrained(stream.state);
}

/** The warning for a stream that loses its source positions, shown before and after it is moved. */
export function describeLostPositions(stream: string): string {
  return `A move makes ${stream} copy what its sources hold again, because an empty stream cannot take their positions along.`;
}
