import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { EMPTY_DRAFT } from '#features/message/model/empty-draft.ts';
import { RENAME_PHASES, type RenamePhase } from '../../model/rename/phases.ts';

const core = forAllTests(() => TestCore.ready());

const plan = (branch: string, days: number): string => `
version: 1
name: live
streams:
  - { name: ${branch.toUpperCase()}, subjects: ["${branch}.>"], storage: file, num_replicas: 3, max_age: ${days}d }
consumers:
  - { stream: ${branch.toUpperCase()}, durable_name: billing, filter_subject: "${branch}.*.paid", ack_policy: explicit }
roles:
  - { name: till-${branch}, publish: { allow: ["${branch}.>"] } }
`;

/** Starts a client that publishes continuously, and retries each message until it is acked. */
async function publisher(subjectOf: () => string) {
  const client = await core.connect(['n1', 'n2', 'n3'], { name: 'till' });
  const counts = { acked: 0 };
  const stop = new AbortController();
  const publishing = (async () => {
    for (let id = 0; !stop.signal.aborted; id += 1) {
      const isStored = (): Promise<boolean> =>
        jetstream(client)
          .publish(subjectOf(), '', { msgID: String(id), timeout: 2_000 })
          .then(
            () => true,
            () => false,
          );
      while (!(await isStored()));
      counts.acked += 1;
    }
  })();
  return {
    client,
    counts,
    /** Waits until more than 20 further messages are acked. */
    more: async () => {
      const before = counts.acked;
      await until('more stored messages', () => counts.acked > before + 20, { lastSeen: () => counts.acked - before });
    },
    [Symbol.asyncDispose]: async () => {
      stop.abort();
      await publishing;
    },
  };
}

test('a design that is applied at any phase of a rename keeps it, and every acked message is stored', async () => {
  const { host } = core;
  const names = { from: 'orders.>', to: 'shop.order.>' };
  const design = (days: number) => ({ design: { text: plan('orders', days) } });
  await host.call('design.apply', design(1));
  let subject = 'orders.eu.sent';
  await using load = await publisher(() => subject);
  await load.more();

  for (const [i, phase] of RENAME_PHASES.entries()) {
    if (phase === 'end') subject = 'shop.order.eu.sent';
    await host.call('rename.apply', { ...names, phase, anyway: true });
    const next: RenamePhase | null = RENAME_PHASES[i + 1] ?? null;

    const compared = await host.call('design.compare', design(i + 1));
    expect([phase, compared.steps.map(({ title }) => title)]).toEqual([phase, []]);
    expect(compared.renames.map((rename) => rename.next)).toEqual([next]);
    const report = await host.call('design.apply', design(i + 2));
    expect(report.steps.map(({ title, state }) => `${state} ${title}`)).toEqual(['done Update ORDERS: max_age']);
    await load.more();
    expect((await host.call('rename.plan', names)).next).toBe(next);
  }

  const { client, counts } = load;
  await load[Symbol.asyncDispose]();
  const { state } = await (await jetstreamManager(client)).streams.info('ORDERS');
  expect(state.messages).toBe(counts.acked);
});

