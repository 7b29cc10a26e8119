import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { parseDesign } from '#features/design/model/text/parse.ts';

const ORDERS = readFileSync(
  fileURLToPath(new URL('../../../../resources/designs/orders.yaml', import.meta.url)),
  'utf8',
);

const core = forAllTests(() => TestCore.ready());

test('applies, compares, simulates, discovers and changes a design on a real cluster', async () => {
  const { host } = core;
  await host.call('design.save', { id: 'orders', base: null, edit: { from: 0, remove: 0, insert: ORDERS } });
  const design = { id: 'orders' };

  const before = await host.call('design.compare', { design });
  expect(before.differences.every((difference) => difference.state === 'plan-only')).toBe(true);
  const report = await host.call('design.apply', { design });
  expect(report.steps.map((step) => [step.state, step.error?.message])).toEqual(
    report.steps.map(() => ['done', undefined]),
  );
  expect(report.outcome).toBe('applied');
  const after = await host.call('design.compare', { design });
  expect(after.differences.filter((difference) => difference.state !== 'same')).toEqual([]);
  expect((await host.call('design.apply', { design })).outcome).toBe('nothing-to-do');

  // Check that the mapping renames messages on the old subject, and that the user `checkout` may publish only on its
  // own subjects.
  const traffic = core.topic('design.traffic', { id: 'orders' });
  const application = await core.connect();
  const asCheckout = await core.connect(['n1'], { user: 'checkout', pass: 'checkout' });
  const observed: string[] = [];
  application.subscribe('orders.>', { callback: (_error, message) => void observed.push(message.subject) });
  await application.flush();
  application.publish('shop.order.77.created', '{}');
  asCheckout.publish('orders.eu-west.88.created', '{}');
  asCheckout.publish('payments.card.authorized', '{}');
  await until('both orders', () => observed.length >= 2, { lastSeen: () => observed });
  expect(observed.toSorted()).toEqual(['orders.eu-west.77.created', 'orders.eu-west.88.created']);

  const answer = await host.call('design.ask', { subject: 'orders.eu-west.77.created' });
  expect(answer.streams).toEqual(['ORDERS']);
  expect(
    answer.subscriptions?.some(
      (subscription) => subscription.subject === 'orders.>' && subscription.client.startsWith('client'),
    ),
  ).toBe(true);
  expect((await host.call('design.ask', { subject: 'orders.*.*.created' })).subscriptions).toBeNull();
  expect((await host.call('design.ask', { subject: 'shop.order.77.created' })).streams).toEqual(['ORDERS']);

  const simulation = core.topic('design.simulation', null);
  await host.call('design.simulate', { design, factor: 2, seconds: 20 });
  await until(
    'rates of planned subjects',
    () => traffic.value.rates.some((rate) => rate.subject === 'orders.{region}.{orderId}.created'),
    { lastSeen: () => traffic.value },
  );
  // The rates come from the links. A subscription to all subjects would make this request time out.
  await expect(application.request('nobody.there')).rejects.toThrow(/no responders/);
  const found = await host.call('design.discover', { seconds: 2, name: 'again' });
  await host.call('design.stopSimulation', null);
  expect(simulation.value).toMatchObject({ at: 'ended', failure: null });
  const again = parseDesign(found.text).design;
  expect(again?.streams.map((stream) => stream.name)).toEqual(['DEAD_LETTERS', 'ORDERS', 'PAYMENTS', 'RESERVATIONS']);
  expect(again?.subjects.map((subject) => subject.subject)).toContain('orders.{orderName}.{orderId}.created');
  expect(again?.subjects.filter(({ subject }) => /^[$_]/.test(subject))).toEqual([]);
  expect(found.inferences.map((inference) => [inference.path, inference.type])).toContainEqual(['orders.*', 'enum']);
  await Promise.all([application.close(), asCheckout.close()]);

  // If the server refuses a step, Jetlab undoes the earlier ones, including mappings.
  const wrong = ORDERS.replace('subjects: [orders.>]', 'subjects: [orders.>, more.>]')
    .replace('max_age: 365d', 'max_age: 5ms')
    .replace('wildcard(2)', 'wildcard(1)');
  const failed = await host.call('design.apply', { design: { text: wrong } });
  expect([failed.outcome, failed.steps.map((step) => step.title)]).toEqual(['rolled-back', expect.anything()]);
  expect(failed.steps.find((step) => step.state === 'failed')?.name).toBe('PAYMENTS');
  expect(
    (await host.call('design.compare', { design })).differences.filter((difference) => difference.state !== 'same'),
  ).toEqual([]);

  // Jetlab knows that the server would refuse this change of retention, so it reports that and runs no step.
  const refused = await host.call('design.apply', {
    design: { text: ORDERS.replace('retention: workqueue', 'retention: limits') },
  });
  expect(refused.outcome).toBe('refused');
  expect(refused.steps.flatMap((step) => step.refused)).toEqual([
    'you cannot change a stream to a work queue, or a work queue to something else',
  ]);

  // A stream, mapping or role that is missing from the design is deleted only if `remove` names it.
  const less = ORDERS.slice(0, ORDERS.indexOf('streams:'));
  expect((await host.call('design.apply', { design: { text: less } })).outcome).toBe('nothing-to-do');
  const gone = await host.call('design.apply', {
    design: { text: less },
    remove: ['stream:PAYMENTS', 'mapping:shop.order.*.*', 'role:checkout', 'role:billing', 'role:catalog'],
  });
  expect(gone).toMatchObject({ outcome: 'applied' });
  expect(
    (await host.call('design.compare', { design })).differences
      .filter((difference) => difference.state === 'plan-only')
      .map((difference) => difference.name),
  ).toEqual(['PAYMENTS', 'shop.order.*.*', 'checkout', 'billing', 'catalog']);
});
