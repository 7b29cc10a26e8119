import type { ConsumerSummary } from '#features/stream/model/consumer.ts';

/** Builds the summary of a healthy, caught-up consumer for tests. `part` overrides its values. */
export function sampleConsumer(
  part: Omit<Partial<ConsumerSummary>, 'figures'> & { figures?: Partial<ConsumerSummary['figures']> } = {},
): ConsumerSummary {
  const position = { consumer_seq: 100, stream_seq: 100, last_active: '2026-11-21T14:31:44.000Z' };
  const { figures, ...rest } = part;
  return {
    stream: 'ORDERS',
    name: 'billing',
    durable: true,
    kind: 'pull',
    filters: [],
    ack_policy: 'explicit',
    max_deliver: -1,
    max_ack_pending: 1_000,
    leader: 'n1',
    replicas: ['n1', 'n2', 'n3'],
    created: '2026-11-21T14:00:00.000Z',
    floorLag: 0,
    trouble: { rank: 0, text: null },
    stale: false,
    ...rest,
    figures: {
      num_pending: 0,
      num_ack_pending: 0,
      num_redelivered: 0,
      num_waiting: 1,
      delivered: position,
      ack_floor: position,
      paused: false,
      pauseRemainingMs: null,
      push_bound: null,
      priority_groups: [],
      ...figures,
    },
  };
}
