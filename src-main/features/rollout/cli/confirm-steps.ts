import { Option } from 'commander';
import { commandError } from '#basics/errors/command-errors.ts';
import { formatCountOf } from '#basics/text/count.ts';
import type { TakeBackPlan } from '../model/applied.ts';
import { formatIrreversible, stepsToConfirm } from '../model/apply/permanent-steps.ts';
import type { DesignStep } from '../model/reports.ts';

/** Creates the `--confirm` option for the commands that apply steps. */
export function confirmOption(): Option {
  return new Option(
    '--confirm <name>',
    'repeat the name of a stream or STREAM/CONSUMER whose step cannot be undone; once for each',
  ).argParser((name, earlier: string[] | undefined) => [...(earlier ?? []), name]);
}

/**
 * Throws unless the user has confirmed, by name, each step that cannot be undone and each stream in `questions`.
 * `questions` lists the streams that would lose messages.
 *
 * @throws JetlabError `not-allowed`
 */
export function requireConfirmed(
  steps: readonly DesignStep[],
  confirmed: readonly string[] = [],
  questions: TakeBackPlan['questions'] = [],
): void {
  if (steps.some(({ refused }) => refused.length > 0)) return;
  const final = stepsToConfirm(steps).filter(({ name }) => !confirmed.includes(name));
  const asked = questions.filter(({ name }) => !confirmed.includes(name) && !final.some((step) => step.name === name));
  if (final.length + asked.length === 0) return;
  const reason = [
    final.length > 0 ? `you cannot undo ${formatCountOf(final.length, 'step')}.` : 'this loses messages.',
    ...final.map(formatIrreversible),
    ...asked.map(({ text }) => text),
  ];
  throw commandError('not-allowed', {
    reason: reason.join(' ').replace(/\.$/, ''),
    wayOut: `Nothing was changed. To do it, add ${[...final, ...asked].map(({ name }) => `--confirm ${name}`).join(' ')}.`,
  });
}
