import { expect, test } from 'vitest';
import { sampleGroup, sampleNode } from '#broker/cluster/lab/model/testing/samples.ts';
import type { ConsumerSummary } from '#features/stream/model/consumer.ts';
import type { StreamSummary } from '#features/stream/model/stream.ts';
import { signalsOf } from './signals.ts';

const NOTHING = { streams: [], consumers: [], groups: [], nodes: [] };
const signals = (lists: Partial<Parameters<typeof signalsOf>[0]>) =>
  Object.fromEntries(signalsOf({ ...NOTHING, ...lists }).map(({ label, ...signal }) => [label, signal]));

function consumer(pending: number): ConsumerSummary {
  const figures = { num_pending: pending, num_redelivered: 0 };
  return { stream: 'ORDERS', name: 'billing', figures } as ConsumerSummary;
}

test('names the consumer that is furthest behind, and says 0 only if the servers told it', () => {
  const consumers = [consumer(12), consumer(6_517)];

  expect(signals({ consumers })['Pending']).toMatchObject({ figure: '6,517', worst: { kind: 'consumer' } });
  expect(signals({ consumers })['Redelivered']).toMatchObject({ figure: '0', worst: null });
  expect(signals({ consumers: undefined })['Pending']).toMatchObject({ figure: '–', text: 'not known' });
});

test('the lag of a replica that does not answer is not known', () => {
  const silent = { node: 'n3', role: 'offline' as const, behind: null, percent: null };
  const late = { node: 'n2', role: 'catching-up' as const, behind: 40, percent: 10 };

  expect(signals({ groups: [sampleGroup()] })['Replica lag']).toMatchObject({ figure: '0' });
  expect(signals({ groups: [sampleGroup({ members: [silent] })] })['Replica lag']).toMatchObject({ figure: '–' });
  expect(signals({ groups: [sampleGroup({ members: [silent, late] })] })['Replica lag']).toMatchObject({
    figure: '40',
    worst: { kind: 'stream', stream: 'ORDERS' },
    text: 'on n2',
  });
});

test('storage is the limit that is nearest to its end: of a stream, or of a node', () => {
  const orders = { name: 'ORDERS', bytes: 75, max_bytes: 100 } as StreamSummary;
  const vitals = { storedBytes: 900, free: { file: 100, memory: 0 } } as never;

  expect(signals({ streams: [orders] })['Storage']).toMatchObject({ figure: '75%', worst: { stream: 'ORDERS' } });
  expect(signals({ streams: [orders], nodes: [{ ...sampleNode('n1'), vitals }] })['Storage']).toMatchObject({
    figure: '90%',
    worst: { node: 'n1' },
  });
  expect(signals({ streams: [{ ...orders, max_bytes: -1 }] })['Storage']).toMatchObject({ figure: '–' });
});
