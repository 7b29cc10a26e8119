import type { ConsumerConfig } from '#features/config/model/consumer/index.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { useFreshAnswer, useTopic } from '#renderer/host/index.ts';

/** The present configuration of a consumer; `null` until it has arrived. */
export function useConsumerConfig({ stream, name }: ConsumerSummary): ConsumerConfig | null {
  const version = useTopic('stream.configVersion', { name: stream, consumer: name });
  // Ignore a failure of the call: the figures from the consumer list are enough, and the list shows the reason.
  return useFreshAnswer('consumer.get', { stream, name }, version ?? '').answer?.config ?? null;
}
