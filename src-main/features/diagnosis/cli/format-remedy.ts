import type { ShownRemedy } from '../model/for-target.ts';

/**
 * Formats a remedy as a list item with its command. If it has both a Jetlab command and a `nats` command, the `nats`
 * command follows on a second line.
 */
export function remedyLines({ text, command, nats }: ShownRemedy): string[] {
  const [first, second] = [command, nats].filter((item) => item !== null);
  return [`- ${text}${first === undefined ? '' : `: ${first}`}`, ...(second === undefined ? [] : [`  or: ${second}`])];
}
