import type { Finding } from './finding.ts';
import { command } from './format.ts';

/** Explains a stream whose last replica was on a removed node. The servers refuse to change it, but can delete it. */
export function strandedCause(stream: string): Pick<Finding, 'cause' | 'effect' | 'ways'> {
  const text = 'Delete it with its consumers, so that you can create it again';
  return {
    cause: `${stream} is offline: its last replica was on a node that has been removed, and no other node has taken its place.`,
    effect: 'Its messages are lost. It stores and delivers nothing, and no other stream can have its name or subjects.',
    ways: [command(text, 'stream', 'rm', stream, '--confirm', stream)],
  };
}
