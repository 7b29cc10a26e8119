import { Kvm } from '@nats-io/kv';
import { Objm } from '@nats-io/obj';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { Verdict } from '../../model/finding.ts';
import { commands, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* Checks that a remedy which can lose a message is left out, or names that risk. */
const { lab, make, whyStream, whyConsumer } = troubleLab();

const remedies = ({ findings }: Verdict): string =>
  findings.flatMap(({ ways }) => ways.map(({ text }) => text)).join('\n');

test.for([
  ['all', false, 'also acks earlier messages'],
  ['explicit', true, 'out of order'],
] as const)('a full consumer with ack_policy %s', async ([policy, isRaised, risk]) => {
  const consumer = await make(policy, {}, { ack_policy: policy, max_ack_pending: 1 }, 4);
  await consumer.next();
  const pulling = await consumer.consume({ callback: () => undefined });

  const verdict = await whyConsumer(policy).finally(() => pulling.stop());

  expect(commands(verdict).join().includes('max_ack_pending')).toBe(isRaised);
  expect(remedies(verdict)).toContain(risk);
});

test.for([
  ['PLAIN', {}, true],
  ['NO_ACKS', { ack_policy: 'none' }, false],
  ['ONCE', { max_deliver: 1 }, false],
] as const)('a pull by hand is offered only if the message comes again: %s', async ([name, config, isOffered]) => {
  await make(name, { retention: 'interest' }, config, 3);

  expect(remedies(await whyConsumer(name)).includes('Pull a message yourself')).toBe(isOffered);
});

test('the removal of markers names what a reader that is behind would miss', async () => {
  await (await new Kvm(lab.js).create('marked')).delete('a');

  expect(remedies(await whyStream('marked'))).toContain('keeps the deleted key');
});

test('different messages with one id are not taken for a retry', async () => {
  for (const name of ['EU', 'US']) {
    await make(name, {}, {}, 0);
    await lab.js.publish(`${name}.a`, name, { msgID: '1' });
  }
  await lab.manager.streams.add({ name: 'BOTH', sources: [{ name: 'EU' }, { name: 'US' }] });
  await until('it has copied', async () => (await lab.manager.streams.info('BOTH')).state.messages === 2);

  const verdict = await whyStream('BOTH');

  expect(warnings(verdict)).toEqual([]);
  expect(said(verdict)).toContain('Their subjects or payloads differ');
  expect(remedies(verdict)).toContain('give each its own id');
});

test('allowing rollups says what they delete', async () => {
  await make('ROLLED', {}, {}, 3);

  const verdict = await lab.core.call('diagnosis.publish', {
    subject: 'ROLLED.a',
    size: 1,
    headers: [['Nats-Rollup', 'all']],
  });

  expect(remedies(verdict)).toContain('deletes the earlier ones');
});

test.for([
  ['SHORT_PAUSE', 60_000, []],
  ['LONG_PAUSE', 3_600_000, ['consumer.paused']],
] as const)('a pause is a warning only if messages expire before its end: %s', async ([name, pauseMs, expected]) => {
  await make(name, { max_age: 600e9 }, {}, 3);
  await lab.manager.consumers.pause(name, 'w', new Date(Date.now() + pauseMs));

  expect(warnings(await whyConsumer(name))).toEqual(expected);
});

test.for([
  ['EXPIRES', 60e9, true],
  ['STAYS', 3_600e9, false],
] as const)('no redelivery is promised for a message that expires first: %s', async ([name, max_age, expires]) => {
  const consumer = await make(name, { max_age }, { ack_wait: 600e9, max_ack_pending: 1 }, 2);
  await consumer.next();
  expect((await whyConsumer(name)).next?.gets).toBe('unknown');
  // Only a waiting request shows that no client has refused the message.
  const waiting = await consumer.consume({ callback: () => undefined });

  const verdict = await until('the time of the redelivery is known', async () => {
    const found = await whyConsumer(name);
    return found.next?.gets === 'nothing' && found.next.until !== null ? found : null;
  }).finally(() => waiting.stop());

  expect(JSON.stringify(verdict.next).includes('mayExpire')).toBe(expires);
  expect(JSON.stringify(verdict.findings).includes('it never comes again')).toBe(expires);
});

test('no command raises ack_wait beyond max_age', async () => {
  const consumer = await make('AGED', { max_age: 30e9 }, { ack_wait: 50e6 }, 1);
  const pulling = await consumer.consume({ callback: () => undefined });
  await until('it repeats', async () => (await consumer.info()).delivered.consumer_seq > 10);

  const verdict = await whyConsumer('AGED').finally(() => pulling.stop());

  expect(commands(verdict).join()).not.toContain('ack_wait');
  expect(remedies(verdict)).toContain('well below max_age');
});

test('keeping more for each subject names a max_msgs that it leaves as it is', async () => {
  await make('LAST', { max_msgs: 10, max_msgs_per_subject: 1 }, {}, 1);

  const verdict = await lab.core.call('diagnosis.publish', { subject: 'LAST.a', size: 1 });

  expect(remedies(verdict)).toContain('can reach max_msgs, where it deletes its oldest messages, of any subject');
});

test('turning acks on says what that does to a service', async () => {
  await make('RECORDED', { no_ack: true }, {}, 0);

  expect(remedies(await whyStream('RECORDED'))).toContain('get the ack of the stream as their answer');
});

test('a longer wait names each limit that can delete the message meanwhile', async () => {
  const consumer = await make('ROLLING', { max_msgs: 5 }, { ack_wait: 50e6 }, 1);
  const pulling = await consumer.consume({ callback: () => undefined });
  await until('it repeats', async () => (await consumer.info()).delivered.consumer_seq > 10);

  const verdict = await whyConsumer('ROLLING').finally(() => pulling.stop());

  expect(remedies(verdict)).toContain('A message that max_msgs deletes during the wait');
});

test('a term in a work queue says that it deletes the message', async () => {
  const consumer = await make('REFUSED', { retention: 'workqueue' }, {}, 1);
  const pulling = await consumer.consume({ callback: (message) => message.nak(20) });
  await until('it repeats', async () => (await consumer.info()).delivered.consumer_seq > 10);

  const verdict = await whyConsumer('REFUSED').finally(() => pulling.stop());

  expect(remedies(verdict)).toContain('with term. The stream can then delete it');
});

test.for([1, 3])('a resume delivers to a subscriber that already waits, with %i replicas', async (num_replicas) => {
  const stream = `RESUMED_${num_replicas}`;
  await lab.manager.streams.add({ name: stream, subjects: [stream], num_replicas });
  const config = { durable_name: 'w', deliver_subject: `to.${stream}`, ack_policy: 'explicit' } as const;
  await lab.manager.consumers.add(stream, { ...config, pause_until: new Date(Date.now() + 3_600_000).toISOString() });
  const subscription = lab.connection.subscribe(config.deliver_subject, { callback: () => undefined });
  await lab.js.publish(stream);
  expect(commands(await whyConsumer(stream)).join()).toContain('consumer resume');

  await lab.core.call('consumer.resume', { stream, name: 'w' });

  await until('the message arrives', () => subscription.getReceived() === 1);
  // The meta leader answers before the consumer's leader has applied the change.
  await until('the pause is removed', async () => !(await lab.manager.consumers.info(stream, 'w')).config.pause_until);
});

test.for([
  ['KEPT', true, []],
  ['WIDENED', false, [{ severity: 'info', cause: expect.stringContaining('may have made it skip') }]],
] as const)('a corrected filter that skips nothing is no loss: %s', async ([stream, keepsMessages, expected]) => {
  const listed = lab.core.topic('consumer.list', { stream: null });
  const seesFilter = (filter: string) =>
    until(`Jetlab sees ${filter}`, () => listed.value?.some(({ filters }) => filters.includes(filter)));
  await make(stream, { retention: 'workqueue' }, { filter_subject: `${stream}.b` }, 3);
  await seesFilter(`${stream}.b`);
  const config = {
    ...(await lab.core.call('consumer.get', { stream, name: 'w' })).config,
    filter_subject: `${stream}.a`,
  };

  await lab.core.call('consumer.update', { stream, config, revision: null, keepsMessages });
  await seesFilter(`${stream}.a`);

  const { findings } = await whyConsumer(stream);
  expect(findings.filter(({ code }) => code === 'consumer.lost-by-change')).toMatchObject(expected);
});

test('an incomplete object gets the way out for a limit that refuses its chunks', async () => {
  const store = await new Objm(lab.js).create('chunked');
  const put = () => store.putBlob({ name: 'a' }, new Uint8Array(200_000));
  await put();
  await lab.manager.streams.deleteMessage('OBJ_chunked', 1);
  await lab.manager.streams.update('OBJ_chunked', { max_msg_size: 65_536 });

  expect(commands(await whyStream('chunked')).join()).toContain('max_msg_size=-1');
  await lab.manager.streams.update('OBJ_chunked', { max_msg_size: -1 });
  await put();

  expect(warnings(await whyStream('chunked'))).toEqual([]);
});

test('a bucket with sources is not told to remove its markers', async () => {
  const kvm = new Kvm(lab.js);
  await kvm.create('upstream');
  await (await kvm.create('sourced')).delete('a');
  await lab.manager.streams.update('KV_sourced', { sources: [{ name: 'KV_upstream' }] });

  const verdict = await whyStream('KV_sourced');

  expect(commands(verdict).join()).not.toContain('compact');
  expect(remedies(verdict)).toContain('has the deleted keys again');
});

test('an object store names a limit that is below the usual chunk', async () => {
  const store = await new Objm(lab.js).create('narrow');
  await lab.manager.streams.update('OBJ_narrow', { max_msg_size: 1_024 });

  expect(said(await whyStream('OBJ_narrow'))).toContain('refuses chunks above');
  await expect(store.putBlob({ name: 'large' }, new Uint8Array(2_000))).rejects.toThrow('message size exceeds');
});

test('allowing TTLs says that stored messages can have one', async () => {
  await make('TIMELESS', {}, {}, 0);

  const verdict = await lab.core.call('diagnosis.publish', {
    subject: 'TIMELESS.a',
    size: 1,
    headers: [['Nats-TTL', '1h']],
  });

  expect(remedies(verdict)).toContain('also deletes stored messages whose Nats-TTL has run out');
});

test('an undo names what does not come back as it was, and is not offered if it would be refused', async () => {
  await make('FEEDER', {}, {}, 0);
  await make('UNDONE', { max_age: 3_600e9, sources: [{ name: 'FEEDER' }] }, {}, 2);
  await lab.core.call('stream.remove', { name: 'UNDONE', confirm: 'UNDONE' });
  const ask = () => lab.core.call('diagnosis.publish', { subject: 'UNDONE.b', size: 1 });

  const free = await ask();
  await lab.manager.streams.add({ name: 'SUCCESSOR', subjects: ['UNDONE.a'] });
  const taken = await ask();

  expect(commands(free).join()).toContain('jetlab undo');
  expect(remedies(free)).toMatch(/max_age 1 h by now.*deliver messages again.*copy messages of its origins again/);
  expect(commands(taken).join()).not.toContain('jetlab undo');
  expect(remedies(taken)).toContain('refused while SUCCESSOR has one of its subjects');
});

test('no command has a name that would be read as an option', async () => {
  await make('-DASH', { max_msgs: 1, discard: 'new' }, {}, 1);

  const verdict = await whyStream('-DASH');

  expect(commands(verdict)).toEqual([]);
  expect(remedies(verdict)).toContain('takes -DASH for an option');
});

test('a sealed interest stream is not said to keep its messages', async () => {
  const consumer = await make('CLOSED', { retention: 'interest' }, {}, 2);
  await lab.manager.streams.update('CLOSED', { sealed: true } as object);
  await (await consumer.next())?.ackAck();
  await until('the ack has removed one', async () => (await lab.manager.streams.info('CLOSED')).state.messages === 1);

  expect(said(await whyStream('CLOSED'))).toContain('can still remove messages');
});

test.each([1, 3])(
  'a filter that is corrected under traffic delivers each job once, with %i replicas',
  async (replicas) => {
    const stream = `TRAFFIC${replicas}`;
    await lab.manager.streams.add({
      name: stream,
      subjects: [`${stream}.*`],
      retention: 'workqueue',
      num_replicas: replicas,
    });
    await lab.manager.consumers.add(stream, {
      durable_name: 'w',
      ack_policy: 'explicit',
      filter_subject: `${stream}.b`,
    });
    const got: number[] = [];
    const worker = await (
      await lab.js.consumers.get(stream, 'w')
    ).consume({ callback: ({ seq }) => void got.push(seq) });
    const { config, revision } = await until('Jetlab can read it', () =>
      lab.core.call('consumer.get', { stream, name: 'w' }),
    );
    const sent = [lab.js.publish(`${stream}.a`)];
    const timer = setInterval(() => sent.length < 900 && sent.push(lab.js.publish(`${stream}.a`)), 1);

    const corrected = { ...config, filter_subject: `${stream}.a` };
    const edit = lab.core.call('consumer.update', { stream, config: corrected, revision, keepsMessages: true });
    const { figures } = await edit.finally(() => clearInterval(timer));
    await Promise.all(sent);
    await until('every job has come', () => new Set(got).size === sent.length);
    worker.stop();

    expect([got.length, figures.paused]).toEqual([sent.length, false]);
    expect(said(await whyConsumer(stream))).toContain('was reset');
  },
);

test.for(['old', 'new'] as const)(
  'more messages for each subject get room in a full stream with discard %s',
  async (discard) => {
    await make(discard, { discard, max_msgs: 2, max_msgs_per_subject: 1 }, {}, 1);
    await lab.js.publish(`${discard}.b`);

    const [command = ''] = commands(await lab.core.call('diagnosis.publish', { subject: `${discard}.b`, size: 1 }));
    const changes = Array.from(command.matchAll(/(\w+)=(\d+)/g), ([, field, value]) => [field, Number(value)]);
    await lab.manager.streams.update(discard, Object.fromEntries(changes));
    await lab.js.publish(`${discard}.b`);

    expect((await lab.manager.streams.info(discard)).state.messages).toBe(3);
  },
);