test('nothing else undoes a phase: no earlier apply, no snapshot, no edit of a stream or of the mappings', async () => {
  const { host } = core;
  const names = { from: 'parcels.>', to: 'fleet.parcel.>' };
  await host.call('design.apply', { design: { text: plan('parcels', 1) } });
  await host.call('design.apply', { design: { text: plan('parcels', 2) } });
  const { client } = await publishOne('parcels.eu.sent');
  const purged = await host.call('stream.purge', { name: 'PARCELS', confirm: 'PARCELS', purge: {} });
  for (const phase of ['accept', 'map'] as const) await host.call('rename.apply', { ...names, phase, anyway: false });
  const subjectsNow = async () => (await host.call('stream.get', { name: 'PARCELS' })).config.subjects;
  const applies = core.topic('applied.list', null);
  const idOf = (title: string, nth = 0) => applies.value.filter((item) => item.title === title)[nth]?.id ?? '';

  // Undo the second apply of the design. It changed only max_age, so the stream must keep its new subjects.
  await host.call('applied.takeBack', { id: idOf('Design live') });
  expect(await subjectsNow()).toEqual(['fleet.parcel.>']);
  const accept = idOf('Rename parcels.> to fleet.parcel.>: Accept both names');
  await expect(host.call('applied.takeBack', { id: accept })).rejects.toMatchObject({ code: 'not-allowed' });

  await host.call('snapshot.undo', { id: purged.snapshot ?? '', as: null, replace: true });
  expect(await subjectsNow()).toEqual(['fleet.parcel.>']);

  const { config, revision } = await host.call('stream.get', { name: 'PARCELS' });
  const edited = { ...config, subjects: ['parcels.>'] };
  await expect(host.call('stream.update', { config: edited, revision })).rejects.toMatchObject({
    code: 'subject-renamed',
    details: { now: 'fleet.parcel.>' },
  });
  const { folder: _, certificatesEnd: __, ...access } = core.topic('access.state', null).value;
  const accounts = access.accounts.map((account) => ({ ...account, mappings: [] }));
  await expect(host.call('access.write', { ...access, accounts })).rejects.toMatchObject({ code: 'rename-under-way' });

  const { stream } = await jetstream(client).publish('parcels.us.sent');
  expect(stream).toBe('PARCELS');

  // Undo the `map` phase, and then undo that undo, which puts the phase into effect again.
  await host.call('applied.takeBack', { id: idOf('Rename parcels.> to fleet.parcel.>: Map the old name') });
  await host.call('applied.takeBack', { id: applies.value[0]?.id ?? '' });
  // The cluster matches the design again, and the rename's next phase is still `move`.
  const { steps, renames } = await host.call('design.compare', { design: { text: plan('parcels', 2) } });
  expect([steps, renames.map(({ next }) => next)]).toEqual([[], ['move']]);
});

test('subscribers of the old name get no message twice after a restart in the middle of a rename', async () => {
  const { host } = core;
  const names = { from: 'sales.>', to: 'shop.sale.>' };
  await host.call('design.apply', { design: { text: plan('sales', 1) } });
  for (const phase of ['accept', 'map'] as const) await host.call('rename.apply', { ...names, phase, anyway: false });
  const observed: string[] = [];
  const subscribe = async () => {
    const client = await core.connect(['n1', 'n2', 'n3'], { name: 'display' });
    client.subscribe('sales.>', { callback: (_, { subject }) => void observed.push(subject) });
    await client.flush();
    return client;
  };
  await subscribe();
  await publishOne('sales.before');
  await until('the old subscriber hears it', () => observed.length === 1);

  await host.call('lab.stop', null);
  await host.call('lab.start', null);
  await core.core.labReady();
  // Poll, because after a restart consumers respond a moment later than their streams.
  await until('the design equals the cluster', async () => {
    const { steps } = await host.call('design.compare', { design: { text: plan('sales', 1) } });
    return steps.length === 0;
  });
  await subscribe();
  await publishOne('sales.after');

  await until('the old subscriber hears the next one', () => observed.at(-1) === 'sales.after', {
    lastSeen: () => observed,
  });
  expect(observed.filter((item) => item === 'sales.before')).toHaveLength(1);
});

test('a mapping that leads nowhere is named, by the comparison and by a publish', async () => {
  const { host } = core;
  const text = `${plan('mail', 1)}\nmappings: [{ subject: "mail.>", to: [{ subject: "post.>" }] }]`;
  await host.call('design.apply', { design: { text } });

  const { steps, mappedAway } = await host.call('design.compare', { design: { text: plan('mail', 1) } });
  const sent = await host.call('publish.send', { ...EMPTY_DRAFT, subject: 'mail.x' });

  expect(steps).toEqual([]);
  expect(mappedAway).toEqual([{ stream: 'MAIL', subject: 'mail.>', to: 'post.>', share: 100 }]);
  expect(sent).toMatchObject({ at: 'refused', error: { code: 'mapped-to-nowhere', details: { to: 'post.x' } } });
});

async function publishOne(subject: string) {
  const client = await core.connect(['n1', 'n2', 'n3'], { name: 'till' });
  await jetstream(client).publish(subject);
  return { client };
}
