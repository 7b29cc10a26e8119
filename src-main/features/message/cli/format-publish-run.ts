import { formatCount, formatCountOf } from '#basics/text/count.ts';
import { UNCONFIRMED_ACK } from '../model/ack-remark.ts';
import { whyFewerCome } from '../model/publish-draft.ts';
import type { PublishRunStatus } from '../model/publish.ts';

/** Formats the output of `jetlab pub --count`. */
export function runLines(run: Exclude<PublishRunStatus, { at: 'idle' }>): string[] {
  const done = { jetstream: 'acked', core: 'sent', request: 'answered' }[run.plan.draft.how];
  const parts = [
    `${formatCount(run.acked)} ${done}`,
    run.duplicates > 0 ? `${formatCount(run.duplicates)} of them duplicates, not stored again` : null,
    run.refused > 0 ? `${formatCount(run.refused)} refused` : null,
    run.indeterminate > 0 ? `${formatCount(run.indeterminate)} without an answer` : null,
  ].filter((part) => part !== null);
  return [
    `${formatCountOf(run.sent, 'message')}: ${parts.join(', ')}.`,
    ...run.errors.map(({ text, count }) => `${formatCount(count)} × ${text}`),
    ...(run.unconfirmed ? [`${formatCount(run.unconfirmed)} × Not checked: ${UNCONFIRMED_ACK}`] : []),
    ...[whyFewerCome(run.plan.draft, run.acked)].filter((words) => words !== null),
  ];
}
