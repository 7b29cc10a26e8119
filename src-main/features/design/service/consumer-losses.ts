import { filtersOf } from '#features/consumer/model/config/defaults.ts';
import { describeLosses, reasonOfLoss, type InterestChange } from '#features/consumer/model/retained.ts';
import { interestLosses } from '#features/consumer/service/interest-losses.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { ApplyStep } from '../model/cluster/apply-plan.ts';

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
export async function withConsumerLosses(steps: readonly ApplyStep[], account: AccountSession): Promise<ApplyStep[]> {
  return Promise.all(
    steps.map(async (planned) => {
      const step = (await hasPosition(planned, account)) ? { ...planned, question: POSITION } : planned;
      const of = interestChangeOf(step);
      // Ignore a stream that does not respond: its own step reports that.
      const losses = of && (await interestLosses(account, of.stream, of.change).catch(() => null));
      if (of === null || losses === null) return step;
      const reason = reasonOfLoss(of.change.kind, of.change.name, losses);
      const words = `${of.stream} deletes ${describeLosses(losses)}. ${reason.replace(/\.$/, '')}`;
      const irreversible = step.irreversible ?? 'Jetlab does not save the messages that the stream deletes.';
      return { ...step, loses: [...step.loses, words], irreversible };
    }),
  );
}

/** Whether the step deletes a consumer that has delivered messages, or whose state cannot be read. */
async function hasPosition({ request }: ApplyStep, account: AccountSession): Promise<boolean> {
  if (request.do !== 'delete-consumer') return false;
  const { stream, consumer } = request;
  const info = await account.api.consumerInfo(stream, consumer, { request: consumer, stream }).catch(() => null);
  return (info?.['delivered'] as { consumer_seq?: number } | undefined)?.consumer_seq !== 0;
}
