import type { StreamConfig } from '#basics/nats/stream-config/schema.ts';

/**
 * Whether the stream would copy its sources from the start again after a restore. That happens if the stream has been
 * emptied: a snapshot stores how far each source was copied only in the headers of the copied messages.
 */
export function losesSourcePositions(stream: {
  config: StreamConfig;
  state: { messages: number; last_seq: number };
}): boolean {
  return (stream.config.sources ?? []).length > 0 && stream.state.messages === 0 && stream.state.last_seq > 0;
}
