import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { NAMED_SHAPES } from '#broker/cluster/lab/model/lab-shape.ts';
import { until } from '#broker/testing/index.ts';
import { shapedLab } from '#core/testing/shaped-lab.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';

test('where an edge and its centre both take a subject, it is stored if one of them stores it', async () => {
  await using core = await shapedLab(NAMED_SHAPES.edge);
  const centre = await core.connect();
  await using shop = await connect({ servers: [`127.0.0.1:${core.firstPort + 3}`] });
  const streams = { subjects: ['orders.>'], num_replicas: 1 };
  const [atCentre, atShop] = await Promise.all([jetstreamManager(centre), jetstreamManager(shop)]);
  await atCentre.streams.add({ name: 'ORDERS', ...streams });
  await atShop.streams.add({ name: 'SALES', ...streams });
  const stored = async () => (await atShop.streams.info('SALES')).state.messages;
  await until('the edge hears the centre', async () => (centre.publish('orders.first'), (await stored()) > 0));
  // Earlier messages may still be on their way. They arrive in order, so the count is final once this one is stored.
  centre.publish('orders.last');
  await until('the last message', () => atShop.streams.getMessage('SALES', { last_by_subj: 'orders.last' }));

  for (let times = 0; times < 6; times += 1) {
    const before = await stored();
    const headers: [string, string][] = [['Nats-Expected-Stream', 'SALES']];
    const { outcome, findings } = await core.call('diagnosis.publish', { subject: 'orders.new', size: 0, headers });
    const result = await core.call('publish.send', { ...EMPTY_DRAFT, subject: 'orders.new', headers });

    expect(outcome).toMatchObject({ at: 'stored', stream: 'SALES', edge: 'shop', seq: before + 1 });
    expect(findings.map(({ code }) => code)).toContain('publish.fine');
    expect(findings.map(({ code }) => code)).not.toContain('publish.also-subscribed');
    expect(result).toMatchObject({ at: 'acked', ack: { stream: 'SALES', seq: before + 1 } });
  }
});
