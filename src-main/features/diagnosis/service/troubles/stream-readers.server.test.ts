import { nanos } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import type { Verdict } from '../../model/finding.ts';
import { ackAll, row, said, troubleLab, warnings } from '../testing/trouble-lab.ts';

/* Checks what the diagnosis of a stream says about its consumers. */

const { lab, make, whyStream, whyConsumer } = troubleLab({ callLog: false });

/** Waits for a finding that rests on an advisory. */
function untilFound(code: string, ask: () => Promise<Verdict>) {
  return until(`${code} is found`, async () => (await ask()).findings.find((finding) => finding.code === code));
}

test('an interest stream names the consumer that gave a message up', async () => {
  const consumer = await make('KEPT', { retention: 'interest' }, { max_deliver: 2 }, 1);
  const worker = await consumer.consume({ callback: (message) => message.nak() });
  await until('it is given up', async () => {
    const { delivered, num_ack_pending: open } = await consumer.info();
    return delivered.consumer_seq === 2 && open === 0;
  });
  worker.stop();

  expect((await whyStream('KEPT')).findings[0]?.cause).toBe('KEPT/w gave up at least 1 message after max_deliver.');
});

test('the row of a consumer that keeps up is as new as that of its stream', async () => {
  const worker = await (await make('LIVE', {}, {}, 0)).consume({ callback: (message) => message.ack() });
  let isOver = false;
  const publish = async () => {
    while (!isOver) await lab.js.publish('LIVE.a');
  };
  const publishing = publish();

  const verdict = await whyStream('LIVE');

  isOver = true;
  await publishing.finally(() => worker.stop());
  const [came = NaN, deliveries = 0, , waiting = 0] = [
    row(verdict, 'Came in'),
    ...String(row(verdict, 'Consumer w')).split(', '),
  ].map((text) => Number.parseInt(String(text).replaceAll(',', '')));
  expect(deliveries + waiting).toBeGreaterThanOrEqual(came - 1);
  expect(verdict.facts[0]?.value).toContain('acks remove no message, and no limit');
});

test('a busy work queue is not said to keep messages that nobody counts', async () => {
  const consumer = await make('BUSY', { retention: 'workqueue' }, {}, 0);
  const worker = await consumer.consume({ callback: (message) => message.ack() });
  let isOver = false;
  const publish = async () => {
    while (!isOver) await lab.js.publish('BUSY.a');
  };
  const publishing = publish();

  const verdicts: Verdict[] = [];
  for (let i = 0; i < 12; i += 1) verdicts.push(await whyStream('BUSY'));

  isOver = true;
  await publishing.finally(() => worker.stop());
  expect(JSON.stringify(verdicts)).not.toContain('no consumer counts');
});

test('an interest stream counts the messages that no filter took', async () => {
  await ackAll(await make('PICKY', { retention: 'interest' }, { filter_subject: 'PICKY.a' }, 2), 2);
  await until('the acks have deleted them', async () => (await lab.manager.streams.info('PICKY')).state.messages === 0);
  expect((await whyStream('PICKY')).findings.map(({ code }) => code)).toEqual(['stream.fine']);

  for (let i = 0; i < 3; i += 1) await lab.js.publish('PICKY.b');

  expect((await whyStream('PICKY')).findings[0]?.cause).toMatch(/^At least 3 messages of PICKY went without/);
});

test('a stream names the consumer that delivers nothing, and the one whose backlog grows', async () => {
  const consumer = await make('BACKLOG', {}, {}, 5);
  expect((await whyStream('BACKLOG')).findings[0]?.cause).toMatch(/^No client asks BACKLOG\/w for messages/);
  let isOver = false;
  const work = async () => {
    while (!isOver) {
      await Promise.all([1, 2, 3].map(() => lab.js.publish('BACKLOG.a')));
      await (await consumer.next())?.ackAck();
    }
  };
  const working = work();

  const verdict = await whyStream('BACKLOG');

  isOver = true;
  await working;
  expect(verdict.findings.map(({ code }) => code)).toEqual(['consumer.behind']);
});

test('the answer about a stream counts the messages that a consumer with max_deliver 1 gave up', async () => {
  // `ack_wait` is long enough for the third message to be acked in time on a busy machine.
  const consumer = await make('ONCE', {}, { max_deliver: 1, ack_wait: nanos(3_000) }, 2);
  const advisories = lab.connection.subscribe('$JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.ONCE.w');
  const worker = await consumer.consume({
    callback: (message) => {
      if (message.seq > 2) message.ack();
    },
  });
  await until('two are given up', () => advisories.getReceived() === 2);
  await lab.js.publish('ONCE.a', 'x');
  await until('the third is acked', async () => (await consumer.info()).ack_floor.stream_seq === 3);
  worker.stop();

  expect(row(await whyStream('ONCE'), 'Consumer w')).toContain('at least 2 messages given up');
});

test('a work queue whose consumers have filters shows what a limit removed unread', async () => {
  await make('JOBS', { retention: 'workqueue', max_msgs: 2 }, { filter_subject: 'JOBS.a' }, 5);

  expect(said(await whyStream('JOBS'))).toContain('At least 3 messages of JOBS went without a delivery');
});

test('other subjects do not hide the repetitions of a consumer with a filter', async () => {
  const consumer = await make('MIXED', {}, { filter_subject: 'MIXED.b' }, 0);
  for (const subject of ['b', ...'a'.repeat(20), 'b']) await lab.js.publish(`MIXED.${subject}`);
  const [first, second] = [await consumer.next(), await consumer.next()];
  await second?.ackAck();
  first?.nak();
  for (let i = 0; i < 5; i += 1) (await consumer.next())?.nak();

  expect(said(await whyStream('MIXED'))).toContain('At least 5 of 7 deliveries of MIXED/w repeated a message');
});

