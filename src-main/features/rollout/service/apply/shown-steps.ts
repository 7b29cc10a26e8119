import { hash } from 'node:crypto';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import { rolloutError } from '../../model/errors.ts';

/**
 * A text that changes with what a user decides on: the steps, the configurations that they replace, and whether they
 * lose something. Counts are left out, because they change with each message.
 */
export function digestOf(steps: readonly ApplyStep[]): string {
  const facts = steps.map(({ title, does, undo, loses, irreversible, question, skips }) => [
    title,
    does === 'delete' ? null : undo,
    [loses[0], irreversible, question, skips].map(Boolean),
  ]);
  return hash('sha256', JSON.stringify(facts), 'base64url');
}

/** @throws JetlabError `steps-changed` if the user has seen other steps than these */
export function requireShown(steps: readonly ApplyStep[], digest: string | undefined): void {
  if (digest !== undefined && steps.length > 0 && digest !== digestOf(steps)) throw rolloutError('steps-changed', {});
}
