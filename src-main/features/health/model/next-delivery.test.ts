import { expect, test } from 'vitest';
import { describeNext } from '#features/consumer/model/describe-next.ts';
import { nextByFigures } from '#features/consumer/model/next-delivery.ts';
import { judgeHealth } from './judge-health.ts';
import { snapshotOf } from './testing/consumer-snapshot.ts';

const HOUR = 3_600_000;
const longAgo = { stream_seq: 50, last_active: new Date(HOUR / 2).toISOString() };
const figures = {
  num_pending: 0,
  num_ack_pending: 0,
  num_redelivered: 0,
  num_waiting: 0,
  paused: false,
  pauseRemainingMs: null,
  delivered: { consumer_seq: 50, ...longAgo },
  ack_floor: { consumer_seq: 30, ...longAgo },
  push_bound: null,
  priority_groups: [],
};

test.each([
  ['OPT_SYS_003', 'a full window', { num_pending: 40, num_ack_pending: 20 }],
  ['OPT_SYS_003', 'a full window, and a client that waits', { num_pending: 40, num_ack_pending: 20, num_waiting: 1 }],
  ['JETLAB_CONSUMER_ACK_WAIT', 'messages that somebody took', { num_ack_pending: 5 }],
  ['JETLAB_CONSUMER_PENDING', 'a backlog without clients', { num_pending: 90 }],
])('%s says of %s what a client would get by the rule for that', (code, _, change) => {
  const second = { ...figures, ...change };
  const config = { ack_policy: 'explicit', ack_wait: 30e9, max_ack_pending: 20 } as const;
  const look = (at: number, before?: Parameters<typeof snapshotOf>[2]) =>
    judgeHealth(snapshotOf(at, [{ name: 'worker', config, second }], before));
  const earlier = { at: HOUR, slow: {}, pending: { 'consumer/JOBS-worker/worker': second.num_pending } };

  const { standing } = look(HOUR, { standing: [], earlier });
  const { report } = look(HOUR + 11_000, { standing, earlier });

  const last = 50 + second.num_pending;
  const next = nextByFigures(HOUR + 11_000, config, second, { last_seq: last, messages: last });
  expect(report.findings.find((finding) => finding.code === code)?.effect).toContain(describeNext(next));
  // A client whose requests the server refuses leaves the same counters as no client.
  expect(report.findings.map(({ cause }) => cause).join()).not.toContain('no client asks');
});
