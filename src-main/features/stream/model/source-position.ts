import type { StreamConfig } from '#domain/stream/config/schema.ts';

/** Whether a stream has had messages, and has none now. */
export function isDrained({ messages, last_seq: lastSeq }: { messages: number; last_seq: number }): boolean {
  return messages === 0 && lastSeq > 0;
}

/**
 * Whether the stream would copy its sources from the start again after a restore. That happens if the stream has been
 * emptied: a snapshot stores how far each source was copied only in the headers of the copied messages.
 */
export function losesSourcePositions(stream: {
  config: StreamConfig;
  state: Parameters<typeof isDrained>[0];
}): boolean {
  return (stream.config.sources ?? []).length > 0 && isDrained(stream.state);
}

/**
 * Returns the warning that a stream copies its sources from the start again when it is moved (see
 * `losesSourcePositions`). It is shown before and after the move.
 */
export function describeLostPositions(stream: string): string {
  return `A move makes ${stream} copy what its sources hold again, because an empty stream cannot take their positions along.`;
}
