import { formatFew } from '#basics/text/count.ts';
import { formatDuration, nanosFromWire } from '#basics/text/duration.ts';
import { filtersOf } from '#features/config/model/consumer/defaults.ts';
import { describeLosses, reasonOfLoss, type InterestChange } from '#features/consumer/model/retained.ts';
import { interestLosses } from '#features/consumer/service/interest-losses.ts';
import type { LiveAssets } from '#features/design/model/compare/live.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ApplyStep } from '../../model/apply/apply-plan.ts';
import { skippedFilters } from './skipped-messages.ts';

const POSITION = 'The consumer has delivered messages, and a new one does not know which are acked.';

/**
 * Returns the stream and the change of consumer interest if a step deletes or updates a consumer; otherwise `null`.
 * Such a change can make the stream delete messages.
 */
export function interestChangeOf({
  request,
}: Pick<ApplyStep, 'request'>): { stream: string; change: InterestChange } | null {
  switch (request.do) {
    case 'delete-consumer':
      return { stream: request.stream, change: { kind: 'remove', name: request.consumer } };
    case 'put-consumer': {
      const name = String(request.config['durable_name'] ?? request.config['name']);
      return request.isNew
        ? null
        : { stream: request.stream, change: { kind: 'filter', name, filters: filtersOf(request.config) } };
    }
    default:
      return null;
  }
}

/**
 * For each step that deletes or updates a consumer, adds to `loses` a description of the messages that the stream will
 * delete as a result.
 */
export async function withConsumerLosses(
  steps: readonly ApplyStep[],
  live: LiveAssets,
  account: AccountSession,
): Promise<ApplyStep[]> {
  return Promise.all(
    steps.map(async (planned) => {
      const step = await withPositionLoss(planned, account);
      const deleted = await describeDeleted(step, live, account);
      if (deleted === null) return withSkipped(step, account);
      const irreversible = step.irreversible ?? 'Jetlab does not save the messages that the stream deletes.';
      return { ...step, loses: [...step.loses, deleted], irreversible };
    }),
  );
}

/** Says which messages a stream deletes because of a step on its consumer; `null` if it deletes none. */
async function describeDeleted(step: ApplyStep, live: LiveAssets, account: AccountSession): Promise<string | null> {
  const of = interestChangeOf(step);
  if (of === null) return null;
  const { stream, change } = of;
  if ((live.streams.find(({ name }) => name === stream)?.['retention'] ?? 'limits') === 'limits') return null;
  return interestLosses(account, stream, change).then(
    (losses) =>
      losses &&
      `${stream} deletes ${describeLosses(losses)}. ${reasonOfLoss(change.kind, change.name, losses).replace(/\.$/, '')}`,
    () => `Jetlab could not check whether ${stream} deletes messages that ${change.name} has not acked`,
  );
}

/** Says if a narrower filter leaves messages undelivered that the stream keeps. */
async function withSkipped(step: ApplyStep, account: AccountSession): Promise<ApplyStep> {
  const { request, undo } = step;
  const of = interestChangeOf(step);
  if (of === null || request.do !== 'put-consumer' || undo.do !== 'put-consumer') return step;
  const { name } = of.change;
  const filters = { now: filtersOf(undo.config), next: filtersOf(request.config) };
  const skipped = await skippedFilters(account, { stream: of.stream, name }, filters).catch(() => null);
  if (skipped?.length === 0) return step;
  const skips =
    skipped === null
      ? `Jetlab could not check whether ${name} skips waiting messages with its new filter`
      : `${name} does not get waiting messages on ${formatFew(skipped)} that its new filter does not match`;
  return { ...step, loses: [...step.loses, skips], skips };
}

/**
 * Makes a step ask for confirmation if it would lose a consumer's position in its stream. That is so if the step
 * deletes the consumer, or gives it a new or shorter `inactive_threshold`.
 */
async function withPositionLoss(step: ApplyStep, account: AccountSession): Promise<ApplyStep> {
  const [of, expiry] = [interestChangeOf(step), soonerExpiry(step)];
  if (of === null || (step.does !== 'delete' && expiry === null)) return step;
  if (!(await hasPosition(of.stream, of.change.name, account))) return step;
  const loses = expiry === null ? [] : [`the position of ${of.change.name}, when no client uses it for ${expiry}`];
  return { ...step, loses: [...step.loses, ...loses], question: POSITION };
}

/** The `inactive_threshold` that a step gives a consumer, as text, if it is new or shorter; otherwise `null`. */
function soonerExpiry({ request, undo }: ApplyStep): string | null {
  if (request.do !== 'put-consumer' || undo.do !== 'put-consumer') return null;
  const thresholdOf = (config: Record<string, unknown>): number => Number(config['inactive_threshold']) || Infinity;
  const next = thresholdOf(request.config);
  return next < thresholdOf(undo.config) ? formatDuration(nanosFromWire(next)) : null;
}

/** Whether a consumer has delivered messages, or its state cannot be read. */
async function hasPosition(stream: string, consumer: string, account: AccountSession): Promise<boolean> {
  const info = await account.api.consumerInfo(stream, consumer, { request: consumer, stream }).catch(() => null);
  return (info?.['delivered'] as { consumer_seq?: number } | undefined)?.consumer_seq !== 0;
}
