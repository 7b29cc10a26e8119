import { remark, type Remark } from '../../remarks/remark.ts';
import type { NatsCommand } from './nats-command.ts';

/**
 * The options that the import reads as lists. Each maps to two nouns for its remark: the first names the whole value as
 * the `nats` command reads it, and the second names one item of the list.
 */
const LISTS = new Map([
  ['--filter', ['filter', 'subject']],
  ['--source', ['name', 'stream']],
  ['--tag', ['tag', 'tag']],
  ['--tags', ['tag', 'tag']],
  ['--subjects', ['subject', 'subject']],
]);

/**
 * Reports each option such as `--filter a,b`, which the import reads as a list but `nats` reads as one literal value.
 * `nats` splits at commas only in answers to its prompts, and in the `--subjects` of a stream that has neither
 * `--source` nor `--config`.
 */
export function commaFilters({ is, options }: NatsCommand, line: number): Remark[] {
  const has = (option: string): boolean => options.some((word) => word.split('=')[0] === option);
  // With `--config`, report only `--subjects`, because the import then leaves out the other options.
  const isLiteral = (option: string): boolean =>
    option === '--subjects' ? has('--config') || has('--source') : !has('--config');
  if (is !== 'consumer' && is !== 'stream') return [];
  return options.flatMap((word, at) => {
    const [, option = '', value = options[at + 1] ?? ''] = /^(--\w+)(?:=([^]*))?$/.exec(word) ?? [];
    const [one, each = ''] = LISTS.get(option) ?? [];
    if (one === undefined || !value.includes(',') || value.startsWith('{') || !isLiteral(option)) return [];
    return remark('comma-list', line, { option, value, one, each });
  });
}
