import { type JsMsg, type StreamConfig } from '@nats-io/jetstream';
import { nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { ruledOut } from '../testing/ruled-out.ts';
import { ackAll, commands, on, row, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* Reproduces problems with consumers that users have reported, and checks Jetlab's diagnosis of each. */
const { lab, make, whyStream, whyConsumer } = troubleLab({ callLog: false });

test.concurrent('one message that was delivered again and again is shown, also after its ack', async () => {
  const consumer = await make('QUICK', {}, { ack_wait: nanos(20) }, 1);
  const copies: JsMsg[] = [];
  for await (const message of await consumer.fetch({ max_messages: 12 })) copies.push(message);
  await copies[0]?.ackAck();

  const verdict = await whyConsumer('QUICK');

  expect(row(verdict, 'Repeated')).toBe('at least 11 of these deliveries');
  expect(warnings(verdict)).toEqual(['consumer.repeats']);
  expect(verdict.facts[0]?.value).toContain('ack_wait 20 ms');
});

test.concurrent('messages that a limit for each subject removed unread are a loss', async () => {
  await make('CMDS', { discard: 'new', max_msgs_per_subject: 2 }, {}, 5);

  const [stream, consumer] = await Promise.all([whyStream('CMDS'), whyConsumer('CMDS')]);

  expect(row(stream, 'Gone')).toMatch(/^3, possibly by max_msgs_per_subject 2/);
  expect(warnings(stream)).toContain('consumer.missed');
  expect(said(stream)).toContain('although it has discard new');
  expect(row(consumer, 'Gone unread')).toMatch(/^at least 3/);
  expect(warnings(consumer)).toContain('consumer.missed');
});

test.concurrent('ack_policy all with two idle workers is named, without a warning', async () => {
  const consumer = await make('PAY', {}, { ack_policy: 'all' }, 0);
  const workers = await Promise.all([1, 2].map(() => consumer.consume({ callback: (message) => message.ack() })));
  await until('both wait', async () => (await consumer.info()).num_waiting === 2);

  const verdict = await whyConsumer('PAY');

  for (const worker of workers) worker.stop();
  expect(verdict.findings).toContainEqual(expect.objectContaining({ code: 'consumer.acks-all', severity: 'info' }));
});

test.concurrent('a diagnosis does not make the server give up messages that have had their last delivery', async () => {
  const consumer = await make('EXHAUSTED', {}, { max_deliver: 2, ack_wait: nanos(100) }, 1);
  for await (const _unacked of await consumer.fetch({ max_messages: 2 }));

  await whyConsumer('EXHAUSTED');
  await lab.manager.consumers.update('EXHAUSTED', 'w', { max_deliver: 5 });

  expect((await consumer.next({ expires: 5_000 }))?.seq).toBe(1);
});

test.concurrent('an ack_wait in the wrong unit is raised to the default, and repetitions are seen to have ended', async () => {
  const consumer = await make('HASTY', {}, { ack_wait: nanos(20) }, 1);
  const copies: JsMsg[] = [];
  const worker = await consumer.consume({ callback: (message) => void copies.push(message) });
  await until('it has repeated the message', () => copies.length > 12);

  const during = await whyConsumer('HASTY');
  await copies[0]?.ackAck();
  await worker.close();
  const after = await whyConsumer('HASTY');

  expect(JSON.stringify(commands(during))).toContain('ack_wait=30s');
  expect(after.findings[0]?.evidence[0]).toEqual({
    label: expect.stringMatching(/^Repeated in/),
    value: 'the counters show none',
  });
});

test.concurrent('a worker that takes one job at a time is not accused, and its ack wait counts from the delivery', async () => {
  const consumer = await make('SERIAL', {}, { max_ack_pending: 1, ack_wait: nanos(600_000) }, 20);
  for (let i = 0; i < 8; i += 1) {
    const askedAt = Date.now();
    const job = await consumer.next();
    const verdict = await whyConsumer('SERIAL');
    await job?.ackAck();

    const end = (verdict.next?.gets === 'nothing' && verdict.next.until) || Infinity;
    expect(warnings(verdict)).toEqual([]);
    expect(verdict.next?.gets).not.toBe('messages');
    expect(end).toBeGreaterThan(askedAt + 598_000);
  }
});

test.concurrent('messages that a limit deleted before their ack are not called acked, or terminated by a client', async () => {
  const consumer = await make('LAST', { max_msgs_per_subject: 1 }, {}, 1);
  await consumer.next();
  await lab.js.publish('LAST.a');

  const verdict = await until('the advisory has arrived', async () => {
    const now = await whyConsumer('LAST');
    return now.findings.some(({ code }) => code === 'consumer.deleted-unacked') ? now : null;
  });

  expect(row(verdict, 'Done')).not.toContain('acked');
  expect(JSON.stringify(verdict.facts)).not.toContain('terminated');
});

test.concurrent('two push consumers with one deliver subject are named', async () => {
  await lab.manager.streams.add({ name: 'EVENTS', subjects: ['events'] });
  for (const name of ['w', 'two'])
    await lab.manager.consumers.add('EVENTS', {
      durable_name: name,
      ack_policy: 'explicit',
      deliver_subject: 'target',
    });

  expect(warnings(await whyConsumer('EVENTS'))).toContain('consumer.shared-deliver-subject');
  expect(warnings(await whyStream('EVENTS'))).toContain('consumer.shared-deliver-subject');
});

test('a consumer that the cluster refused is not diagnosed as if it ran', async () => {
  await make('WORK', { retention: 'workqueue' }, {}, 1);
  const second = { durable_name: 'second', ack_policy: 'explicit', filter_subject: 'WORK.a' } as const;
  await expect(lab.manager.consumers.add('WORK', second)).rejects.toThrow('not unique');

  const [consumer, stream] = await Promise.all([whyConsumer('WORK', 'second'), whyStream('WORK')]);

  await lab.manager.consumers.delete('WORK', 'second').catch(() => undefined);
  // Accept both findings, because whether the cluster keeps the refused consumer depends on which node leads it.
  expect(warnings(consumer)).toEqual([expect.stringMatching(/^consumer\.(not-running|gone)$/)]);
  expect(row(stream, 'Consumer second') ?? 'does not answer').toBe('does not answer');
  expect(row(stream, 'Stored')).toMatch(/^1,/);
});

test.concurrent('a message that is given up again after a reset counts once', async () => {
  const consumer = await make('RESET', { retention: 'workqueue' }, { max_deliver: 1, ack_wait: nanos(50) }, 3);
  const advisories = lab.connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.RESET.w');
  const worker = await consumer.consume({ callback: () => undefined });
  await until('three are given up', () => advisories.getReceived() === 3);
  await lab.connection.request('$JS.API.CONSUMER.RESET.RESET.w', JSON.stringify({ seq: 1 }));
  await until('they are given up again', () => advisories.getReceived() === 6);

  const verdict = await whyConsumer('RESET');

  worker.stop();
  expect(row(verdict, 'Done')).toContain('at least 3 messages given up');
});

test.concurrent.for([
  ['COUNTED', { max_msgs: 4 }],
  ['SIZED', { max_bytes: 180 }],
] as const)('the consumer of the full stream %s says that publishers are refused', async ([name, limit]) => {
  const consumer = await make(name, { discard: 'new', ...limit }, {}, 3);
  expect(warnings(await whyConsumer(name))).not.toContain('stream.full');
  await lab.js.publish(`${name}.a`, 'x');
  await expect(lab.js.publish(`${name}.a`, 'x')).rejects.toThrow('maximum');
  await ackAll(consumer, 4);

  expect(warnings(await whyConsumer(name))).toEqual(['stream.full']);
  expect(warnings(await whyStream(name))).toEqual([expect.stringMatching(/^(stream.full|JETSTREAM_003)$/)]);
});

test('repetitions are not ruled out after a reset, or after the restart of a consumer in memory', async () => {
  const reset = await make('AGAIN', {}, {}, 5);
  const forgetful = await make('FORGETS', { placement: on('n3') }, { mem_storage: true }, 5);
  await Promise.all([ackAll(reset, 5), ackAll(forgetful, 5)]);
  await lab.core.call('consumer.reset', { stream: 'AGAIN', name: 'w', to: { at: 'first' } });
  await lab.core.call('node.kill', { node: 'n3' });
  await lab.core.call('node.start', { node: 'n3' });
  await until(
    'it has forgotten its acks',
    async () => (await lab.polling.manager.consumers.info('FORGETS', 'w')).num_pending === 5,
  );
  await Promise.all([ackAll(reset, 5), ackAll(forgetful, 5)]);

  for (const stream of ['AGAIN', 'FORGETS']) {
    const verdict = await until('the timeline has the event', async () => {
      const now = await whyConsumer(stream);
      return now.findings.some(({ code }) => code === 'consumer.started-over') ? now : null;
    });
    expect(row(verdict, 'Repeated')).toMatch(/^unknown/);
    expect(ruledOut(verdict).join()).not.toContain('twice');
  }
  // n3 can have been the meta leader, and the next tests create streams.
  await until('a stream can be created', () =>
    lab.polling.manager.streams.add({ name: 'ELECTED', placement: on('n1') }),
  );
});

test.concurrent('a consumer gets no warning for what max_msgs removed before it was created', async () => {
  await make('ROLLED', { max_msgs: 2 }, {}, 5);
  expect(warnings(await whyConsumer('ROLLED'))).toContain('consumer.missed');
  await lab.manager.consumers.delete('ROLLED', 'w');
  await lab.manager.consumers.add('ROLLED', { durable_name: 'late', ack_policy: 'explicit' });
  await ackAll(await lab.js.consumers.get('ROLLED', 'late'), 2);
  await lab.js.publish('ROLLED.a');
  await ackAll(await lab.js.consumers.get('ROLLED', 'late'), 1);

  const verdicts = await Promise.all([whyConsumer('ROLLED', 'late'), whyStream('ROLLED')]);

  expect(verdicts.flatMap(warnings)).toEqual([]);
});

test.concurrent.each([
  { name: 'REDONE', by: 'Jetlab', limits: { max_bytes: 1_000_000 } },
  { name: 'REDONE_UNSEEN', by: 'another client', limits: {} },
])('work that was acked before a reset by $by is no warning', async ({ name, by, limits }) => {
  const consumer = await make(name, { retention: 'workqueue', ...limits }, {}, 3);
  for await (const message of await consumer.fetch({ max_messages: 3 })) if (message.seq > 1) await message.ackAck();
  if (by === 'Jetlab') await lab.core.call('consumer.reset', { stream: name, name: 'w', to: { at: 'first' } });
  else await lab.connection.request(`$JS.API.CONSUMER.RESET.${name}.w`, JSON.stringify({ seq: 1 }));
  await ackAll(consumer, 1);
  await until('the queue is empty', async () => (await lab.manager.streams.info(name)).state.messages === 0);

  const [stream, own] = await Promise.all([whyStream(name), whyConsumer(name)]);

  expect([stream, own].flatMap(warnings)).toEqual([]);
  expect(stream.facts.some(({ value }) => value.includes('was reset'))).toBe(by === 'Jetlab');
});

test.concurrent('messages that a source has left out are counted, or named as not checked', async () => {
  await make('HOLED', {}, {}, 5);
  await Promise.all([2, 3].map((seq) => lab.manager.streams.deleteMessage('HOLED', seq)));
  await make('GATHERED', { subjects: [], sources: [{ name: 'HOLED' }] }, {}, 0);
  await make('SIFTED', { subjects: [], sources: [{ name: 'HOLED', filter_subject: 'HOLED.a' }] }, {}, 0);
  for (const name of ['GATHERED', 'SIFTED']) await ackAll(await lab.js.consumers.get(name, 'w'), 3);

  const verdicts = await Promise.all([whyStream('GATHERED'), whyStream('SIFTED'), whyConsumer('GATHERED')]);

  expect(verdicts.map(({ checks }) => checks.find(({ code }) => code === 'stream.source-gaps'))).toMatchObject([
    { result: 'found', text: 'GATHERED is past at least 2 sequences of HOLED for which it has stored no message.' },
    { result: 'not-checked' },
    { result: 'not-checked' },
  ]);
  expect(JSON.stringify(verdicts[0].findings)).not.toContain('No cause found');
});

test.concurrent('no limit is raised that the stream or its seal keeps in force', async () => {
  const consumer = await make('CAPPED', { consumer_limits: { max_ack_pending: 1 } }, {}, 3);
  await consumer.next();
  await ackAll(await make('SEALED', { max_msgs: 2 }, {}, 2), 2);
  await lab.manager.streams.update('SEALED', { sealed: true } as Partial<StreamConfig>);

  const verdicts = await Promise.all([whyConsumer('CAPPED'), whyConsumer('SEALED'), whyStream('SEALED')]);

  expect(verdicts[0].findings[0]?.ways.map(({ text }) => text).join()).toContain('consumer_limits');
  expect(verdicts.flatMap(commands).filter((command) => JSON.stringify(command).includes('edit'))).toEqual([]);
});

test.concurrent.each([
  ['limits', 3, 'past at least 2 stored messages'],
  ['workqueue', 1, 'unless it was reset'],
] as const)('a reset by another client is named as a reason, with retention %s', async (retention, seq, text) => {
  const name = `RESET_${retention}`;
  await ackAll(await make(name, { retention }, {}, 4), 3);

  await lab.connection.request(`$JS.API.CONSUMER.RESET.${name}.w`, JSON.stringify({ seq }), { timeout: 20_000 });

  const verdict = await whyConsumer(name);
  expect(said(verdict)).toContain(text);
  expect(row(verdict, 'Delivered')).toBe('nothing since its counters began');
});

test.concurrent('following the advice to create a consumer of an interest stream again keeps the messages', async () => {
  await make('WANTED', { retention: 'interest' }, { deliver_policy: 'by_start_sequence', opt_start_seq: 100 }, 3);

  const ways = (await whyConsumer('WANTED')).findings.flatMap((finding) => finding.ways.map(({ text }) => text));
  await lab.manager.consumers.add('WANTED', { durable_name: 'new', ack_policy: 'explicit' });
  await lab.manager.consumers.delete('WANTED', 'w');

  expect(ways).toContainEqual(expect.stringContaining('Create the new one first'));
  expect((await lab.manager.streams.info('WANTED')).state.messages).toBe(3);
});

test.concurrent('messages that a client has terminated are a possible cause', async () => {
  const consumer = await make('TERM', {}, {}, 1);
  (await consumer.next())?.term();

  const verdict = await until('the advisory has arrived', async () => {
    const now = await whyConsumer('TERM');
    return now.findings.some(({ code }) => code === 'consumer.terminated') ? now : null;
  });

  expect(said(verdict)).not.toContain('No cause found');
});

test.concurrent.each([
  ['BIG', {}, { batch: 1, max_bytes: 1_000, expires: 1e8 }, ['consumer.pull-refused']],
  ['BEAT', {}, { batch: 1, expires: 1e8, idle_heartbeat: 1e9 }, ['consumer.pulls-unserved']],
  ['HEADERS', { headers_only: true }, { batch: 1, max_bytes: 1_000, expires: 1e8 }, []],
])('requests are called refused only if they get nothing: %s', async (name, config, request, codes) => {
  await make(name, {}, config, 0);
  for (let i = 0; i < 30; i += 1) await lab.js.publish(`${name}.a`, 'x'.repeat(980));
  const reply = `inbox.${name}`;
  lab.connection.subscribe(reply, { callback: () => undefined });
  const pull = () => lab.connection.publish(`$JS.API.CONSUMER.MSG.NEXT.${name}.w`, JSON.stringify(request), { reply });
  using _pulling = setInterval(pull, 200);

  expect(warnings(await lab.core.call('diagnosis.consumer', { stream: name, consumer: 'w' }))).toEqual(codes);
});

test.concurrent('an edit is among the recent changes at once', async () => {
  await make('EDITED', {}, {}, 0);
  const config = { name: 'EDITED', subjects: ['EDITED.*'], placement: on('n1'), max_msgs: 5 };
  await lab.core.call('stream.update', { config, revision: null });

  const { facts } = await whyConsumer('EDITED');

  expect(facts.filter(({ label }) => label.endsWith('ago'))).toMatchObject([
    { value: expect.stringContaining('EDITED') },
  ]);
});

test.concurrent('a late ack with max_deliver 1 is not taken for dropped work', async () => {
  const consumer = await make('LATE', {}, { max_deliver: 1, ack_wait: nanos(50) }, 1);
  const advisories = lab.connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.LATE.w');
  const held: JsMsg[] = [];
  const worker = await consumer.consume({ callback: (message) => void held.push(message) });
  await until('ack_wait is over', () => advisories.getReceived() === 1);
  await held[0]?.ackAck();

  const verdicts = await Promise.all([whyConsumer('LATE'), whyStream('LATE')]);

  worker.stop();
  expect(row(verdicts[0], 'Done')).toContain('given up or acked late');
  for (const verdict of verdicts) expect(said(verdict)).toContain('or acked it late');
});

test.concurrent('a purge of messages that a later consumer has read is no warning', async () => {
  await make('SWEPT', { max_msgs: 2 }, {}, 5);
  await lab.manager.consumers.delete('SWEPT', 'w');
  await lab.manager.consumers.add('SWEPT', { durable_name: 'w', ack_policy: 'explicit' });
  await ackAll(await lab.js.consumers.get('SWEPT', 'w'), 2);

  await lab.core.call('stream.purge', { name: 'SWEPT', confirm: 'SWEPT', purge: {} });

  const verdicts = await Promise.all([whyConsumer('SWEPT'), whyStream('SWEPT')]);
  expect(verdicts.flatMap(warnings)).toEqual([]);
});

test.concurrent('the answer about a stream names messages that it deleted before their ack', async () => {
  const consumer = await make('EARLY', { max_msgs: 1 }, {}, 1);
  await consumer.next();
  await lab.js.publish('EARLY.a');

  const verdict = await until('the advisory has arrived', async () => {
    const now = await whyStream('EARLY');
    return now.findings.some(({ code }) => code === 'stream.deleted-unacked') ? now : null;
  });

  expect(said(verdict)).not.toContain('No cause found');
});

test.concurrent('a message that was given up is named by its sequence', async () => {
  const consumer = await make('NAMED', {}, { max_deliver: 2 }, 3);
  const worker = await consumer.consume({ callback: (message) => (message.seq === 2 ? message.nak() : message.ack()) });
  await until('it is given up', async () => {
    const { delivered, num_ack_pending: open } = await consumer.info();
    return delivered.consumer_seq === 4 && open === 0;
  });
  worker.stop();

  await until('the state file has it', async () =>
    commands(await whyConsumer('NAMED'))
      .join()
      .includes('messages NAMED --from 2 --to 2'),
  );
});

test.concurrent('a diagnosis does not take the probe of another one for a client', async () => {
  const consumer = await make('PROBED', {}, { max_ack_pending: 1 }, 2);
  await consumer.next();

  const watching = lab.core.call('diagnosis.consumer', { stream: 'PROBED', consumer: 'w', watchMs: 4_000 });
  const other = await whyConsumer('PROBED');

  expect(warnings(await watching)).toEqual(warnings(other));
  expect(said(await watching)).not.toContain('Clients ask');
});

test.concurrent('a pinned client that has left is named', async () => {
  const pinning = { priority_policy: 'pinned_client', priority_timeout: 600e9 } as const;
  const consumer = await make('LEFT', {}, { ...pinning, priority_groups: ['g'] }, 3);
  for await (const message of await consumer.fetch({ max_messages: 1, group: 'g' })) await message.ackAck();

  expect(said(await whyConsumer('LEFT'))).toContain('one pinned client only. 2 messages wait');
});

test('a consumer of a rare subject is not warned while its message is far from the limit', async () => {
  await make('RARE', { max_age: nanos(600_000), max_msgs: 3_000 }, { filter_subject: 'RARE.b' }, 0);
  for (let count = 0; count < 3_100; count += 1) lab.connection.publish('RARE.a');
  const publisher = setInterval(() => lab.connection.publish('RARE.a'), 20);
  await until(
    'the stream has rolled for a while',
    async () => (await lab.manager.streams.info('RARE')).state.last_seq > 3_300,
  );
  await lab.connection.request('RARE.b');

  const verdict = await whyConsumer('RARE').finally(() => clearInterval(publisher));

  expect(warnings(verdict)).not.toContain('consumer.missed');
});

test.concurrent('a message that was given up under max_deliver 1 is no repetition beside one in flight', async () => {
  const consumer = await make('ONCE_ONE', {}, { max_deliver: 1 }, 2);
  (await consumer.next())?.nak();
  await until('it is given up', async () => (await consumer.next({ expires: 1_000 })) === null);
  await lab.manager.consumers.update('ONCE_ONE', 'w', { max_deliver: 5 });

  expect(row(await whyConsumer('ONCE_ONE'), 'Repeated')).toMatch(/^unknown|unless max_deliver was once 1$/);
});

test.concurrent.each(['limits', 'workqueue', 'interest'] as const)(
  'a refused message that blocks a consumer is a warning, and gets no longer wait (%s)',
  async (retention) => {
    const stream = `REFUSED_${retention}`;
    const consumer = await make(stream, { retention }, { max_ack_pending: 1 }, 3);
    for (const delayMs of [0, 0, 0, 600_000]) (await consumer.next())?.nak(delayMs);
    const waiting = await consumer.consume({ callback: () => undefined });

    const verdict = await whyConsumer(stream);

    expect(warnings(verdict)).toContain('consumer.poison');
    expect(commands(verdict).join()).not.toContain('ack_wait');
    expect(warnings(await whyStream(stream))).toContain('consumer.poison');
    await waiting.close();
  },
);

test.concurrent('jobs that their TTL deleted unread are a warning', async () => {
  await make('SHORT_LIVED', { retention: 'workqueue', allow_msg_ttl: true }, {}, 0);
  await lab.js.publish('SHORT_LIVED.a', 'x', { ttl: '1s' });
  await until('the job has expired', async () => (await lab.manager.streams.info('SHORT_LIVED')).state.messages === 0);

  expect(warnings(await whyStream('SHORT_LIVED'))).toContain('consumer.missed');
});
