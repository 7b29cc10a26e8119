import type { ConsumerConfig } from '#features/config/model/consumer/schema.ts';
import type { Destination } from '../login/login-help.ts';
import type { CodeInput } from './code-input.ts';
import type { CodeText } from './code-text.ts';

/**
 * Writes a program that creates a stream or consumer. For a consumer it is a complete worker: it connects to any of the
 * servers, creates the consumer, and acks messages until it is stopped.
 */
export type Program = (input: CodeInput, to: Destination, code: CodeText) => void;

/**
 * Returns the pull options for a generated worker. The batch size and the expiry are fitted to the consumer's
 * `max_batch` and `max_expires`, because the server refuses larger values. A consumer with priority groups also
 * requires a group. The expiry is short, because a client notices a lost leader only after 1.5 times the expiry.
 */
export function pullsOf(config: ConsumerConfig): { batch: number; millis: number; group: string | null } {
  const longest = (config.max_expires || 2e9) / 1e6;
  return {
    batch: Math.min(config.max_batch || 100, 100),
    millis: Math.max(1_000, Math.min(2_000, Math.floor(longest))),
    group: config.priority_groups?.[0] ?? null,
  };
}

/**
 * Returns the entries of `names` that occur in the code outside string literals, to find the necessary imports. A name
 * counts only if `.`, `(` or `:` follows it.
 */
export function mentioned(code: CodeText, names: readonly string[]): string[] {
  const text = code.end().text.replaceAll(/"(?:[^"\\\n]|\\.)*"/g, '""');
  return names.filter((name) => new RegExp(`\\b${name.split('/').at(-1)}[.(:]`).test(text));
}
