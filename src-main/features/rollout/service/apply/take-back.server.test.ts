import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { forAllTests } from '#broker/testing/for-all-tests.ts';
import { TestCore } from '#core/testing/test-core.ts';

const core = forAllTests(() => TestCore.ready());

const FIRST = `
version: 1
name: first
streams:
  - { name: OLD, subjects: [old.>], storage: file }
  - { name: RAM, subjects: [ram.>], storage: memory }
consumers:
  - { stream: OLD, durable_name: reader, ack_policy: explicit }
roles:
  - { name: till, publish: { allow: [old.a] } }
`;
const SECOND = `
version: 1
name: second
streams:
  - { name: NEW, subjects: [new.>] }
  - { name: RAM, subjects: [ram.>], description: changed, max_msgs: 1 }
consumers:
  - { stream: NEW, durable_name: worker, ack_policy: explicit }
roles:
  - { name: till, publish: { allow: [new.a] } }
mappings:
  - { subject: a, to: [{ subject: b }] }
`;

test('takes an apply back with its deleted streams, and that back too', async () => {
  const { host } = core;
  const list = core.topic('applied.list', null);
  const differences = async (text: string) =>
    (await host.call('design.compare', { design: { text } })).differences.flatMap(({ name, state }) =>
      state === 'same' ? [] : [`${name} ${state}`],
    );
  await host.call('design.apply', { design: { text: FIRST } });
  const js = jetstream(await core.connect());
  for (const subject of ['old.a', 'old.b', 'ram.a', 'ram.a']) await js.publish(subject, 'kept');
  await host.call('design.apply', { design: { text: SECOND }, remove: ['stream:OLD'] });
  const id = list.value[0]?.id ?? '';
  expect(list.value.map(({ title, by }) => [title, by])).toEqual([
    ['Design second', 'app'],
    ['Design first', 'app'],
  ]);

  const plan = await host.call('applied.plan', { id });
  expect(plan.steps.map(({ title }) => title)).toEqual([
    'Update RAM: description, max_msgs',
    'Restore stream OLD with 2 messages',
    'Set the user till, remove the mapping of a',
    'Delete stream NEW',
  ]);
  expect(plan.remarks).toEqual([expect.stringMatching(/^Messages that RAM lost then do not come back.*jetlab undo/)]);
  expect(await host.call('applied.takeBack', { id })).toMatchObject({ outcome: 'applied' });

  expect(await differences(FIRST)).toEqual([]);
  expect((await (await js.jetstreamManager()).streams.info('OLD')).state.messages).toBe(2);
  await expect(host.call('applied.takeBack', { id })).rejects.toMatchObject({ code: 'not-allowed' });

  const [again] = list.value;
  expect(again?.title).toBe('Taken back: Design second');
  expect(await host.call('applied.takeBack', { id: again?.id ?? '' })).toMatchObject({ outcome: 'applied' });
  expect(await differences(SECOND)).toEqual([]);
});

const lastApplied = (): string => core.topic('applied.list', null).value[0]?.id ?? '';

test('an undo takes back the fields and subjects of its apply, and keeps what another client has changed', async () => {
  const { streams } = await jetstreamManager(await core.connect());
  const values = { max_age: [60e9, 3_600e9, 7_200e9], max_msgs: [-1, 5, 9], description: ['a', 'b', 'c'] };
  const fields = Object.keys(values) as (keyof typeof values)[];
  const cases = fc.record({
    ours: fc.subarray(fields),
    theirs: fc.subarray(fields),
    applied: fc.subarray(['u.a', 'u.b', 'u.ours'], { minLength: 1 }),
    added: fc.subarray(['u.theirs']),
  });
  const config = (names: typeof fields, at: number) =>
    Object.fromEntries(names.map((name) => [name, values[name][at]]));

  for (const { ours, theirs, applied, added } of await fc.sample(cases, { numRuns: 12 })) {
    const before = await streams.add({ name: 'U', subjects: ['u.a', 'u.b'], ...config(fields, 0) });
    const planned = { name: 'U', subjects: applied, max_bytes: 1_000_000, ...config(ours, 1) };
    const text = JSON.stringify({ version: 1, name: 'undo', streams: [planned] });
    expect(await core.call('design.apply', { design: { text } })).toMatchObject({ outcome: 'applied' });
    await streams.update('U', { subjects: [...applied, ...added], ...config(theirs, 2) });

    const { remarks } = await core.call('applied.plan', { id: lastApplied() });
    expect(remarks.filter((remark) => remark.includes('no stream stores'))).toEqual(
      applied.includes('u.ours') ? ['After this, no stream stores u.ours.'] : [],
    );
    expect(await core.call('applied.takeBack', { id: lastApplied() })).toMatchObject({ outcome: 'applied' });

    const now = (await streams.info('U')).config;
    expect(now).toEqual({
      ...before.config,
      ...config(theirs, 2),
      ...config(ours, 0),
      subjects: ['u.a', 'u.b', ...added],
    });
    await streams.delete('U');
  }
});

