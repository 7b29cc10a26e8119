import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { useAnswer } from '#renderer/host/index.ts';

/** The configuration of a consumer, read once, and again if the consumer was recreated. `null` until it has arrived. */
export function useConsumerConfig({ stream, name, created }: ConsumerSummary): ConsumerConfig | null {
  // Ignore a failure of the call: the figures from the consumer list are enough, and the list shows the reason.
  return useAnswer('consumer.get', { stream, name }, { again: created }).answer?.config ?? null;
}
