import type { NatsCommand } from './nats-command.ts';
import { assumed, type Remark } from './remark.ts';

/** For each option that the import takes as a list, what the `nats` command makes of its value. */
const LISTS = new Map([
  ['--filter', ['filter', 'subject']],
  ['--source', ['name', 'stream']],
  ['--tag', ['tag', 'tag']],
  ['--tags', ['tag', 'tag']],
  ['--subjects', ['subject', 'subject']],
]);

/**
 * Reports each option such as `--filter a,b`, which the import takes as a list. The command splits at commas only what
 * is typed at its prompt, and the `--subjects` of a stream without sources and without a file.
 */
export function commaFilters({ is, options }: NatsCommand, line: number): Remark[] {
  const has = (option: string): boolean => options.some((word) => word.split('=')[0] === option);
  // Beside `--config`, the import leaves out the other options.
  const isLiteral = (option: string): boolean =>
    option === '--subjects' ? has('--config') || has('--source') : !has('--config');
  if (is !== 'consumer' && is !== 'stream') return [];
  return options.flatMap((word, at) => {
    const [, option = '', value = options[at + 1] ?? ''] = /^(--\w+)(?:=([^]*))?$/.exec(word) ?? [];
    const [one, each] = LISTS.get(option) ?? [];
    if (one === undefined || !value.includes(',') || value.startsWith('{') || !isLiteral(option)) return [];
    return assumed(
      `Jetlab takes ${option} ${value} as a list. The nats command makes one literal ${one} of it, with the comma. Repeat ${option} for each ${each}.`,
      line,
    );
  });
}
