import type { NatsCommand } from './nats-command.ts';
import { assumed, type Remark } from './remark.ts';

/**
 * Reports each `--filter a,b` of `nats consumer add`, which the import takes as a list. The command splits at commas
 * only what is typed at its prompt (natscli, consumer_command.go).
 */
export function commaFilters({ is, options }: NatsCommand, line: number): Remark[] {
  // Beside `--config`, the import leaves out `--filter`.
  if (is !== 'consumer' || options.some((word) => word.startsWith('--config'))) return [];
  return options
    .map((word, at) => (options[at - 1] === '--filter' ? word : (/^--filter=(.*)/.exec(word)?.[1] ?? '')))
    .filter((filter) => filter.includes(','))
    .map((filter) =>
      assumed(
        `Jetlab takes --filter ${filter} as a list. The nats command makes one literal filter of it, with the comma. Repeat --filter for each subject.`,
        line,
      ),
    );
}
