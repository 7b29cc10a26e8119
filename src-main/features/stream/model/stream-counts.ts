import { formatCountOf } from '#basics/text/count.ts';

const MAX_NAMED = 10;

/** Names streams with their numbers of messages: "CACHE (3 messages), SEEN (1 message)". */
export function formatStreamCounts(streams: readonly { name: string; messages: number }[]): string {
  const names = streams
    .slice(0, MAX_NAMED)
    .map(({ name, messages }) => `${name} (${formatCountOf(messages, 'message')})`);
  return `${names.join(', ')}${streams.length > MAX_NAMED ? ` and ${streams.length - MAX_NAMED} more` : ''}`;
}
