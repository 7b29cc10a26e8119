import { jetstream } from '@nats-io/jetstream';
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
