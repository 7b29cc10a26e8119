import type { ConsumerConfig } from '#features/consumer/model/config/schema.ts';

/**
 * Adds a warning to a remedy that lets clients work on more messages at once, if that can lose or reorder messages.
 *
 * @param text the remedy, without a full stop
 */
export function inParallel(text: string, config: Partial<ConsumerConfig>): string {
  if (config.ack_policy === 'all')
    return `${text}, but only with a new consumer that has ack_policy explicit. With all, an ack also acks earlier messages that are not done`;
  return config.max_ack_pending === 1
    ? `${text}. With max_ack_pending above 1, messages can finish out of order`
    : text;
}
