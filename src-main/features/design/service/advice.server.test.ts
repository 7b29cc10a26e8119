import { jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { subjectMatches } from '#basics/subject/subject.ts';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { isEqual } from '#features/rollout/model/apply/environments.ts';
import { acceptProposal, adviseDesign, type Proposal } from '../model/advice/advise.ts';
import type { Design } from '../model/document.ts';
import { applyChange } from '../model/edit/change.ts';
import { parseDesign } from '../model/text/parse.ts';
import { printDesign } from '../model/text/print.ts';
import { placeholderNames, toPattern } from '../model/tokens.ts';

const core = forAllTests(() => TestCore.ready());

const SHOP = `version: 1
name: shop
placeholders:
  - { name: tenant, type: enum, values: [acme, globex] }
  - { name: id, type: uuid }
subjects:
  - { subject: "orders.{tenant}.{id}.made", keep: 90d, rate: 200, size: 100, order: id }
  - { subject: "refunds.{tenant}.{id}.paid", keep: 90d, rate: 100, size: 40, order: id }
  - { subject: "parcels.{tenant}.scanned", keep: 14d, rate: 300, size: 60 }
  - { subject: "parcels.{tenant}.signed", keep: 1y, rate: 50, size: 900 }
`;

test('under the simulated load, streams hold the subjects, the orders and the bytes that the advice has reported', async () => {
  const shop = parseDesign(SHOP).design as Design;
  const proposal = adviseDesign(shop).proposals[0] as Proposal;
  const design = { text: printDesign(applyChange(shop, acceptProposal(shop, proposal)).design) };
  const manager = await jetstreamManager(await core.connect());
  const simulation = core.topic('design.simulation', null);

  expect((await core.host.call('design.apply', { design })).outcome).toBe('applied');
  await core.host.call('design.simulate', { design, seconds: 1 });
  await until('the end of the simulation', () => simulation.value.at === 'ended');
  const published = simulation.value.at === 'ended' ? simulation.value.published : 0;
  const read = () =>
    Promise.all(proposal.streams.map(({ config }) => manager.streams.info(config.name, { subjects_filter: '>' })));
  const count = async () => (await read()).reduce((sum, item) => sum + item.state.messages, 0);
  await expect.poll(count, { timeout: 20_000 }).toBe(published);
  const stored = await read();

  const plannedOf = (subject: string) =>
    shop.subjects.find((candidate) => subjectMatches(subject, toPattern(candidate.subject)));
  const holding = (name: string) =>
    stored
      .filter(({ state }) =>
        Object.keys(state.subjects ?? {}).some((item) =>
          placeholderNames(plannedOf(item)?.subject ?? '').includes(name),
        ),
      )
      .map((item) => item.config.name);
  expect(proposal.orders.map(({ of, streams }) => [of, streams])).toEqual([
    ['{id}', holding('id')],
    ['{tenant}', holding('tenant')],
  ]);
  expect([holding('id').length, holding('tenant').length]).toEqual([1, 3]);
  for (const [at, { config, state }] of stored.entries()) {
    const { disk, perSecond } = proposal.streams[at] as Proposal['streams'][number];
    const whenFull = (state.bytes / state.messages) * (perSecond ?? 0) * (config.max_age / 1e9) * config.num_replicas;
    expect(disk.bytes / whenFull, config.name).toBeCloseTo(1, 1);
  }
});

test('the lab gets the values of its environment, and a difference to another one is repaired alone', async () => {
  const { host } = core;
  const text = `version: 1
name: audit
environments: [{ name: dev, connection: lab }, { name: production }]
streams:
  - { name: AUDIT, subjects: [audit.>], max_age: 30d, environments: { dev: { max_age: 1h } } }
  - { name: KV_flags, subjects: [$KV.flags.>], max_msgs_per_subject: 5, environments: { dev: { max_msgs_per_subject: 1 } } }
consumers:
  - { stream: AUDIT, durable_name: reader, filter_subject: audit.a, environments: { production: { ack_wait: 5m } } }
roles:
  - { name: reader, subscribe: { allow: [audit.>] } }
`;
  const side = (environment: string) => ({ design: { text }, environment });
  const differences = async (environment: string) => {
    const { rows } = await host.call('environment.compare', { sites: [side(environment), null] });
    return rows.filter((row) => !isEqual(row) && row.presence[0] === 'there');
  };

  expect((await host.call('design.apply', { design: { text } })).outcome).toBe('applied');
  expect(await differences('dev')).toEqual([]);
  const rows = await differences('production');
  expect(rows.map(({ kind, fields }) => `${kind} ${fields.map((field) => field.field).join(' ')}`)).toEqual([
    'stream max_age',
    'KV bucket max_msgs_per_subject',
    'consumer ack_wait',
  ]);

  for (const [at, { kind, name }] of rows.entries()) {
    const design = await host.call('environment.part', { site: side('production'), kind, name });
    expect((await host.call('design.apply', { design })).steps).toMatchObject([{ does: 'update', state: 'done' }]);
    expect(await differences('production')).toHaveLength(rows.length - at - 1);
  }
  for (const { kind, name } of [...rows, { kind: 'role', name: 'reader' } as const]) {
    const design = await host.call('environment.part', { site: null, kind, name });
    expect((await host.call('design.compare', { design })).steps, `${name} as the cluster has it`).toEqual([]);
  }
});