test('a stream names the consumers that it has had', async () => {
  await make('LEFT', {}, {}, 1);
  await lab.manager.consumers.delete('LEFT', 'w');

  const fact = await until('the deletion is shown', async () =>
    (await whyStream('LEFT')).facts.find(({ value }) => value.includes('deleted')),
  );

  expect(fact.value).toContain('Consumers deleted by then: w.');
});

test('a stream names a consumer that begins beyond its end', async () => {
  await make('SHORT', {}, { deliver_policy: 'by_start_sequence', opt_start_seq: 100 }, 1);

  expect(said(await whyStream('SHORT'))).toContain('SHORT/w begins at sequence 100, and the stream ends at 1');
});

test('a work queue without limits names jobs that went without a delivery', async () => {
  await make('PURGED', { retention: 'workqueue' }, { filter_subject: 'PURGED.b' }, 3);
  await lab.manager.streams.purge('PURGED');

  const text = await until(
    'the streams are listed in time',
    async () => /At least .*/.exec(said(await whyStream('PURGED')))?.[0],
  );

  expect(text).toContain('3 messages of PURGED went without a delivery');
});

test('a stream names a consumer whose client holds all its messages', async () => {
  const consumer = await make('BUFFERED', {}, {}, 3);
  for (let count = 0; count < 3; count += 1) await consumer.next();

  const text = await until(
    'the consumer answers in time',
    async () => /w counts .*/.exec(said(await whyStream('BUFFERED')))?.[0],
  );

  expect(text).toContain('3 messages without an ack');
});

test('a job that a limit deletes before its ack is a warning, and one that the user deletes is not', async () => {
  await (await make('EXPIRES', { retention: 'workqueue', max_msgs: 1 }, {}, 1)).next();
  await lab.js.publish('EXPIRES.a');
  await (await make('CLEARED', { retention: 'workqueue', max_msgs_per_subject: 1 }, {}, 1)).next();
  await lab.js.publish('CLEARED.b');
  await lab.core.call('message.remove', { stream: 'CLEARED', seq: 1, secure: false });

  expect(await untilFound('stream.deleted-unacked', () => whyStream('EXPIRES'))).toMatchObject({
    severity: 'warning',
    evidence: [{ label: 'Limit', value: 'max_msgs 1' }],
  });
  expect((await untilFound('consumer.deleted-unacked', () => whyConsumer('EXPIRES'))).severity).toBe('warning');
  expect((await untilFound('stream.deleted-unacked', () => whyStream('CLEARED'))).severity).toBe('info');
});

test('a stream names a delivery that a client has terminated', async () => {
  (await (await make('ENDED', {}, {}, 1)).next())?.term();

  expect((await untilFound('stream.terminated', () => whyStream('ENDED'))).cause).toMatch(/\bw\b.*terminated/i);
});

test('one repetition among many deliveries is a note', async () => {
  const consumer = await make('RARELY', {}, {}, 100);
  (await consumer.next())?.nak();
  await ackAll(consumer, 100);

  const verdict = await whyStream('RARELY');

  expect(verdict.findings.map(({ code }) => code)).toContain('consumer.repeats');
  expect(warnings(verdict)).toEqual([]);
});

test('the sequences before the start of a mirror are no loss for its consumer', async () => {
  await make('FAR', {}, {}, 0);
  await make('FROM_50', { subjects: [], mirror: { name: 'FAR', opt_start_seq: 50 } }, {}, 0);
  for (let count = 0; count < 55; count += 1) await lab.js.publish('FAR.a');
  await until('it has copied', async () => (await lab.manager.streams.info('FROM_50')).state.last_seq === 55);

  expect(row(await whyStream('FROM_50'), 'Consumer w')).not.toContain('gone unread');
});

test('the only consumer of an interest stream learns that messages went beside its filter', async () => {
  await make('BESIDE', { retention: 'interest' }, { filter_subject: 'BESIDE.b' }, 10);

  expect(said(await whyConsumer('BESIDE'))).toContain('no longer has 10 messages, and this consumer counts 0');
});

test('a message that was given up under an earlier max_deliver of 1 is no repetition and no loss', async () => {
  const consumer = await make('RAISED', { retention: 'workqueue' }, { max_deliver: 1 }, 3);
  (await consumer.next())?.nak();
  await ackAll(consumer, 2);
  // The server gives a message up only while a request waits.
  await until('it is given up', async () => {
    await consumer.next({ expires: 1_000 });
    return (await consumer.info()).num_ack_pending === 0;
  });
  await lab.manager.consumers.update('RAISED', 'w', { max_deliver: -1 });

  const verdict = await whyConsumer('RAISED');

  expect(`${row(verdict, 'Repeated')} ${row(verdict, 'Gone unread')}`).not.toContain('at least');
});

test.each(['limits', 'workqueue'] as const)(
  '%s: a purge above the ack floor invents no repetition',
  async (retention) => {
    const name = `CUT_${retention}`;
    const consumer = await make(name, { retention }, { ack_wait: nanos(600_000) }, 100);
    for await (const message of await consumer.fetch({ max_messages: 100 }))
      if (message.seq > 1 && message.seq <= 95) await message.ackAck();
    await lab.manager.streams.purge(name, { keep: 5 });

    for (const verdict of [await whyStream(name), await whyConsumer(name)])
      expect(said(verdict)).not.toMatch(/repeated|without a delivery|again and again/);
  },
);
