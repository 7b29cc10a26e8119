import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import { Facts } from '#renderer/ui/Facts.tsx';
import { count } from '#renderer/ui/figures.ts';
import { lastAckAge } from './consumer-view.ts';

/** Lists a consumer's figures, such as its pending and unacked messages. */
export function ConsumerFacts({ consumer, now }: { consumer: ConsumerSummary; now: number }) {
  if (consumer.untold) return <p className="text-2">No server reports this consumer, so its figures are unknown.</p>;
  const { figures } = consumer;
  const acks = consumer.ack_policy !== 'none';
  return (
    <Facts
      rows={[
        ['Pending (not yet delivered)', count(figures.num_pending)],
        acks && [
          'In flight',
          `${count(figures.num_ack_pending)}${consumer.max_ack_pending > 0 ? ` of ${count(consumer.max_ack_pending)}` : ''}`,
        ],
        ['Redelivered', count(figures.num_redelivered)],
        consumer.kind === 'pull'
          ? ['Waiting pulls', count(figures.num_waiting)]
          : ['Has subscribers', figures.push_bound === null ? '–' : figures.push_bound ? 'yes' : 'no'],
        ['Delivered to seq', count(figures.delivered.stream_seq)],
        acks && ['Ack floor', count(figures.ack_floor.stream_seq)],
        acks && ['Above ack floor', count(consumer.floorLag)],
        acks && ['Last ack', lastAckAge(consumer, now)],
        ['Filters', consumer.filters.length === 0 ? 'all subjects' : consumer.filters.join('  ')],
      ]}
    />
  );
}
