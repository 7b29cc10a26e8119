import { formatFew } from '#basics/text/count.ts';
import { isLastDelivery } from '#features/config/model/consumer/redeliveries.ts';
import type { ConsumerCase } from './case.ts';

/** Returns the sequences that have had their last delivery, as far as the state file or a nak shows that. */
export function lastDelivered({ config, held, naks }: ConsumerCase): number[] {
  const last = (held ?? naks).filter(({ deliveries }) => isLastDelivery(deliveries, config.max_deliver ?? -1));
  return [...new Set(last.map(({ seq }) => seq))];
}

/** Says that the messages of `lastDelivered` do not come again; empty if there is none. */
export function describeLastDelivered(context: ConsumerCase): string {
  const seqs = lastDelivered(context);
  if (seqs.length === 0) return '';
  return `The consumer does not deliver sequence ${formatFew(seqs.map(String))} again by itself: max_deliver ${context.config.max_deliver} is reached.`;
}

/** Returns the clause that limits a sentence about redeliveries; empty without `max_deliver`. */
export function untilMaxDeliver({ max_deliver: most = -1 }: Pick<ConsumerCase['config'], 'max_deliver'>): string {
  return most > 0 ? `, unless the message has reached max_deliver ${most}` : '';
}