test('a narrower filter names the waiting messages that it skips, and an undo asks about them', async () => {
  const js = jetstream(await core.connect());
  const filtered = (...filter_subjects: string[]) => ({
    design: {
      text: JSON.stringify({
        version: 1,
        name: 'filters',
        streams: [{ name: 'F', subjects: ['f.>'] }],
        consumers: [{ stream: 'F', durable_name: 'reader', filter_subjects }],
      }),
    },
  });
  const losses = async (...filters: string[]) =>
    (await core.call('design.compare', filtered(...filters))).steps.flatMap(({ loses }) => loses);
  await core.call('design.apply', filtered('f.old.*'));
  await core.call('design.apply', filtered('f.old.*', 'f.new.*'));
  const id = lastApplied();
  await js.publish('f.old.a');
  const { questions, digest } = await core.call('applied.plan', { id });
  expect(questions).toEqual([]);

  await js.publish('f.new.a');

  expect((await core.call('applied.plan', { id })).questions).toEqual([
    { name: 'F/reader', text: expect.stringContaining('waiting messages on f.new.*') },
  ]);
  await expect(core.call('applied.takeBack', { id, digest })).rejects.toMatchObject({ code: 'steps-changed' });
  expect(await losses('f.old.a', 'f.new.a')).toEqual([]);
  expect(await losses('f.old.b', 'f.new.a')).toEqual([expect.stringContaining('waiting messages on f.old.*')]);
  const reader = await js.consumers.get('F', 'reader');
  for (const _ of ['old', 'new']) await (await reader.next())?.ackAck();
  expect((await core.call('applied.plan', { id })).questions).toEqual([]);
});

test('an apply runs only the steps that were shown, whatever another client does in between', async () => {
  const client = await core.connect();
  const { streams, consumers } = await jetstreamManager(client);
  const planned = [
    { name: 'A', subjects: ['a'], max_msgs: 5 },
    { name: 'B', subjects: ['b'], max_msgs: 5 },
    { name: 'C', subjects: ['c'] },
  ];
  const design = { text: JSON.stringify({ version: 1, name: 'shown', streams: planned }) };
  const publish = async (subject: string, count: number) => {
    for (let at = 0; at < count; at++) await jetstream(client).publish(subject);
  };
  const changes: [runs: boolean, change: () => Promise<unknown>][] = [
    [false, () => streams.update('B', { max_msgs: 1_000 })],
    [false, () => streams.update('A', { subjects: ['a', 'theirs'] })],
    [false, () => streams.add({ name: 'C', subjects: ['c', 'legacy'] })],
    [true, () => publish('a', 3)],
    [true, () => streams.update('B', { description: 'theirs' })],
    [true, () => consumers.add('A', { durable_name: 'theirs', ack_policy: 'explicit' })],
  ];
  const all = () => streams.list().next();
  const configs = async () => (await all()).map(({ config }) => config).toSorted((a, b) => (a.name < b.name ? -1 : 1));

  for (const [runs, change] of changes) {
    await streams.add({ name: 'A', subjects: ['a', 'old'], max_msgs: 100 });
    await streams.add({ name: 'B', subjects: ['b'], max_msgs: 5 });
    await publish('a', 8);
    const { digest } = await core.call('design.compare', { design });
    await change();
    const before = await configs();

    const applied = core.call('design.apply', { design, digest });

    if (runs) expect(await applied, String(change)).toMatchObject({ outcome: 'applied' });
    else {
      await expect(applied, String(change)).rejects.toMatchObject({ code: 'steps-changed' });
      expect(await configs()).toEqual(before);
    }
    for (const { config } of await all()) if (/^[ABC]$/.test(config.name)) await streams.delete(config.name);
  }
});
