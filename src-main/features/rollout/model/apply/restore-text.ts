/**
 * Describes how to restore the messages that an update has deleted. Jetlab does not restore them automatically, because
 * only the user may replace a live stream.
 */
export function formatRestore(stream: string, snapshot: string): string {
  return `A snapshot has the deleted messages. \`jetlab undo ${snapshot} --replace --confirm ${stream}\` restores ${stream} as it was then, without later messages and acks.`;
}
